package dev.refundfence.provider.testkit;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.testkit.RawServer.Reaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One provider's responses and webhooks for the situations that {@link ProviderSuite} tests. Every message about a refund must also carry
 * {@link #PERSONAL_DATA} in a field that the provider really has. Override the lookup and webhook methods only if the provider has these
 * features.
 */
public abstract class ProviderFixture {

    /** Stands for personal data, such as a customer's name, address or balance. */
    protected static final String PERSONAL_DATA = "Ms Private";

    /** What a response or webhook reports about the refund under test. */
    public enum RefundCase {
        /** Paid, exactly as requested. */
        DONE,
        /** Accepted, but not yet paid. */
        PENDING,
        /** Accepted, and ended without moving money. */
        ENDED,
        /** With a status that the adapter does not know. */
        IN_A_NEW_STATE,
        /** Paid, with an amount that has a fraction of a minor unit. */
        HALF_A_CENT_MORE,
        /** Paid, with another amount than was requested. */
        OTHER_AMOUNT,
        /** Paid, in another currency than was requested. */
        OTHER_CURRENCY,
        /** Paid, but for another payment. */
        OTHER_PAYMENT
    }

    /** The provider whose adapter is tested. */
    protected abstract ProviderType type();

    /** The adapter's credentials by setting name. The suite checks that no value appears in a rendered request or a stored response. */
    protected abstract Map<String, String> credentials();

    /** The value of the provider's setting {@code account}. */
    protected String account() {
        return ProviderSettings.NO_ACCOUNT;
    }

    /** The provider's id of the payment that {@link #sendRequest} refunds. */
    protected abstract String paymentId();

    /** The amount of {@link #sendRequest}: 15.00 EUR unless overridden. */
    protected Money amount() {
        return new Money(1500, "EUR");
    }

    /** The refund that all of the fixture's messages are about. */
    protected final SendRequest sendRequest() {
        var key = new RefundKey(new Caller("shop"), new OperationKey("refund-1"));
        return new SendRequest(
                key, type().name(), type().contract().key().keyOf(key), paymentId(), amount(), null, null, null);
    }

    /** The query that fetches the payment from the provider before {@link #sendRequest} is sent. The refund is for the whole payment. */
    protected final PaymentQuery paymentQuery() {
        return new PaymentQuery(
                type().name(), account(), paymentId(), amount(), sendRequest().providerKey(), 0L);
    }

    /**
     * The provider's responses, in order, to the HTTP requests that fetch the test payment. They are used only if the adapter implements
     * {@link ProviderGateway#findPayment}, to test that method and {@link ProviderGateway#readPayment} against each other.
     */
    protected List<Reaction> payment() {
        throw new AssertionError("the adapter implements findPayment: override payment");
    }

    /** A response to the refund request that shows the refund as {@code reported}; null if this provider's responses cannot show that. */
    protected abstract @Nullable Reaction response(RefundCase reported);

    /** The provider's response when it rejects the refund request for good, because of the payment or the amount. */
    protected abstract Reaction rejectionResponse();

    /** False if the provider's final rejections look like temporary ones, so that {@link #rejectionResponse} must lead to a manual review. */
    protected boolean hasFinalRejections() {
        return true;
    }

    /** The body of the provider's response with this status (401, 403 or 429); null if that response cannot be told from a proxy's. */
    protected @Nullable String rejectionBody(int status) {
        return null;
    }

    /** Responses to the requests that come before the tested one, such as for an access token, by the start of their request line. */
    protected Map<String, Reaction> sideResponses() {
        return Map.of();
    }

    /** Runs before each tested send or lookup. Override it if these need something that the adapter caches when it fetches the payment. */
    protected void prepare(ProviderGateway gateway) {}

    /** The provider's response to a lookup by {@code way} that finds our refund in the state {@code reported}. */
    protected Reaction found(LookupWay way, RefundCase reported) {
        throw new AssertionError("the contract promises a lookup by " + way + ": override found");
    }

    /** The response to {@link ProviderGateway#find} that shows our refund as paid. */
    protected Reaction foundByIdAloneResponse() {
        return found(LookupWay.PROVIDER_ID, RefundCase.DONE);
    }

    /** The response to a lookup if the provider has no such refund. */
    protected Reaction notFound(LookupWay way) {
        throw new AssertionError("the contract promises a lookup by " + way + ": override notFound");
    }

    /** The secret with which {@link #signed} signs; null if the provider sends no webhooks. */
    protected @Nullable String webhookSecret() {
        return null;
    }

    /** The body of a webhook about our refund. */
    protected String event(RefundCase reported) {
        throw new AssertionError("the fixture has a webhook secret: override event");
    }

    /** A changed copy of a webhook's body, which the signature check must reject. */
    protected String tampered(String body) {
        return body + " ";
    }

    /** An age at which the adapter must reject a webhook's signature as too old. It matters only if the provider signs a timestamp. */
    protected Duration expiredSignatureAge() {
        return Duration.ofMinutes(10);
    }

    /** The signature headers, by lower-case name, of a webhook with this {@code body} that the provider sends at the time {@code at}. */
    protected Map<String, List<String>> signed(String body, Instant at) {
        throw new AssertionError("the fixture has a webhook secret: override signed");
    }
}
