package dev.refundfence.refund;

import dev.refundfence.refund.BeginAnswer.CallOrder;
import dev.refundfence.refund.CallResult.Reply;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a provider told by itself, and is known to come from it.
 *
 * @param id the provider's id of this event, the same in every repetition
 * @param about which refund it speaks of
 * @param meaning what it says about the refund that was ordered so; pure
 * @param reply its words
 */
public record ProviderEvent(String id, About about, Function<CallOrder, ProviderOutcome> meaning, Reply reply) {

    /** The meaning of an event that says that a refund changed, and not how. */
    public static final ProviderOutcome.Unknown CHANGED = new ProviderOutcome.Unknown("changed");

    /** An event of that meaning: only a look-up can tell more, also of a refund that is booked. */
    public static ProviderEvent changed(String id, String providerRefundId) {
        return new ProviderEvent(
                id, new About(null, providerRefundId), order -> CHANGED, new Reply(CHANGED.why(), null, "{}"));
    }

    /** Whether it was made by {@link #changed}. */
    public boolean onlyNamesItsRefund() {
        return reply.statusWord().equals(CHANGED.why());
    }

    /**
     * Which refund an event speaks of, as far as it says.
     *
     * @param providerKey our key; null if it names none
     * @param providerRefundId the provider's id; null if it names none
     */
    public record About(
            @Nullable String providerKey, @Nullable String providerRefundId) {

        /** It names no refund. */
        public static final About NONE = new About(null, null);
    }
}
