package dev.refundfence.provider;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What one call to a provider says about a refund. An adapter maps every response, and every missing response, to exactly one of these. */
public sealed interface ProviderOutcome {

    /** The value in logs, metrics and the {@code outcome} columns. */
    default String word() {
        return switch (this) {
            case Succeeded s -> "succeeded";
            case Pending p -> "pending";
            case Failed f -> "failed";
            case Declined d -> "declined";
            case NotSent n -> "not_sent";
            case NotFound n -> "not_found";
            case Ambiguous a -> "ambiguous";
            case Mismatch m -> "mismatch";
            case Unknown u -> "unknown";
        };
    }

    /** A description for people. It may quote the provider. */
    default String text() {
        return switch (this) {
            case Succeeded s -> "succeeded as " + s.providerRefundId();
            case Pending p -> "pending: " + p.reason();
            case Failed f -> "failed: " + f.code();
            case Declined d -> "declined: " + d.code();
            case NotSent n -> "not sent: " + n.why();
            case NotFound n -> "nothing found by " + n.how();
            case Ambiguous a -> "ambiguous: " + String.join(", ", a.candidates());
            case Mismatch m -> "not as requested: " + m.what();
            case Unknown u -> "unknown: " + u.why();
        };
    }

    /** The provider's id of our refund, where this outcome names it; else null. */
    default @Nullable String namedRefundId() {
        return switch (this) {
            case Succeeded s -> s.providerRefundId();
            case Pending p -> p.providerRefundId();
            case Failed f -> f.providerRefundId();
            case Declined d -> null;
            case NotSent n -> null;
            case NotFound n -> null;
            case Ambiguous a -> null;
            case Mismatch m -> null;
            case Unknown u -> null;
        };
    }

    /** The refund is done, and the response's amount, currency and payment are those that we sent. */
    record Succeeded(String providerRefundId) implements ProviderOutcome {}

    /**
     * Accepted and not done yet.
     *
     * @param providerRefundId null where the provider gives no id before the refund is done
     * @param awaitsFunds whether the provider holds the refund until the merchant's balance covers it, and then pays it unasked
     */
    record Pending(@Nullable String providerRefundId, String reason, boolean awaitsFunds) implements ProviderOutcome {

        /** A pending refund that is not held up by a low balance. */
        public Pending(@Nullable String providerRefundId, String reason) {
            this(providerRefundId, reason, false);
        }
    }

    /**
     * Our refund, identified by its id or our key, ended without moving money or was returned.
     *
     * @param reviewReason why the refund waits for an operator, with the values of {@link Declined}; null if the refund fails for good.
     *     Give a reason only if the provider will certainly never pay this refund, because it may then be sent again with a
     *     new idempotency key
     */
    record Failed(
            String providerRefundId, String code, @Nullable ReviewReason reviewReason) implements ProviderOutcome {

        /** A failure that ends the refund. */
        public Failed(String providerRefundId, String code) {
            this(providerRefundId, code, null);
        }
    }

    /**
     * The provider declined this request, which will never move money. An earlier request for the same refund may still have paid.
     *
     * @param code the provider's error code, for people; our rules never depend on it
     * @param reviewReason why the refund waits for an operator: {@code insufficient_balance}, {@code not_captured},
     *     {@code payment_disputed} (which holds the refund if we find the dispute), {@code reversal_declined}, {@code fix_and_resend}
     *     for another cause that can be fixed, or {@code decline_unclear} for any rejection that the adapter does not know. Null only for a
     *     rejection that is known to be final
     * @param replayed whether the provider replayed its stored response to an earlier request
     */
    record Declined(String code, @Nullable ReviewReason reviewReason, boolean replayed) implements ProviderOutcome {

        /** A final rejection, which needs no review. */
        public Declined(String code) {
            this(code, null, false);
        }
    }

    /**
     * The provider certainly did not process the request: it never left, or was turned away, as for wrong credentials or a rate limit.
     *
     * @param why an explanation for people; our rules depend only on {@code reason}
     * @param retryAfter the wait that the provider asked for; null if none
     */
    record NotSent(StopReason reason, String why, @Nullable Duration retryAfter) implements ProviderOutcome {

        /** Uses the reason's code as the text {@code why}. */
        public NotSent(StopReason reason) {
            this(reason, reason.word(), null);
        }

        /** The provider was {@linkplain StopReason#UNREACHABLE unreachable}, and asked for this wait. */
        public NotSent(String why, @Nullable Duration retryAfter) {
            this(StopReason.UNREACHABLE, why, retryAfter);
        }

        /** The provider was {@linkplain StopReason#UNREACHABLE unreachable}. */
        public NotSent(String why) {
            this(why, null);
        }
    }

    /**
     * A lookup found nothing. The refund may exist all the same, and not be visible yet. {@code how} names the kind of lookup, such as
     * "by its id".
     */
    record NotFound(String how) implements ProviderOutcome {}

    /**
     * A lookup found several refunds, or one that could be somebody else's, or an id that another of our refunds has.
     * {@code candidates} are the provider's refund ids.
     */
    record Ambiguous(List<String> candidates) implements ProviderOutcome {

        public Ambiguous {
            candidates = List.copyOf(candidates);
        }
    }

    /** A response about our refund with a different amount, currency or payment. */
    record Mismatch(String what) implements ProviderOutcome {}

    /** Anything else: a timeout, a lost connection, an unreadable body, an unknown status. The money may have moved. */
    record Unknown(String why) implements ProviderOutcome {

        /** The outcome of a lookup in a way that the adapter does not support. */
        public static final Unknown LOOKUP_UNSUPPORTED = new Unknown("nothing_to_lookup_by");

        /**
         * For a response that we cannot read, such as {@code unreadable_response: amount}.
         *
         * @param field the provider's name of the field that is missing or invalid, or {@code body}. Never text from the response, because an
         *     outcome reaches logs, Temporal and callers
         */
        public static Unknown unreadable(String field) {
            return new Unknown("unreadable_response: " + field);
        }
    }
}
