package dev.refundfence.ledger.book;

import org.jspecify.annotations.Nullable;

/**
 * The result of an entry, as stored and returned to the caller. Amounts are minor units of {@code currency}.
 *
 * @param op what the entry does
 * @param status the business result
 * @param txId the entry's key
 * @param refTx the debit that a refund or a settlement names; null for a debit
 * @param accountId the wallet
 * @param amountMinor the requested amount; for a settlement, the debit's amount; 0 for a debit cancelled before it arrived
 * @param currency ISO 4217
 * @param balanceMinor the wallet's balance right after this entry
 * @param refundedMinor for a refund, the amount it moved; for a debit, the amount refunded so far (0 in the response to the debit,
 *     current in look-ups)
 * @param replayed true if an earlier request stored this result
 */
public record EntryResult(
        Op op,
        Status status,
        String txId,
        @Nullable String refTx,
        String accountId,
        long amountMinor,
        String currency,
        long balanceMinor,
        long refundedMinor,
        boolean replayed) {

    /** The entry's result after a change of its status, with the balance and the refunded amount after that change. */
    EntryResult withStatus(Status now, long balanceNow, long refundedNow) {
        return new EntryResult(op, now, txId, refTx, accountId, amountMinor, currency, balanceNow, refundedNow, false);
    }

    EntryResult asReplay() {
        return new EntryResult(
                op, status, txId, refTx, accountId, amountMinor, currency, balanceMinor, refundedMinor, true);
    }

    EntryResult withRefunded(long refundedNow) {
        return new EntryResult(
                op, status, txId, refTx, accountId, amountMinor, currency, balanceMinor, refundedNow, replayed);
    }
}
