package dev.refundfence.provider;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one provider call for a refund. An adapter maps every response, and the absence of a response, to exactly one of these.
 */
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

    /** Returns a human-readable description, which may quote the provider. */
    default String text() {
        return switch (this) {
            case Succeeded s -> "succeeded as " + s.providerRefundId();
            case Pending p -> "pending: " + p.reason();
            case Failed f -> "failed: " + f.code();
            case Declined d -> "declined: " + d.code();
            case NotSent n -> "not sent: " + n.why();
            case NotFound n -> "not found (" + n.how() + ")";
            case Ambiguous a -> "ambiguous: " + String.join(", ", a.candidates());
            case Mismatch m -> "does not match the request: " + m.what();
            case Unknown u -> "unknown: " + u.why();
        };
    }

    /** Returns the provider's ID for our refund, or null if this outcome does not include it. */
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

    /** The refund succeeded, and the amount, currency and payment in the response match our request. */
    record Succeeded(String providerRefundId) implements ProviderOutcome {}

    /**
     * The provider accepted the refund, but has not completed it yet.
     *
     * @param providerRefundId null if the provider assigns no ID until the refund completes
     * @param awaitsFunds whether the provider is holding the refund until the merchant's balance covers it, and will then pay it
     *     automatically
     */
    record Pending(@Nullable String providerRefundId, String reason, boolean awaitsFunds) implements ProviderOutcome {

        /** The provider holds the request, and creates the refund by itself if somebody approves it in the provider's dashboard. */
        public static final Pending AWAITS_APPROVAL = new Pending(null, "approval_required");

        /** A pending refund that is not held up by a low balance. */
        public Pending(@Nullable String providerRefundId, String reason) {
            this(providerRefundId, reason, false);
        }
    }

    /**
     * Our refund failed without moving money, or was returned. The response must identify the refund by its ID or our idempotency key.
     *
     * @param reviewReason why the refund needs review, with the same values as in {@link Declined}; null if the failure is final. Set a
     *     reason only if the provider will certainly never pay this refund, because the refund may then be sent again with a new
     *     idempotency key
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
     * @param code the provider's error code, for display; no rule depends on it
     * @param reviewReason why the refund needs review; null only if the decline is known to be final. One of {@code insufficient_balance},
     *     {@code not_captured}, {@code payment_disputed}, {@code reversal_declined}, {@code fix_and_resend} for any other fixable cause, or
     *     {@code decline_unclear} for a decline that the adapter does not recognize. With {@code payment_disputed}, the refund is put on
     *     hold if we find the dispute
     * @param replayed whether the provider replayed its stored response to an earlier request
     */
    record Declined(String code, @Nullable ReviewReason reviewReason, boolean replayed) implements ProviderOutcome {

        /** A final decline, which needs no review. */
        public Declined(String code) {
            this(code, null, false);
        }
    }

    /**
     * The provider certainly did not process the request. Either it was never sent, or the provider rejected it before processing, for
     * example for invalid credentials or a rate limit.
     *
     * @param why a human-readable explanation; rules depend only on {@code reason}
     * @param retryAfter how long the provider told us to wait; null if it did not say
     */
    record NotSent(StopReason reason, String why, @Nullable Duration retryAfter) implements ProviderOutcome {

        /** Uses the reason's code as the text {@code why}. */
        public NotSent(StopReason reason) {
            this(reason, reason.word(), null);
        }

        /** The provider was {@linkplain StopReason#UNREACHABLE unreachable}. Retry after the given delay. */
        public NotSent(String why, @Nullable Duration retryAfter) {
            this(StopReason.UNREACHABLE, why, retryAfter);
        }

        /** The provider was {@linkplain StopReason#UNREACHABLE unreachable}. */
        public NotSent(String why) {
            this(why, null);
        }
    }

    /** A lookup found nothing. The refund may still exist but not be visible yet. {@code how} describes the lookup, such as "by its id". */
    record NotFound(String how) implements ProviderOutcome {}

    /**
     * A lookup could not identify our refund. It found several refunds, a refund that may be someone else's, or an ID that already belongs
     * to another of our refunds. {@code candidates} are the provider's refund IDs.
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
