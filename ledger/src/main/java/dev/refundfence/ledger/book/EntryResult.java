package dev.refundfence.ledger.book;

import org.jspecify.annotations.Nullable;

/**
 * The result of a debit, refund or settlement (an entry), as stored and returned to the caller. Amounts are minor units of
 * {@code currency}.
 *
 * @param op whether the entry is a debit, a refund or a settlement
 * @param status whether the entry succeeded or is pending, or why it did not succeed
 * @param txId the idempotency key of the request that created the entry
 * @param refTx the debit that a refund or a settlement names; null for a debit
 * @param accountId the wallet
 * @param amountMinor the requested amount; for a settlement, the debit's amount; 0 for a debit cancelled before it arrived
 * @param currency ISO 4217
 * @param balanceMinor the wallet's balance right after this entry
 * @param refundedMinor for a refund, the amount that it paid into the wallet; for a debit, the amount refunded so far (0 in the response to
 *     the debit, current in lookups)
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
    EntryResult withStatus(Status newStatus, long newBalance, long newRefunded) {
        return new EntryResult(
                op, newStatus, txId, refTx, accountId, amountMinor, currency, newBalance, newRefunded, false);
    }

    EntryResult asReplay() {
        return new EntryResult(
                op, status, txId, refTx, accountId, amountMinor, currency, balanceMinor, refundedMinor, true);
    }

    EntryResult withRefunded(long newRefunded) {
        return new EntryResult(
                op, status, txId, refTx, accountId, amountMinor, currency, balanceMinor, newRefunded, replayed);
    }
}
