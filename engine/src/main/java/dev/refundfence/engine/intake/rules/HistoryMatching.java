package dev.refundfence.engine.intake.rules;

import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the refunds that a caller declares as made by another system with those that we already know, so that none is deducted twice. For
 * example, it declares 15.00 of 3 June without an id, and Stripe lists re_1 of 15.00 of 4 June. They are one refund. If the match is
 * uncertain they count as two, which only lowers what is refundable. Pure.
 */
public final class HistoryMatching {

    /** How far the caller's and the provider's date of one refund may differ: one may be Friday's request, the other Monday's payout. */
    private static final Duration MAX_DATE_DIFFERENCE = Duration.ofDays(3);

    private HistoryMatching() {}

    /**
     * A refund of the payment, from our records or from its provider's list.
     *
     * @param reference the provider's id of the refund, or a name of ours if it has none
     * @param hasProviderId whether the reference is the provider's id
     * @param amount null if unknown
     * @param madeBy a time by which the provider had made it; null if unknown
     * @param operationKey the key of our refund request that it has paid; null if it belongs to none
     * @param shouldBeDeclared whether the caller's declaration should contain it, because it was declared before, or the provider lists all
     *     refunds
     * @param paidAnotherWay whether it is a transfer, which never matches a refund at the provider
     */
    public record KnownRefund(
            String reference,
            boolean hasProviderId,
            @Nullable Money amount,
            boolean lowersBalance,
            @Nullable Instant madeBy,
            @Nullable String operationKey,
            boolean shouldBeDeclared,
            boolean paidAnotherWay) {}

    /**
     * Maps the index of each declared refund to its match. No known refund is used twice. One without a match has no entry.
     */
    public static Map<Integer, KnownRefund> match(
            List<EarlierRefund> declared, String currency, Collection<KnownRefund> known) {
        List<BiPredicate<EarlierRefund, KnownRefund>> rulesSurestFirst = List.of(
                (refund, other) -> other.reference().equals(refund.providerRefundId()),
                (refund, other) -> hasSameAmountAndNoIdConflict(refund, other, currency)
                        && (other.lowersBalance() || other.shouldBeDeclared())
                        && other.operationKey() != null
                        && other.operationKey().equals(refund.operationKey()),
                (refund, other) -> hasSameAmountAndNoIdConflict(refund, other, currency)
                        && other.lowersBalance()
                        && other.operationKey() == null
                        && datesMayMatch(refund, other),
                (refund, other) -> hasSameAmountAndNoIdConflict(refund, other, currency)
                        && other.shouldBeDeclared()
                        && other.lowersBalance()
                        && refund.operationKey() == null
                        && datesMayMatch(refund, other));
        // A declared refund with a date has fewer candidates than one without, so it is matched first.
        List<Integer> indexesDatedFirst = IntStream.range(0, declared.size())
                .boxed()
                .sorted(Comparator.comparing(
                        (Integer i) -> declared.get(i).refundedAt(), Comparator.nullsLast(Comparator.naturalOrder())))
                .toList();
        List<KnownRefund> unmatched = new ArrayList<>(known);
        unmatched.sort(Comparator.comparing(KnownRefund::madeBy, Comparator.nullsLast(Comparator.naturalOrder())));
        Map<Integer, KnownRefund> matches = new HashMap<>();
        for (BiPredicate<EarlierRefund, KnownRefund> rule : rulesSurestFirst) {
            for (int i : indexesDatedFirst) {
                unmatched.stream()
                        .filter(other ->
                                other.paidAnotherWay() == declared.get(i).wasPaidAnotherWay())
                        .filter(other -> !matches.containsKey(i) && rule.test(declared.get(i), other))
                        .findFirst()
                        .ifPresent(other -> matches.put(i, other));
                unmatched.remove(matches.get(i));
            }
        }
        return matches;
    }

    private static boolean hasSameAmountAndNoIdConflict(EarlierRefund refund, KnownRefund other, String currency) {
        return new Money(refund.amountMinor(), currency).equals(other.amount())
                && (refund.providerRefundId() == null || !other.hasProviderId());
    }

    private static boolean datesMayMatch(EarlierRefund refund, KnownRefund other) {
        if (refund.refundedAt() == null || other.madeBy() == null) {
            return other.shouldBeDeclared();
        }
        return Duration.between(refund.refundedAt(), other.madeBy()).abs().compareTo(MAX_DATE_DIFFERENCE) <= 0;
    }
}
