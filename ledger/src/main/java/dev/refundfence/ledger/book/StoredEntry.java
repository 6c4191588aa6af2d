package dev.refundfence.ledger.book;

import dev.refundfence.ledger.book.EntryRequest.Movement;
import dev.refundfence.ledger.book.StateTable.DebitState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A debit, refund or settlement as stored in {@code wallet_tx}. */
record StoredEntry(
        EntryKey key,
        Op op,
        Movement movement,
        @Nullable String refTx,
        @Nullable String requestHash,
        Status status,
        @Nullable String response,
        Totals totals) {

    /**
     * Whether the request repeats the one that created this entry. If a refund arrived before its debit and stored that debit as cancelled,
     * the entry has no request hash, and any debit request with its key counts as a repeat.
     */
    boolean isRepeatedBy(EntryRequest request) {
        return requestHash == null ? request instanceof EntryRequest.Debit : requestHash.equals(request.hash());
    }

    EntryKey debitKey() {
        return key.withTxId(Objects.requireNonNull(refTx, "a debit has no ref_tx"));
    }

    /** The response that was stored at this entry's last status change, marked as coming from an earlier request. */
    EntryResult replayedResult() {
        if (response == null) {
            throw new IllegalStateException("a committed entry has no stored response: " + key);
        }
        return StoredJson.read(response).asReplay();
    }

    /** Like {@link #replayedResult}, but for a debit with the amount that has been refunded by now. */
    EntryResult currentResult() {
        return replayedResult().withRefunded(totals.refundedMinor());
    }

    /**
     * How much of an entry is refunded or pending, and whether it is settled.
     *
     * @param refundedMinor for a debit, the sum that its refunds paid back; for a refund, what it paid back
     * @param pendingMinor for a debit, the sum of its pending refunds; otherwise 0
     * @param settled whether a debit is settled
     */
    record Totals(long refundedMinor, long pendingMinor, boolean settled) {

        long refundedOrPendingMinor() {
            return refundedMinor + pendingMinor;
        }

        Totals plusRefunded(long amountMinor) {
            return new Totals(refundedMinor + amountMinor, pendingMinor, settled);
        }

        Totals plusPending(long amountMinor) {
            return new Totals(refundedMinor, pendingMinor + amountMinor, settled);
        }

        Totals asSettled() {
            return new Totals(refundedMinor, pendingMinor, true);
        }

        /** Whether the debit with these totals is open, refunded or settled. Meaningful only for a debit with the status {@code OK}. */
        DebitState state() {
            if (settled) {
                return DebitState.SETTLED;
            }
            return refundedOrPendingMinor() > 0 ? DebitState.REFUNDED : DebitState.OPEN;
        }
    }
}
