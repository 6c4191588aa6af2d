package dev.refundfence.ledger.book;

import dev.refundfence.ledger.book.Order.Movement;
import dev.refundfence.ledger.book.StateTable.DebitState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A row of {@code wallet_tx} as the rules need it. */
record StoredEntry(
        EntryKey key,
        Op op,
        Movement movement,
        @Nullable String refTx,
        @Nullable String requestHash,
        Status status,
        @Nullable String response,
        Totals standing) {

    /** A tombstone stands for whatever debit comes under its key, so that its hash is of no one. */
    boolean answers(Order order) {
        return requestHash == null ? order instanceof Order.Debit : requestHash.equals(order.hash());
    }

    /** The debit that a refund or a settlement names. */
    EntryKey debitKey() {
        return key.other(Objects.requireNonNull(refTx, "a debit names no other entry"));
    }

    /** What was said the last time that its status changed. */
    Answer replay() {
        if (response == null) {
            throw new IllegalStateException("a committed entry has no answer: " + key);
        }
        return StoredJson.read(response).asReplay();
    }

    /** What a replay says, with what was refunded of a debit since. */
    Answer lookUp() {
        return replay().withRefunded(standing.refundedMinor());
    }

    /**
     * What was done with an entry's money since. Each change is a value; whoever writes it names the value that it saw before.
     *
     * @param refundedMinor of a debit: the sum of what its refunds moved; of a refund: what it moved itself
     * @param pendingMinor of a debit: the sum of its pending refunds, whose room is reserved; of all others 0
     * @param settled whether a debit is settled
     */
    record Totals(long refundedMinor, long pendingMinor, boolean settled) {

        static final Totals UNTOUCHED = new Totals(0, 0, false);

        /** What no other refund can have any more. */
        long takenMinor() {
            return refundedMinor + pendingMinor;
        }

        Totals refunded(long amountMinor) {
            return new Totals(refundedMinor + amountMinor, pendingMinor, settled);
        }

        Totals reserved(long amountMinor) {
            return new Totals(refundedMinor, pendingMinor + amountMinor, settled);
        }

        Totals madeFinal() {
            return new Totals(refundedMinor, pendingMinor, true);
        }

        /** Of a debit that took its money. */
        DebitState state() {
            if (settled) {
                return DebitState.SETTLED;
            }
            return takenMinor() > 0 ? DebitState.REFUNDED : DebitState.OPEN;
        }
    }
}
