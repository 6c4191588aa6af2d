package dev.refundfence.provider;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A provider's report about a refund, other than its direct response to our send or lookup: an authenticated webhook, a line of a settlement
 * file, or an entry in a list of refunds.
 *
 * @param id the provider's event id, the same in every redelivery
 * @param refundRef the refund that it refers to
 * @param outcomeFor a pure function that, given our matching refund, returns the outcome that this event reports for it
 * @param response the parts of the report that we store as evidence
 * @param refund the refund as the provider describes it, or null if the event describes no refund. If the refund is not ours, it is
 *     recorded as an external refund. If this is null and the event refers to no known refund, the response's {@link PaymentHint} is
 *     recorded instead
 */
public record ProviderEvent(
        String id,
        RefundRef refundRef,
        Function<SendRequest, ProviderOutcome> outcomeFor,
        Response response,
        @Nullable ReportedRefund refund) {

    /** An event that describes no refund. */
    public ProviderEvent(
            String id, RefundRef refundRef, Function<SendRequest, ProviderOutcome> outcomeFor, Response response) {
        this(id, refundRef, outcomeFor, response, null);
    }

    /** The outcome of an event which says that a refund has changed, but not how. It is unknown until we look the refund up. */
    public static final ProviderOutcome.Unknown CHANGED = new ProviderOutcome.Unknown("changed");

    private static final ProviderOutcome.Unknown UNREADABLE = new ProviderOutcome.Unknown("unreadable_event");

    /** Creates an event that only reports that a refund has changed. Refund Fence then looks up the refund. */
    public static ProviderEvent changed(String id, String providerRefundId) {
        return new ProviderEvent(
                id,
                new RefundRef(null, providerRefundId),
                send -> CHANGED,
                new Response(CHANGED.why(), null, "{}"),
                new ReportedRefund(providerRefundId, List.of(), null, ReportedRefund.Status.UNKNOWN));
    }

    /**
     * Creates the event for a verified webhook that the adapter cannot parse. The event changes no refund. Operators see it in the list of
     * unmatched provider events.
     *
     * @param payload the whole event, because the provider will not repeat it and we cannot tell which parts matter
     */
    public static ProviderEvent unreadable(String id, String payload) {
        return new ProviderEvent(id, RefundRef.NONE, send -> UNREADABLE, new Response(UNREADABLE.why(), null, payload));
    }

    /** Whether it was made by {@link #unreadable}. */
    public boolean isUnreadable() {
        return refundRef.equals(RefundRef.NONE) && response.statusWord().equals(UNREADABLE.why());
    }

    /** Whether it was made by {@link #changed}. */
    public boolean isChangeNotice() {
        return response.statusWord().equals(CHANGED.why());
    }

    /**
     * The refund that an event refers to.
     *
     * @param providerKey our idempotency key; null if the event has none
     * @param providerRefundId the provider's refund ID; null if the event has none
     */
    public record RefundRef(
            @Nullable String providerKey, @Nullable String providerRefundId) {

        /** For an event that does not refer to a refund. */
        public static final RefundRef NONE = new RefundRef(null, null);
    }
}
