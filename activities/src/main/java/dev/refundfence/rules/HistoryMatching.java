package dev.refundfence.rules;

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
 * Says which known refund each declared one is, so that none counts twice. For example, a shop declares 15.00 of 3 June without an id, and
 * Stripe lists re_1 of 15.00 of 4 June. They are one refund. In doubt they are two, which only lowers what is refundable. Pure.
 */
public final class HistoryMatching {

    /** An old system may have noted when it asked, and the provider when it paid: a weekend apart. */
    private static final Duration DATE_MARGIN = Duration.ofDays(3);

    private HistoryMatching() {}

    /**
     * A refund of the payment, from our records or from its provider's list.
     *
     * @param reference the provider's id, or our own name
     * @param hasId whether the reference is the provider's id
     * @param amount null if unknown
     * @param madeBy null if unknown
     * @param operationKey of the refund that it pays; null if none
     * @param isExpected whether a complete declaration must have it too, because it was declared before or the provider lists all refunds
     */
    public record Known(
            String reference,
            boolean hasId,
            @Nullable Money amount,
            boolean counts,
            @Nullable Instant madeBy,
            @Nullable String operationKey,
            boolean isExpected) {}

    /** The known refund of each declared one, by its index in {@code declared}. No refund is used twice, and a new one is missing. */
    public static Map<Integer, Known> match(List<EarlierRefund> declared, String currency, Collection<Known> known) {
        List<BiPredicate<EarlierRefund, Known>> surestFirst = List.of(
                (refund, other) -> other.reference().equals(refund.providerRefundId()),
                (refund, other) -> mayBeTheSame(refund, other, currency)
                        && (other.counts() || other.isExpected())
                        && other.operationKey() != null
                        && other.operationKey().equals(refund.operationKey()),
                (refund, other) -> mayBeTheSame(refund, other, currency)
                        && other.counts()
                        && other.operationKey() == null
                        && fitsByDate(refund, other),
                (refund, other) -> mayBeTheSame(refund, other, currency)
                        && other.isExpected()
                        && other.counts()
                        && refund.operationKey() == null
                        && fitsByDate(refund, other));
        // A refund with a date has fewer candidates than one without, and so chooses first.
        List<Integer> datedFirst = IntStream.range(0, declared.size())
                .boxed()
                .sorted(Comparator.comparing(
                        (Integer i) -> declared.get(i).refundedAt(), Comparator.nullsLast(Comparator.naturalOrder())))
                .toList();
        List<Known> free = new ArrayList<>(known);
        free.sort(Comparator.comparing(Known::madeBy, Comparator.nullsLast(Comparator.naturalOrder())));
        Map<Integer, Known> matches = new HashMap<>();
        for (BiPredicate<EarlierRefund, Known> rule : surestFirst) {
            for (int i : datedFirst) {
                free.stream()
                        .filter(other -> !matches.containsKey(i) && rule.test(declared.get(i), other))
                        .findFirst()
                        .ifPresent(other -> matches.put(i, other));
                free.remove(matches.get(i));
            }
        }
        return matches;
    }

    private static boolean mayBeTheSame(EarlierRefund refund, Known other, String currency) {
        return new Money(refund.amountMinor(), currency).equals(other.amount())
                && (refund.providerRefundId() == null || !other.hasId());
    }

    private static boolean fitsByDate(EarlierRefund refund, Known other) {
        if (refund.refundedAt() == null || other.madeBy() == null) {
            return other.isExpected();
        }
        return Duration.between(refund.refundedAt(), other.madeBy()).abs().compareTo(DATE_MARGIN) <= 0;
    }
}
