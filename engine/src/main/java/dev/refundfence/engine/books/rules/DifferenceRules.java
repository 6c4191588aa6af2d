package dev.refundfence.engine.books.rules;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.PaymentBooks.Refund;
import dev.refundfence.engine.books.rules.SameDebt.Verdict;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.Capture;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.RefundedTotal;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a provider that takes no idempotency key, and shows only how much of a payment is refunded
 * (docs/explanation/providers-without-keys.md). Pure. Amounts are minor units.
 *
 * <p>For example, the refunded total was 0 before we sent a refund of 500, the reply was lost, and now the total is 500. That may be our
 * refund, or one from the dashboard while our request was lost too. So we record our refund as paid only if nothing of the payment is left
 * to refund, or the merchant has declared that nobody else refunds.
 */
public final class DifferenceRules {

    /** The outcome of a look-up that only a person can interpret. */
    public static final ProviderOutcome UNCLEAR = new ProviderOutcome.Ambiguous(List.of());

    private DifferenceRules() {}

    /** The refunded total that the provider should show: the sum of the refunds that we know to be paid or on their way. */
    public static long expectedTotal(PaymentBooks books) {
        return books.summedRefunds().refunded() + books.sumCountedMinor(DifferenceRules::isConfirmedRefund);
    }

    /**
     * The amounts, by id, of the provider's listed refunds that our records lack. {@code books} must have all refunds loaded.
     */
    public static Map<String, Long> unknownRefunds(RefundedTotal total, PaymentBooks books) {
        Set<String> known = books.outflows().stream()
                .filter(DifferenceRules::isConfirmedRefund)
                .map(Outflow::reference)
                .collect(Collectors.toSet());
        return total.listed().entrySet().stream()
                .filter(refund -> !known.contains(refund.getKey()))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static boolean isConfirmedRefund(Outflow outflow) {
        return outflow.kind() == OutflowKind.REFUND && outflow.isConfirmed();
    }

    /**
     * The recorded rise of the total that contains the provider's refund which operators book for {@code refund}; null if none does. For
     * example, a rise of 300 stops our refund of 300, and operators book the id that the dashboard shows for those 300.
     *
     * <p>If they have booked a newer refund instead, the next read records the rise again, and a read precedes every send. After a send
     * that may have paid, the id is probably that send's, so only a rise that is likely the same debt contains it.
     */
    public static @Nullable Outflow riseContaining(Money booked, Refund refund, PaymentBooks books) {
        Verdict atLeast = refund.sent() && !refund.noSendExecuted() ? Verdict.LIKELY : Verdict.POSSIBLE;
        return books.sameDebt(refund).outflows(atLeast).stream()
                .filter(rise -> rise.isRise() && rise.isConfirmed())
                .filter(rise -> rise.paysRefundId() == null || rise.paysRefundId() == refund.id())
                .filter(rise -> booked.currency().equals(books.captured().currency())
                        && booked.minor() <= books.countedMinor(rise) - new CaseRules(books).sumOfRefundsPaidBy(rise))
                .min(Comparator.comparingLong(books::countedMinor))
                .orElse(null);
    }

    /**
     * Whether this payment fits the merchant's declaration that nobody else refunds ({@code only-refunder}). It does not if it has a refund
     * that we did not send, or operators have closed a refund as unpaid although the provider may still pay it.
     */
    public static boolean hasOnlyOurRefunds(PaymentBooks books) {
        return !mayUnpaidSendStillArrive(books)
                && books.outflows().stream()
                        .filter(outflow -> outflow.kind() == OutflowKind.REFUND)
                        .noneMatch(outflow -> outflow.paysRefundId() == null
                                || outflow.assigned()
                                || outflow.source().isSettlementFileOrOperator());
    }

    /** Whether an operator has closed a refund of the payment as unpaid, although the provider never refused our request to pay it. */
    private static boolean mayUnpaidSendStillArrive(PaymentBooks books) {
        return books.refunds().stream()
                .anyMatch(refund -> refund.endedUnpaid() && refund.sent() && !refund.noSendExecuted());
    }

    /**
     * Our request to the provider to pay a refund (a send), whose outcome is in question.
     *
     * @param baselineMinor the payment's refunded total just before the send
     * @param pendingReply the provider's reply that the refund is pending; null if there is none
     * @param wasPending whether any look-up since the send has shown a pending refund
     * @param canNoLongerArrive whether the send can no longer arrive, and would show in the total by now
     * @param localId the id under which the refund is recorded if the provider gives none
     */
    public record Send(
            long baselineMinor,
            long amountMinor,
            ProviderOutcome.@Nullable Pending pendingReply,
            boolean wasPending,
            boolean canNoLongerArrive,
            String localId) {}

    /**
     * The payment as the provider shows it after our refund request.
     *
     * @param unknownRefunds the listed refunds that our records lack
     * @param isOnlyRefunder whether the merchant has declared itself the only refunder, and none of our records contradicts that
     */
    public record PaymentAfterSend(
            RefundedTotal total, long capturedMinor, Map<String, Long> unknownRefunds, boolean isOnlyRefunder) {

        /**
         * The id under which to record our refund: that of the only listed refund that our records lack, if it has this amount. {@code
         * otherwise} if the provider lists no refunds. Null if the list has no such single match.
         */
        public @Nullable String bookingId(long amountMinor, String otherwise) {
            if (total.listed().isEmpty()) {
                return otherwise;
            }
            return unknownRefunds.size() == 1 && unknownRefunds.containsValue(amountMinor)
                    ? unknownRefunds.keySet().iterator().next()
                    : null;
        }
    }

    /** Infers the outcome of our refund request from the payment's refunded total. No outcome, not even "not found", leads to a resend. */
    public static ProviderOutcome inferOutcome(Send send, PaymentAfterSend read) {
        RefundedTotal total = read.total();
        String providerRefundId =
                send.pendingReply() == null ? null : send.pendingReply().providerRefundId();
        if (providerRefundId != null) {
            Long listed = total.listed().get(providerRefundId);
            if (listed == null) {
                return unknownOrNeedsReview(send);
            }
            return listed == send.amountMinor()
                    ? new ProviderOutcome.Succeeded(providerRefundId)
                    : new ProviderOutcome.Mismatch("amount " + listed + " minor units (" + providerRefundId + ")");
        }
        long rise = total.minor() - send.baselineMinor();
        if (total.capture() != Capture.DONE || (rise != 0 && rise != send.amountMinor())) {
            return unknownOrNeedsReview(send);
        }
        // Do not report a success yet, because a pending refund can still be cancelled in the provider's dashboard.
        if (total.pending()) {
            return new ProviderOutcome.Pending(null, "a refund of the payment is on its way");
        }
        if (rise == 0) {
            return send.pendingReply() == null && !send.wasPending()
                    ? new ProviderOutcome.NotFound("the payment's total")
                    : unknownOrNeedsReview(send);
        }
        // If the payment is now refunded in full, the customer cannot be owed more, whoever made the last refund.
        boolean isOurs = send.pendingReply() != null || total.minor() == read.capturedMinor() || read.isOnlyRefunder();
        String id = read.bookingId(send.amountMinor(), send.localId());
        return isOurs && id != null ? new ProviderOutcome.Succeeded(id) : unknownOrNeedsReview(send);
    }

    // UNCLEAR leads to manual review, so return it only when our own request can no longer change the total. Until
    // then, look up again.
    private static ProviderOutcome unknownOrNeedsReview(Send send) {
        return send.canNoLongerArrive() ? UNCLEAR : new ProviderOutcome.Unknown("the total does not tell yet");
    }
}
