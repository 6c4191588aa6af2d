package dev.refundfence.ledger.book;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The allowed state transitions: one table for the status of an entry (a debit, refund or settlement), one for whether a successful debit
 * is refunded or settled. Immutable. The state diagrams in {@code docs/reference/ledger.md} are generated from both.
 */
final class StateTable<S> {

    /** One allowed change of state; {@code from} is null for a new entry. */
    record AllowedChange<S>(@Nullable S from, Cause cause, S to) {}

    /** The statuses that a new debit, refund or settlement can get, and the later changes of a refund's status. */
    static final StateTable<Status> ENTRIES = new StateTable<>(
            "an entry",
            List.of(
                    new AllowedChange<>(null, Cause.DEBIT, Status.OK),
                    new AllowedChange<>(null, Cause.DEBIT, Status.INSUFFICIENT_FUNDS),
                    new AllowedChange<>(null, Cause.TOMBSTONE, Status.CANCELLED),
                    new AllowedChange<>(null, Cause.REFUND, Status.OK),
                    new AllowedChange<>(null, Cause.REFUND, Status.PENDING),
                    new AllowedChange<>(null, Cause.REFUND, Status.NOTHING_TO_REFUND),
                    new AllowedChange<>(null, Cause.REFUND, Status.EXCEEDS_REFUNDABLE),
                    new AllowedChange<>(null, Cause.REFUND, Status.ALREADY_SETTLED),
                    new AllowedChange<>(null, Cause.SETTLE, Status.OK),
                    new AllowedChange<>(null, Cause.SETTLE, Status.NOTHING_TO_SETTLE),
                    new AllowedChange<>(null, Cause.SETTLE, Status.ALREADY_REFUNDED),
                    new AllowedChange<>(null, Cause.SETTLE, Status.ALREADY_SETTLED),
                    new AllowedChange<>(Status.PENDING, Cause.FINISH_OK, Status.OK),
                    new AllowedChange<>(Status.PENDING, Cause.FINISH_FAILED, Status.FAILED),
                    new AllowedChange<>(Status.OK, Cause.RETURN, Status.RETURNED)));

    /** How refunds and a settlement change the state of a successful debit, which starts as {@code OPEN}. */
    static final StateTable<DebitState> DEBITS = new StateTable<>(
            "a debit",
            List.of(
                    new AllowedChange<>(DebitState.OPEN, Cause.REFUND, DebitState.REFUNDED),
                    new AllowedChange<>(DebitState.REFUNDED, Cause.REFUND, DebitState.REFUNDED),
                    new AllowedChange<>(DebitState.REFUNDED, Cause.FINISH_OK, DebitState.REFUNDED),
                    new AllowedChange<>(DebitState.REFUNDED, Cause.FINISH_FAILED, DebitState.REFUNDED),
                    new AllowedChange<>(DebitState.REFUNDED, Cause.FINISH_FAILED, DebitState.OPEN),
                    new AllowedChange<>(DebitState.REFUNDED, Cause.RETURN, DebitState.REFUNDED),
                    new AllowedChange<>(DebitState.REFUNDED, Cause.RETURN, DebitState.OPEN),
                    new AllowedChange<>(DebitState.OPEN, Cause.SETTLE, DebitState.SETTLED)));

    private final String nameInMessages;
    private final List<AllowedChange<S>> allowedChanges;
    private final Set<AllowedChange<S>> allowed;

    StateTable(String nameInMessages, List<AllowedChange<S>> rows) {
        this.nameInMessages = nameInMessages;
        this.allowedChanges = List.copyOf(rows);
        this.allowed = Set.copyOf(rows);
        if (allowed.size() < rows.size()) {
            throw new IllegalStateException("a transition of " + nameInMessages + " is listed twice");
        }
    }

    List<AllowedChange<S>> allowedChanges() {
        return allowedChanges;
    }

    /** Throws if this change of state is not in the table. That is a bug, and the transaction rolls back. */
    void requireAllowed(@Nullable S from, Cause cause, S to) {
        if (!allowed.contains(new AllowedChange<>(from, cause, to))) {
            throw new IllegalStateException("no transition of " + nameInMessages + " from "
                    + (from == null ? "nothing" : from) + " by " + cause + " to " + to);
        }
    }

    /** The request or event that changes an entry's status or a debit's state. */
    enum Cause {
        DEBIT,
        /** A refund arrived before its debit, and stored that debit as cancelled so that it moves no money when it arrives. */
        TOMBSTONE,
        REFUND,
        SETTLE,
        /** A pending refund succeeded. */
        FINISH_OK,
        /** A pending refund failed. */
        FINISH_FAILED,
        /** A successful refund was reversed: its money was taken out of the wallet again. */
        RETURN;

        static Cause of(Op op) {
            return switch (op) {
                case DEBIT -> DEBIT;
                case REFUND -> REFUND;
                case SETTLEMENT -> SETTLE;
            };
        }
    }

    /** The state of a successful debit. It cannot be both refunded and settled. */
    enum DebitState {
        /** Has no successful or pending refund and is not settled, so it can be refunded or settled. */
        OPEN,
        /** Has successful or pending refunds; the rest can still be refunded. */
        REFUNDED,
        /** A settlement has made the debit final, so it cannot be refunded. */
        SETTLED
    }
}
