package dev.refundfence.provider.testkit;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderContract.Way;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One provider's messages for the cases that {@link ProviderSuite} tests. Every message about a refund must also carry {@link #PRIVATE} in
 * a field that the provider really has. Override the methods about look-ups and webhooks only if it has them.
 */
public abstract class ProviderFixture {

    /** Stands for personal data, such as a customer's name, address or balance. */
    protected static final String PRIVATE = "Ms Private";

    /** What a message reports about our refund. */
    public enum RefundCase {
        /** Done, as ordered. */
        DONE,
        /** Accepted, not done. */
        PENDING,
        /** Accepted, and ended without moving money. */
        ENDED,
        /** With a status that the adapter does not know. */
        IN_A_NEW_STATE,
        /** Done, with an amount that has a fraction of a minor unit. */
        HALF_A_CENT_MORE,
        /** Done, with another amount than ordered. */
        OTHER_AMOUNT,
        /** Done, in another currency. */
        OTHER_CURRENCY,
        /** Done, of another payment. */
        OTHER_PAYMENT
    }

    /** What is tested. */
    protected abstract ProviderType type();

    /** Its own settings by key. No value may appear in anything that is stored. */
    protected abstract Map<String, String> credentials();

    /** The setting {@code account}. */
    protected String account() {
        return ProviderSettings.NO_ACCOUNT;
    }

    /** The payment of {@link #order}, as it is registered. */
    protected abstract String paymentId();

    /** The amount of {@link #order}: 15.00 EUR unless overridden. */
    protected Money amount() {
        return new Money(1500, "EUR");
    }

    /** The order that all messages are about. */
    protected final CallOrder order() {
        var key = new RefundKey(new Scope("shop"), new OperationKey("refund-1"));
        return new CallOrder(
                key, type().name(), type().contract().key().keyOf(key), paymentId(), amount(), null, null, null);
    }

    /** The read before the send of {@link #order}, whose payment has the same amount. */
    protected final PaymentQuery query() {
        return new PaymentQuery(type().name(), account(), paymentId(), amount(), order().providerKey(), 0L, amount());
    }

    /** The reply to that read once the payment is wholly refunded, if the contract goes by the difference. */
    protected Reaction whollyRefunded() {
        throw new AssertionError("override whollyRefunded if the contract goes by the difference, and else payment");
    }

    /** The replies to that read, in order, if the adapter implements {@link ProviderGateway#findPayment}. That gets the same replies. */
    protected List<Reaction> payment() {
        return List.of(whollyRefunded());
    }

    /** The reply to a send; null if no reply of this provider can report that. */
    protected abstract @Nullable Reaction reply(RefundCase reported);

    /** A final refusal of a send, because of the payment or the amount. */
    protected abstract Reaction refusal();

    /** Whether {@link #refusal} is final. Override it for a provider whose refusals cannot be told apart. */
    protected boolean hasFinalRefusals() {
        return true;
    }

    /** The body of the provider's own 401, 403 or 429; null if it has none that a proxy could not have sent. */
    protected @Nullable String rejectionBody(int status) {
        return null;
    }

    /** Replies to the requests that come before the tested one, such as for an access token, by the start of their request line. */
    protected Map<String, Reaction> sideReplies() {
        return Map.of();
    }

    /** Does what the read before each send does in the product, if a send depends on it. */
    protected void prepare(ProviderGateway gateway) {}

    /** The reply to a look-up in one of the contract's ways. */
    protected Reaction found(Way way, RefundCase reported) {
        throw new AssertionError("the contract promises a look-up by " + way + ": override found");
    }

    /** The reply to {@link ProviderGateway#find} for our refund, once it is done. */
    protected Reaction foundWithoutPayment() {
        return found(Way.PROVIDER_ID, RefundCase.DONE);
    }

    /** The reply to a look-up if the provider has no such refund. */
    protected Reaction nothing(Way way) {
        throw new AssertionError("the contract promises a look-up by " + way + ": override nothing");
    }

    /** What {@link #signed} signs with; null if the provider sends no webhooks. */
    protected @Nullable String webhookSecret() {
        return null;
    }

    /** The body of a webhook about our refund. */
    protected String event(RefundCase reported) {
        throw new AssertionError("there is a webhook secret: override event");
    }

    /** That body with a change that its signature must reveal. */
    protected String tampered(String body) {
        return body + " ";
    }

    /** An age at which a signature is too old, where the provider signs the time. */
    protected Duration signatureLife() {
        return Duration.ofMinutes(10);
    }

    /** The headers, by name in lower case, with which the provider sends that body at that moment. */
    protected Map<String, List<String>> signed(String body, Instant at) {
        throw new AssertionError("there is a webhook secret: override signed");
    }
}
