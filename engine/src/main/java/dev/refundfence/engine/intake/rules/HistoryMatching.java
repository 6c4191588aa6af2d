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
 * Matches the earlier refunds that a caller declares to the refunds that we already know, so that no refund is deducted twice. For example,
 * the caller declares 15.00 on June 3 without an ID, and Stripe lists re_1 for 15.00 on June 4. These are the same refund. If a match is
 * uncertain, the two count separately, which can only make the refundable balance too low.
 */
public final class HistoryMatching {

    /** The largest allowed difference between the caller's and the provider's date. A refund requested on Friday may be paid on Monday. */
    private static final Duration MAX_DATE_DIFFERENCE = Duration.ofDays(3);

    private HistoryMatching() {}

    /**
     * A refund of the payment, from our records or from the provider's list.
     *
     * @param reference the provider's refund ID, or an ID that we generated if there is none
     * @param hasProviderId whether {@code reference} is the provider's ID
     * @param amount null if unknown
     * @param madeBy a time by which the provider had created the refund; null if unknown
     * @param sentByUs null unless we sent this refund
     * @param operationKey the key of our refund request that this refund paid; null if there is none
     * @param shouldBeDeclared whether we expect the caller to declare this refund, because it did before or because the provider lists all
     *     refunds
     * @param paidAnotherWay whether this is a manual payout, which never matches a refund at the provider
     */
    public record KnownRefund(
            String reference,
            boolean hasProviderId,
            @Nullable Money amount,
            boolean lowersBalance,
            @Nullable Instant madeBy,
            @Nullable SendPeriod sentByUs,
            @Nullable String operationKey,
            boolean shouldBeDeclared,
            boolean paidAnotherWay) {}

    /** The period in which the provider created one of our refunds: from the caller's request until we recorded the refund. */
    public record SendPeriod(Instant requestedAt, Instant recordedAt) {}

    /** Maps the index of each declared refund to its match. Each known refund is matched at most once. Unmatched refunds have no entry. */
    public static Map<Integer, KnownRefund> match(
            List<EarlierRefund> declared, String currency, Collection<KnownRefund> known) {
        List<BiPredicate<EarlierRefund, KnownRefund>> rulesMostCertainFirst = List.of(
                (refund, other) -> other.reference().equals(refund.knownRefundId()),
                (refund, other) -> hasSameAmountAndNoIdConflict(refund, other, currency)
                        && (other.lowersBalance() || other.shouldBeDeclared())
                        && other.operationKey() != null
                        && other.operationKey().equals(refund.operationKey())
                        && !dateRulesOutOurRefund(refund, other),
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
        for (BiPredicate<EarlierRefund, KnownRefund> rule : rulesMostCertainFirst) {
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
                && (refund.knownRefundId() == null || !other.hasProviderId());
    }

    private static boolean datesMayMatch(EarlierRefund refund, KnownRefund other) {
        if (refund.refundedAt() == null || other.madeBy() == null) {
            return other.shouldBeDeclared();
        }
        return Duration.between(refund.refundedAt(), other.madeBy()).abs().compareTo(MAX_DATE_DIFFERENCE) <= 0;
    }

    /** Both systems may have paid the same key. For example, a refund from June cannot be the one that we were asked for today. */
    private static boolean dateRulesOutOurRefund(EarlierRefund refund, KnownRefund other) {
        Instant declaredAt = refund.refundedAt();
        SendPeriod period = other.sentByUs();
        return declaredAt != null
                && period != null
                && (declaredAt.isBefore(period.requestedAt().minus(MAX_DATE_DIFFERENCE))
                        || declaredAt.isAfter(period.recordedAt().plus(MAX_DATE_DIFFERENCE)));
    }
}
