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
     * The keys that only this type knows and reads with {@link ProviderSettings#get}, such as {@code api-key}. The application rejects to
     * start with a key that neither this set nor the application itself knows.
     */
    Set<String> settingKeys();

    /**
     * Validates the settings that only this type knows, and returns the errors. Each begins with its key and says the
     * fix, such as {@code "api-key must be a secret key"}. None may contain a value, which could be a secret.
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
     * Whether this response, to any request, says that the account makes too many requests. The application then lowers its rate for a while.
     * A rejection that is about one payment does not count. The answer decides nothing about a refund. Must not throw.
     */
    default boolean isRateLimited(HttpResult.Replied response) {
        return response.status() == 429;
    }

    /** Makes the adapter from valid settings. It must not use the network yet. */
    ProviderGateway open(ProviderSettings settings);

    /**
     * Makes the reader of the provider's webhooks. Called only if {@link ProviderSettings#webhookSecrets} has any.
     *
     * @throws IllegalArgumentException if the secrets are invalid. The message says what they must look like, and does not quote them
     */
    default WebhookReader webhookReader(ProviderSettings settings) {
        throw new IllegalArgumentException("must not be set, because this provider sends no webhooks");
    }

    /** Whether these settings certainly move no real money. If not, {@code ./refunds provider check} refuses to run. */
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
