package dev.refundfence.engine.intake.rules;

import dev.refundfence.engine.books.rules.CompleteBooks;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.refund.RefundState;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How much an operator may still refund or decide for one payment without a second approval. Amounts are minor units of the payment's
 * currency.
 *
 * @param perPaymentMinor the lifetime limit for the payment
 * @param leftTodayMinor the unused part of today's limit
 * @param acts the payment's earlier refunds and decisions that were made without a second approval
 */
public record SingleOperatorAllowance(long perPaymentMinor, long leftTodayMinor, List<Act> acts) {

    /** A refund or a decision by one operator. {@code operationKey} is null for a decision about the payment. */
    public record Act(@Nullable String operationKey, long amountMinor) {}

    public SingleOperatorAllowance {
        acts = List.copyOf(acts);
    }

    /**
     * Returns the largest amount that one operator may refund or decide now. Never negative.
     *
     * <p>Each refund counts against the payment's limit only once, with its largest amount. Otherwise an operator who refunded 40.00 under
     * a limit of 50.00 could not resolve that refund's review. A refund that was cancelled before it was sent counts only against the daily
     * limit, so a mistyped 45.00 leaves room for the correct 15.00.
     *
     * @param books the payment's books, with all refunds loaded
     * @param operationKey the refund that would be requested or decided; null for any new refund, or for a decision about the payment
     */
    public long leftMinor(CompleteBooks books, @Nullable String operationKey) {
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
