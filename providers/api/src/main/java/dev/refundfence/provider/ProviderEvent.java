package dev.refundfence.provider;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a provider reports about a refund, unasked or by the way: an authenticated webhook, a settlement line or a listed refund.
 *
 * @param id the provider's event id, the same in every redelivery
 * @param about the refund that it refers to
 * @param meaning a pure function from our order to the outcome that the event reports
 * @param reply the parts that are stored as evidence
 * @param refund what it reports, for the case that no refund of ours matches; null if it describes no refund. The reply's hint then takes
 *     that place, and counts only if the event names no refund that we know
 */
public record ProviderEvent(
        String id,
        About about,
        Function<CallOrder, ProviderOutcome> meaning,
        Reply reply,
        @Nullable ReportedRefund refund) {

    /** An event that describes no refund. */
    public ProviderEvent(String id, About about, Function<CallOrder, ProviderOutcome> meaning, Reply reply) {
        this(id, about, meaning, reply, null);
    }

    /** The outcome of an event that reports a change without saying what changed. */
    public static final ProviderOutcome.Unknown CHANGED = new ProviderOutcome.Unknown("changed");

    private static final ProviderOutcome.Unknown UNREADABLE = new ProviderOutcome.Unknown("unreadable_event");

    /** An event with the outcome {@link #CHANGED}. It calls for a look-up. */
    public static ProviderEvent changed(String id, String providerRefundId) {
        return new ProviderEvent(
                id,
                new About(null, providerRefundId),
                order -> CHANGED,
                new Reply(CHANGED.why(), null, "{}"),
                new ReportedRefund(providerRefundId, List.of(), null, ReportedRefund.Status.UNKNOWN));
    }

    /**
     * An authentic webhook that we do not understand. It says nothing, and is listed among the orphans.
     *
     * @param payload the whole event, because the provider will not repeat it and we cannot tell which parts matter
     */
    public static ProviderEvent unreadable(String id, String payload) {
        return new ProviderEvent(id, About.NONE, order -> UNREADABLE, new Reply(UNREADABLE.why(), null, payload));
    }

    /** Whether it was made by {@link #unreadable}. */
    public boolean isUnreadable() {
        return about.equals(About.NONE) && reply.statusWord().equals(UNREADABLE.why());
    }

    /** Whether it was made by {@link #changed}. */
    public boolean onlyNamesItsRefund() {
        return reply.statusWord().equals(CHANGED.why());
    }

    /**
     * The refund that an event refers to.
     *
     * @param providerKey our key; null if it names none
     * @param providerRefundId the provider's id; null if it names none
     */
    public record About(
            @Nullable String providerKey, @Nullable String providerRefundId) {

        /** For an event that names no refund. */
        public static final About NONE = new About(null, null);
    }
}
