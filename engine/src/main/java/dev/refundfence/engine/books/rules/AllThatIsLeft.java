package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.types.OutflowKind;
import java.util.List;
import java.util.Objects;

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
        long left = books.captured().minor() - balance.reserved() - balance.refunded() - balance.outside();
        return Math.max(0, isDisputed ? left + balance.reported() + openChargebacksMinor : left);
    }

    /**
     * The outflows that a refund of "all" has subtracted, and that therefore are not its debt. For example, support has refunded 50.00 of
     * 100.00, and "all" is the other 50.00. Empty for a refund of a stated amount, and if the older money, the other lines of the refund's
     * batch and the refund together exceed the payment, because some of that money was then not subtracted.
     */
    static List<Outflow> subtractedBy(Refund refund, PaymentBooks books) {
        if (!refund.asksForAll()) {
            return List.of();
        }
        List<Outflow> older = books.outflows().stream()
                .filter(outflow -> !Objects.equals(outflow.paysRefundId(), refund.id()))
                .filter(outflow -> outflow.isConfirmed() && !outflow.isPending() && isOlder(outflow, refund))
                .toList();
        long olderMinor = older.stream().mapToLong(books::countedMinor).reduce(0, Outflow::cappedSum);
        long takenMinor = olderMinor + otherLinesMinorBeyond(older, refund, books) + refund.amountMinor();
        return takenMinor <= books.captured().minor() ? older : List.of();
    }

    // Example: a file has 30.00 and "all" of 100.00. Its check has subtracted the first line, whatever becomes of that
    // line, so those 30.00 cannot also stand for a dashboard refund.
    private static long otherLinesMinorBeyond(List<Outflow> counted, Refund refund, PaymentBooks books) {
        return books.refunds().stream()
                .filter(line -> line.id() != refund.id() && line.isOfSameBatchAs(refund))
                .mapToLong(line -> Math.max(
                        0,
                        line.amountMinor()
                                - counted.stream()
                                        .filter(outflow -> Objects.equals(outflow.paysRefundId(), line.id()))
                                        .mapToLong(books::countedMinor)
                                        .reduce(0, Outflow::cappedSum)))
                .sum();
    }

    private static boolean isOlder(Outflow outflow, Refund refund) {
        return outflow.learntAt().isBefore(refund.acceptedAt())
                || (refund.batch() != null && outflow.mayHaveBeenInTotalAt(refund.requestedAt()));
    }
}
