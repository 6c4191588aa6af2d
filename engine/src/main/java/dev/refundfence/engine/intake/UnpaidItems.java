package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.CONFLICTING_REQUESTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.RejectedRequests.RejectedRequest;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.Debt;
import dev.refundfence.engine.types.UnpaidItem;
import dev.refundfence.engine.types.WaitsFor;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a new refund takes an {@link UnpaidItem} out of the inbox. Only the item's successor, or a refund that an operator makes from
 * the item, does that. The item leaves when the new refund is accepted, and that refund gets an item of its own if it ends unpaid.
 *
 * <p>Any other money only makes an item {@linkplain #isPossiblySettled possibly settled}. For example, the refund of 30.00 for a shirt
 * fails, and the shop then refunds 30.00 under a new key. That may be for the shirt, or for the second shirt of the same order.
 */
public final class UnpaidItems {

    private static final String SUCCESSOR_SUFFIX = ":again";

    // A successor that was itself rejected or too small leaves the item to a later one.
    private static final int MAX_SUCCESSORS = 10;

    private UnpaidItems() {}

    /** The key under which a refund is retried once {@code key} is used up. Stored keys depend on this rule, so it must never change. */
    public static String successorOf(String key) {
        return OperationKey.isValid(key + SUCCESSOR_SUFFIX)
                ? key + SUCCESSOR_SUFFIX
                : Sha256.hex(key) + SUCCESSOR_SUFFIX;
    }

    /** Whether the customer of an item about this payment has got other money from it, or is about to. */
    public static boolean isPossiblySettled(PaymentsRecord payment) {
        return payment.getReservedMinor() + payment.getRefundedMinor() + payment.getExternalMinor() > 0;
    }

    /** An item that a new refund of its payment is large enough to pay. {@code close} returns false if the item has just left the inbox. */
    private record Candidate(String key, long amountMinor, boolean isRejectedSuccessor, BooleanSupplier close) {}

    /**
     * Removes one item that this new refund is a successor of: the largest that it pays in full. For example, requests for 20.00 and 30.00
     * conflict under T-8, and T-8:again for 30.00 leaves the 20.00 in the inbox. Between equal amounts, the newest failed refund goes first.
     *
     * <p>An earlier successor that was rejected, for example as {@code balance_changed}, is listed for the same debt, and leaves too.
     *
     * @return the item's key; null if no item was removed
     */
    static @Nullable String closePredecessor(LockedPayment payment, Refund refund) {
        if (!refund.operationKey().endsWith(SUCCESSOR_SUFFIX)) {
            return null;
        }
        List<Candidate> items = Stream.concat(
                        unpaidRefunds(payment, refund).stream(), conflicts(payment, refund).stream())
                .filter(item -> isSuccessor(refund, item.key()))
                .toList();
        Optional<Candidate> largest = items.stream()
                .filter(item -> !item.isRejectedSuccessor())
                .reduce((first, next) -> next.amountMinor() > first.amountMinor() ? next : first);
        String closedKey = null;
        for (Candidate item : Stream.concat(items.stream().filter(Candidate::isRejectedSuccessor), largest.stream())
                .toList()) {
            if (item.close().getAsBoolean()) {
                closedKey = item.key();
            }
        }
        return closedKey;
    }

    private static List<Candidate> unpaidRefunds(LockedPayment payment, Refund refund) {
        Tx tx = payment.tx;
        return tx.select(REFUND_JOBS.ID, REFUND_JOBS.OPERATION_KEY, REFUND_JOBS.AMOUNT_MINOR, REFUND_JOBS.REJECTED)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(REFUND_JOBS.CALLER.eq(refund.caller()), REFUND_JOBS.PAYMENT_ID.eq(refund.paymentId()))
                .and(REFUND_JOBS.SUMMED.eq(false))
                .and(REFUND_JOBS.WAITS_FOR.in(WaitsFor.followUps()))
                .and(REFUND_JOBS.AMOUNT_MINOR.le(refund.amountMinor()))
                .orderBy(REFUND_JOBS.ID.desc())
                .fetch(row -> new Candidate(
                        row.value2(),
                        row.value3(),
                        row.value4() && row.value2().endsWith(SUCCESSOR_SUFFIX),
                        () -> UnclaimedRefund.markHandled(tx, row.value1())));
    }

    private static List<Candidate> conflicts(LockedPayment payment, Refund refund) {
        Tx tx = payment.tx;
        return tx.selectFrom(CONFLICTING_REQUESTS)
                .where(ConflictingRequests.IS_OPEN, CONFLICTING_REQUESTS.CALLER.eq(refund.caller()))
                .and(CONFLICTING_REQUESTS.PAYMENT_ID.in(idsOf(payment)))
                .and(CONFLICTING_REQUESTS.CURRENCY.eq(refund.currency()))
                .and(CONFLICTING_REQUESTS.AMOUNT_MINOR.le(refund.amountMinor()))
                .fetch(row -> new Candidate(
                        row.getOperationKey(),
                        Objects.requireNonNull(row.getAmountMinor()),
                        false,
                        () -> ConflictingRequests.close(
                                tx, row.getCaller(), row.getOperationKey(), row.getRequestHash())));
    }

    private static boolean isSuccessor(Refund refund, String key) {
        return Stream.iterate(successorOf(key), UnpaidItems::successorOf)
                .limit(MAX_SUCCESSORS)
                .anyMatch(refund.operationKey()::equals);
    }

    /**
     * Removes the item from which an operator makes this new refund, and writes the audit log. A rejected request's key gets a tombstone,
     * so that the caller's retry cannot pay the customer as well. For a {@link Debt.Part part}, this only checks that the item is listed.
     *
     * @return false if the inbox has no such item about this payment, for example because a colleague has just refunded it
     */
    static boolean tryToClose(LockedPayment payment, Debt debt, Refund refund, String operator) {
        UnpaidItem item = debt.item();
        Tx tx = payment.tx;
        var key = new RefundKey(new Caller(refund.caller()), item.key());
        String reason = "refunded as " + refund.operationKey();
        Refund unpaid = item instanceof UnpaidItem.OfKey ? Jobs.find(tx, key) : null;
        boolean isPart = debt instanceof Debt.Part;
        if (unpaid != null) {
            if (isPart) {
                return unpaid.paymentId().equals(refund.paymentId())
                        && Stream.ofNullable(unpaid.waitsFor()).anyMatch(WaitsFor.followUps()::contains);
            }
            if (!unpaid.paymentId().equals(refund.paymentId()) || !UnclaimedRefund.markHandled(tx, unpaid.id())) {
                return false;
            }
            OperatorActions.record(
                    tx, new Action(operator, Kind.HANDLE_RETURN, unpaid.actionTarget(), refund.operationKey(), reason));
            return true;
        }
        RejectedRequest request = RejectedRequests.find(Scope.ALL, tx, key.caller(), item);
        return request != null
                && refund.paymentId().equals(request.registeredPaymentId())
                && (isPart || RejectedRequests.tryToDismiss(tx, request, operator, reason));
    }

    /**
     * Whether this new refund retries an item of which an operator has already refunded a part. After 10.00 of 30.00, the duplicate rule
     * would let a retry of 30.00 through, so it needs an approval.
     */
    static boolean isPartlyRefundedByOperator(LockedPayment payment, Refund refund) {
        String item = Objects.requireNonNullElse(refund.madeFromKey(), refund.operationKey());
        return !payment.hasOnlyOrdinaryRefunds()
                && payment.tx.fetchValue(Jobs.madeFromMinor(
                                DSL.val(refund.caller()), DSL.val(refund.paymentId()), DSL.val(item)))
                        > 0;
    }

    private static List<String> idsOf(LockedPayment payment) {
        return Stream.concat(Stream.of(payment.row().getPaymentId()), Stream.ofNullable(payment.secondId()))
                .toList();
    }
}
