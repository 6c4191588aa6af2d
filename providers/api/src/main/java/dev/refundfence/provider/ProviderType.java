package dev.refundfence.provider;

import java.net.URI;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A kind of provider, such as Stripe. The application finds implementations with {@link java.util.ServiceLoader}, so one needs a public
 * constructor without parameters and a line in {@code META-INF/services}. See {@code docs/how-to/add-a-provider.md}. Thread-safe.
 */
public interface ProviderType {

    /** The value of {@code refunds.providers.<name>.type} that selects this type, in lower case. */
    String name();

    /** What the provider's documentation guarantees, before the settings override any of it. */
    ProviderContract contract();

    /** The default of the setting {@code base-url}; null if it must be set. */
    default @Nullable URI defaultBaseUrl() {
        return null;
    }

    /**
     * Returns the keys of this provider's own settings, such as {@code api-key}, which it reads with {@link ProviderSettings#get}. Refund
     * Fence refuses to start if a provider has a setting that is neither in this set nor a standard one.
     */
    Set<String> settingKeys();

    /**
     * Validates this provider's own settings, and returns the errors. Each error starts with the setting's key and states the fix, such as
     * {@code "api-key must be a secret key"}. Errors must not contain setting values, which could be secrets.
     */
    List<String> validate(ProviderSettings settings);

    /**
     * Whether this provider's refund requests can carry an order number and a reason ({@link RefundLabels}). If not, the application
     * rejects the settings that ask for them.
     */
    default boolean supportsLabels() {
        return false;
    }

    /**
     * Whether this response means that the account has exceeded the provider's rate limit. Refund Fence then lowers its request rate for a
     * while; no refund's outcome is affected. Return false for a limit that applies to a single payment. Must not throw.
     */
    default boolean isRateLimited(HttpResult.Replied response) {
        return response.status() == 429;
    }

    /** Creates the adapter from valid settings. Must not make network calls. */
    ProviderGateway open(ProviderSettings settings);

    /**
     * Creates the reader for the provider's webhooks. Called only if {@link ProviderSettings#webhookSecrets} is not empty.
     *
     * @throws IllegalArgumentException if the secrets are invalid. The message says what they must look like, and does not quote them
     */
    default WebhookReader webhookReader(ProviderSettings settings) {
        throw new IllegalArgumentException("must not be set, because this provider sends no webhooks");
    }

    /** Whether these settings are certainly for a test account. If not, {@code ./refunds provider check} refuses to run. */
    default boolean isTest(ProviderSettings settings) {
        return false;
    }

    /** The URL of a payment in the provider's dashboard, with {@code {payment}} for the payment's id; null if there is no such page. */
    default @Nullable String dashboardUrl(ProviderSettings settings) {
        return null;
    }

    /** As {@link #dashboardUrl(ProviderSettings)}, for a payment on this seller's account. {@code seller} is safe in a URL. */
    default @Nullable String dashboardUrl(ProviderSettings settings, String seller) {
        return null;
    }
}
