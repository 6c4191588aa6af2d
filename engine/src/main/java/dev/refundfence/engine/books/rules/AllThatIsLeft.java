package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.types.OutflowKind;

/**
 * What "all that is left" of a payment means, for a single request and for a batch's line (docs/how-to/http-api.md). For example, of
 * 100.00 support has refunded 30.00 in the dashboard, so "all" is 70.00. Pure. Amounts are minor units.
 */
public final class AllThatIsLeft {

    private AllThatIsLeft() {}

    /**
     * Whether money lowers the balance that may still come back. For example, 4.50 of a ticket of 45.00 are reserved by a batch that is
     * being cancelled, and "all" would pay 40.50. During a dispute, "all" includes the reported money anyway.
     */
    public static boolean isUndecided(PaymentBooks books, boolean isDisputed) {
        PaymentBooks.BalanceBreakdown balance = books.balance();
        return balance.reserved() > 0 || (balance.reported() > 0 && !isDisputed) || hasRefundThatMayFail(books);
    }

    /** Whether a refund lowers the balance although it is pending, or although an unchecked report says that it has come back. */
    public static boolean hasRefundThatMayFail(PaymentBooks books) {
        return books.outflows().stream()
                .anyMatch(outflow -> outflow.kind() == OutflowKind.REFUND
                        && outflow.lowersBalance()
                        && (outflow.isPending() || outflow.mayHaveComeBack()));
    }

    /** The amount; zero if nothing is left. For example, it is 100.00 although an open dispute has taken 40.00, which a win returns. */
    public static long minor(PaymentBooks books, boolean isDisputed, long openChargebacksMinor) {
        PaymentBooks.BalanceBreakdown balance = books.balance();
        long left = books.captured().minor()
                - balance.reserved()
                - balance.refunded()
                - balance.outside()
                - books.unrefundableMinor();
        return Math.max(0, isDisputed ? left + balance.reported() + openChargebacksMinor : left);
    }
}
