package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.types.OutflowKind;

/**
 * Computes the amount of a request for {@code all}, which refunds the payment's remaining balance (docs/how-to/http-api.md). For example,
 * if support has refunded 30.00 of a 100.00 payment in the provider's dashboard, {@code all} is 70.00. The same rule applies to single
 * requests and to batch lines. Amounts are minor units.
 */
public final class RemainingBalance {

    private RemainingBalance() {}

    /**
     * Whether the balance may still go up, so that a request for {@code all} could refund too little. For example, a batch that is being
     * cancelled has reserved 4.50 of a 45.00 ticket, and {@code all} would refund only 40.50. Unconfirmed deductions are ignored during a
     * dispute, because {@code all} then includes them anyway.
     */
    public static boolean mayIncrease(PaymentBooks books, boolean isDisputed) {
        PaymentBooks.BalanceBreakdown balance = books.balance();
        return balance.reserved() > 0 || (balance.reported() > 0 && !isDisputed) || hasRefundThatMayFail(books);
    }

    /** Whether a refund that lowers the balance is still pending, or was returned according to an unverified report. */
    public static boolean hasRefundThatMayFail(PaymentBooks books) {
        return books.outflows().stream()
                .anyMatch(outflow -> outflow.kind() == OutflowKind.REFUND
                        && outflow.lowersBalance()
                        && (outflow.isPending() || outflow.mayHaveBeenReturned()));
    }

    /**
     * Returns the amount to refund, or zero if nothing remains. Money taken for an open dispute is not deducted, because winning the
     * dispute returns it. For example, the result is 100.00 even though an open dispute has taken 40.00 of a 100.00 payment.
     */
    public static long amountMinor(PaymentBooks books, boolean isDisputed, long openChargebacksMinor) {
        PaymentBooks.BalanceBreakdown balance = books.balance();
        long remaining = books.captured().minor()
                - balance.reserved()
                - balance.refunded()
                - balance.external()
                - books.unrefundableMinor();
        return Math.max(0, isDisputed ? remaining + balance.reported() + openChargebacksMinor : remaining);
    }
}
