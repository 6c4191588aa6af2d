package dev.refundfence.rules;

import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.RefundedTotal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a provider that takes no key, and shows only how much of a payment is refunded (docs/explanation/providers-without-keys.md). Pure.
 * Amounts are minor units.
 *
 * <p>For example, the total was 0 before we sent 500, the reply was lost, and now it is 500. That may be our refund, or one from the
 * dashboard while our request was lost too. So it is booked only if that makes no difference, or the merchant has ruled it out.
 */
public final class DifferenceRules {

    /** The outcome of a look-up that only a person can interpret. */
    public static final ProviderOutcome UNCLEAR = new ProviderOutcome.Ambiguous(List.of());

    private DifferenceRules() {}

    /** What the provider's total must be: all confirmed refunds of the payment, whoever made or confirmed them. */
    public static long booked(PaymentBooks books) {
        return books.summed().refunded() + books.sum(DifferenceRules::isInTotal);
    }

    /** The listed refunds that our records lack, with their amounts. Needs books in which nothing is summed. */
    public static Map<String, Long> unknown(RefundedTotal total, PaymentBooks books) {
        Set<String> known = books.outflows().stream()
                .filter(DifferenceRules::isInTotal)
                .map(Outflow::reference)
                .collect(Collectors.toSet());
        return total.listed().entrySet().stream()
                .filter(refund -> !known.contains(refund.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static boolean isInTotal(Outflow outflow) {
        return outflow.kind() == Outflow.Kind.REFUND && outflow.isConfirmed();
    }

    /**
     * Whether the payment's past agrees with the declaration that nobody else refunds it. It does not once other money has appeared, or
     * a person has closed a refund whose request may still be carried out.
     */
    public static boolean hasOnlyOurRefunds(PaymentBooks books) {
        return !mayGetALateRequest(books)
                && books.outflows().stream()
                        .filter(outflow -> outflow.kind() == Outflow.Kind.REFUND)
                        .noneMatch(outflow -> outflow.pays() == null
                                || outflow.assigned()
                                || outflow.source().isRefutable());
    }

    /** Whether a person has ended a refund of the payment as unpaid whose request the provider never refused. */
    private static boolean mayGetALateRequest(PaymentBooks books) {
        return books.refunds().stream()
                .anyMatch(refund -> refund.endedUnpaid() && refund.sent() && !refund.turnedAway());
    }

    /**
     * The one send that may have been carried out.
     *
     * @param baselineMinor the total that was read before it
     * @param accepted the provider's reply that it is pending; null if there is none
     * @param wasPending whether any look-up since has seen a refund on its way
     * @param isOver whether it can no longer arrive, and must show by now
     * @param localId what it is booked as where the provider names no id
     */
    public record Send(
            long baselineMinor,
            long amountMinor,
            ProviderOutcome.@Nullable Pending accepted,
            boolean wasPending,
            boolean isOver,
            String localId) {}

    /**
     * The payment as it was read after the send.
     *
     * @param unknown as {@link DifferenceRules#unknown}
     * @param isOursAlone whether the merchant has declared itself the only refunder, and none of our records contradicts that
     */
    public record Read(RefundedTotal total, long capturedMinor, Map<String, Long> unknown, boolean isOursAlone) {

        /** The id of the one new refund, if it has this amount; {@code otherwise} if refunds have no ids; else null. */
        public @Nullable String idOf(long amountMinor, String otherwise) {
            if (total.listed().isEmpty()) {
                return otherwise;
            }
            return unknown.size() == 1 && unknown.containsValue(amountMinor)
                    ? unknown.keySet().iterator().next()
                    : null;
        }
    }

    /** What became of the send. No outcome leads to another send: a not-found ends in review too. */
    public static ProviderOutcome judge(Send send, Read read) {
        RefundedTotal total = read.total();
        String named = send.accepted() == null ? null : send.accepted().providerRefundId();
        if (named != null) {
            Long listed = total.listed().get(named);
            if (listed == null) {
                return unclear(send);
            }
            return listed == send.amountMinor()
                    ? new ProviderOutcome.Succeeded(named)
                    : new ProviderOutcome.Mismatch("amount " + listed + " minor units (" + named + ")");
        }
        long rise = total.minor() - send.baselineMinor();
        if (total.capture() != RefundedTotal.Capture.DONE || (rise != 0 && rise != send.amountMinor())) {
            return unclear(send);
        }
        // A pending refund can still be cancelled in the dashboard.
        if (total.pending()) {
            return new ProviderOutcome.Pending(null, "a refund of the payment is on its way");
        }
        if (rise == 0) {
            return send.accepted() == null && !send.wasPending()
                    ? new ProviderOutcome.NotFound("the payment's total")
                    : unclear(send);
        }
        // If nothing is left, nobody can be owed more, whoever made the last refund.
        boolean isOurs = send.accepted() != null || total.minor() == read.capturedMinor() || read.isOursAlone();
        String id = read.idOf(send.amountMinor(), send.localId());
        return isOurs && id != null ? new ProviderOutcome.Succeeded(id) : unclear(send);
    }

    // A person is asked only when our own request can no longer change the total.
    private static ProviderOutcome unclear(Send send) {
        return send.isOver() ? UNCLEAR : new ProviderOutcome.Unknown("the total does not tell yet");
    }
}
