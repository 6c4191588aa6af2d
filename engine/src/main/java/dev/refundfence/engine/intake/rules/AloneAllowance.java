package dev.refundfence.engine.intake.rules;

import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What operators may still do to one payment without a second person. Amounts are the payment's minor units. Pure and immutable.
 *
 * @param perPaymentMinor the limit for the payment's whole life
 * @param leftTodayMinor what is left of the limit for today
 * @param acts what was done alone to the payment so far
 */
public record AloneAllowance(long perPaymentMinor, long leftTodayMinor, List<Act> acts) {

    /** A refund or a decision by one operator. {@code operationKey} is null for a decision about the payment. */
    public record Act(@Nullable String operationKey, long amountMinor) {}

    public AloneAllowance {
        acts = List.copyOf(acts);
    }

    /**
     * The most that one operator may refund or decide now; never negative.
     *
     * <p>Each refund counts once for its payment, with its largest amount. Otherwise an owner who has refunded 40.00 within a limit of 50.00
     * could not decide that refund's review.
     * A refund that was cancelled before its send counts only for the day, so a mistyped 45.00 leaves room for the right 15.00.
     *
     * @param books all of the payment's books
     * @param operationKey the refund that would be requested or decided; null for any new refund, or a decision about the payment
     */
    public long leftMinor(PaymentBooks books, @Nullable String operationKey) {
        long ofPaymentDecisions = acts.stream()
                .filter(act -> act.operationKey() == null)
                .mapToLong(Act::amountMinor)
                .sum();
        Set<String> cancelledUnsent = books.refunds().stream()
                .filter(refund -> refund.state() == RefundState.CANCELLED && !refund.sent())
                .filter(refund -> books.unreversedOutflowsOf(refund).isEmpty())
                .map(PaymentBooks.Refund::operationKey)
                .collect(Collectors.toSet());
        long ofOtherRefunds = acts.stream()
                .filter(act -> act.operationKey() != null && !Objects.equals(act.operationKey(), operationKey))
                .filter(act -> !cancelledUnsent.contains(act.operationKey()))
                .collect(Collectors.toMap(
                        act -> Objects.requireNonNull(act.operationKey()), Act::amountMinor, Math::max))
                .values()
                .stream()
                .mapToLong(Long::longValue)
                .sum();
        long leftOfPayment = perPaymentMinor - ofPaymentDecisions - ofOtherRefunds;
        return Math.max(0, Math.min(leftOfPayment, leftTodayMinor));
    }
}
