package dev.refundfence.provider;

import dev.refundfence.core.Money;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of reading an incoming webhook. Every result except {@link Rejected} is acknowledged, so the provider will not send the
 * webhook again. A reader must therefore either parse a webhook, store it whole with {@link ProviderEvent#unreadable}, or reject it.
 */
public sealed interface WebhookMessage {

    /**
     * Whether losing this message can only cause a delay. If such a message cannot be verified, dropping it is better than rejecting it.
     */
    default boolean isDispensable() {
        return this instanceof OfOtherAccount other
                ? other.message().isDispensable()
                : this instanceof Ignored || this instanceof CaptureChanged || this instanceof Captured;
    }

    /**
     * The result for an authentic event of a type that the reader does not handle. Providers keep adding types, so the event is kept for
     * operators if its type mentions a refund, a dispute or a reversal. Otherwise it is ignored.
     *
     * @param unreadable the event as {@link ProviderEvent#unreadable}
     */
    static WebhookMessage ofUnhandledType(String type, WebhookMessage unreadable) {
        return type.matches("(?i).*(refund|charged?.?back|dispute|arbitration|revers).*") ? unreadable : new Ignored();
    }

    /** Wraps the message in {@link OfOtherAccount}, unless it is ignored anyway. */
    default WebhookMessage ofOtherAccount(String account) {
        return this instanceof Ignored ? this : new OfOtherAccount(account, this);
    }

    /** Nothing is stored. The provider receives an error response, and retries the webhook. */
    sealed interface Rejected extends WebhookMessage {

        /** For the log: why the webhook was rejected, and the setting that fixes that. Contains nothing from the webhook. */
        String why();
    }

    /**
     * The signature, its time or the credentials are missing or invalid. The message is not stored, because a genuine webhook with the same
     * id would then be dropped as a duplicate.
     */
    record Forged(String why) implements Rejected {}

    /** The webhook cannot be verified now, for example because the provider's certificate cannot be fetched. */
    record Unverifiable(String why) implements Rejected {}

    /** The provider has sent a format whose signature we cannot check. Our error response contains {@code why}. */
    record WrongFormat(String why) implements Rejected {}

    /** An authentic webhook about a refund, or one that we do not understand ({@link ProviderEvent#unreadable}). */
    record Authentic(ProviderEvent event) implements WebhookMessage {}

    /** An authentic webhook about a chargeback. */
    record Disputed(Dispute dispute) implements WebhookMessage {}

    /** An authentic webhook that suggests a payment was refunded or charged back, but does not describe the refund or dispute. */
    record Hinted(PaymentHint hint) implements WebhookMessage {}

    /**
     * An authentic webhook which says that the customer was never charged, for example because the authorisation was cancelled. Only for a
     * provider whose API cannot show a payment.
     *
     * @param providerPaymentId at most 255 characters
     * @param eventType the provider's name of the event, for operators; at most 50 characters
     * @param amount what was cancelled or has expired. The event is ignored unless the payment is registered with this amount: if 60.00 of
     *     an authorised 100.00 are captured, the expiry of the other 40.00 changes nothing. Null if the event applies whatever the amount
     * @param wasAuthorised false for a declined payment. Declined payments are common, so the event is stored only if the payment is
     *     already registered
     */
    record Uncollected(
            String providerPaymentId,
            String eventType,
            @Nullable Money amount,
            boolean wasAuthorised) implements WebhookMessage {}

    /** An authentic webhook that revokes the earlier {@link Uncollected} with this payment id and event type: the customer did pay. */
    record Collected(String providerPaymentId, String eventType) implements WebhookMessage {}

    /**
     * An authentic webhook about one successful capture, from a provider whose API cannot show a payment. Once the captures add up to the
     * registered amount, an {@link Uncollected} with an amount concerns only the rest of the authorisation.
     *
     * @param captureId at most 255 characters
     * @param remainderEventTypes the event types of such {@link Uncollected} messages, which are revoked if they arrived first
     */
    record Captured(String providerPaymentId, String captureId, Money amount, List<String> remainderEventTypes)
            implements WebhookMessage {}

    /**
     * An authentic webhook that reports that a payment was captured, or never will be. The webhook is not stored or trusted. It only wakes
     * the refunds that are waiting for the capture.
     *
     * @param providerPaymentIds the ids under which the payment may be registered
     */
    record CaptureChanged(List<String> providerPaymentIds) implements WebhookMessage {
        public CaptureChanged {
            providerPaymentIds = List.copyOf(providerPaymentIds);
        }
    }

    /**
     * An authentic webhook for a different account or mode than the one this reader is configured for. It is not applied to this account.
     * If it concerns money and no other configured provider accepts it, it is listed for operators.
     *
     * @param account the account's name for operators, such as {@code ShopUK/test}
     * @param message neither rejected nor a batch
     */
    record OfOtherAccount(String account, WebhookMessage message) implements WebhookMessage {}

    /**
     * An authentic webhook from a seller's account. A platform receives webhooks for all of its sellers' activity. So unless the payment is
     * registered with this seller, {@code message} is treated as {@link OfOtherAccount}.
     *
     * @param providerPaymentIds the ids under which the message's payment may be registered. Empty if the message names only a refund,
     *     which must then be a known refund of such a payment
     */
    record OfSeller(String seller, List<String> providerPaymentIds, WebhookMessage message) implements WebhookMessage {

        public OfSeller {
            providerPaymentIds = List.copyOf(providerPaymentIds);
        }
    }

    /** Several messages, which are stored in this order. If any of them is forged, the reader must reject the entire webhook. */
    record Batch(List<WebhookMessage> messages) implements WebhookMessage {

        /** Copies the list and flattens nested batches. Throws {@link IllegalArgumentException} for a rejected message. */
        public Batch {
            messages = messages.stream()
                    .flatMap(message -> message instanceof Batch inner ? inner.messages().stream() : Stream.of(message))
                    .toList();
            if (messages.stream().anyMatch(Rejected.class::isInstance)) {
                throw new IllegalArgumentException("a batch must not contain a rejected message");
            }
        }
    }

    /**
     * A webhook irrelevant to refunds; not stored. It is acknowledged, because a rejection would only delay the provider's later webhooks.
     *
     * @param warning for the log: why it could not be verified or used, and the setting that fixes that; null if nothing is wrong
     */
    record Ignored(@Nullable String warning) implements WebhookMessage {

        /** An ignored webhook that is authentic. */
        public Ignored() {
            this(null);
        }
    }
}
