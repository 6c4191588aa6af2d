package dev.refundfence.provider;

import java.net.URI;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The settings under {@code refunds.providers.<name>}. Immutable.
 *
 * @param baseUrl the address of the provider's API, without a slash at its end
 * @param account the merchant account, mode and region, as stored with payments
 * @param contract what the provider guarantees, with the configured overrides and timeouts applied
 * @param webhookSecrets the webhook signing secrets: usually one, two during a rotation, and none if webhooks are not set up
 * @param values all settings as text, by key; read them with {@link #get}
 * @param onRequest runs on the calling thread before each request of a client from {@link #newHttpClient}, to count that request towards
 *     the rate limit
 * @param onResponse receives each complete response from such a client, on the calling thread, to detect rate limit errors
 */
public record ProviderSettings(
        URI baseUrl,
        String account,
        ProviderContract contract,
        List<String> webhookSecrets,
        Map<String, String> values,
        Runnable onRequest,
        Consumer<HttpResult.Replied> onResponse) {

    /** The value of {@code account} if that setting is missing. */
    public static final String NO_ACCOUNT = "default";

    /**
     * Copies the collections. Throws an {@link IllegalArgumentException} for an invalid address or account; its message begins with the
     * setting's key.
     */
    public ProviderSettings {
        if (baseUrl.getHost() == null || !baseUrl.toString().matches("https?://[^@?#]*")) {
            throw new IllegalArgumentException(
                    "base-url must look like https://host or http://host:port, without a user name, query or fragment");
        }
        if (account.isBlank()) {
            throw new IllegalArgumentException("account must not be blank");
        }
        baseUrl = URI.create(baseUrl.toString().replaceFirst("/+$", ""));
        webhookSecrets = List.copyOf(webhookSecrets);
        values = values.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        setting -> normalizeKey(setting.getKey()), Map.Entry::getValue, (first, later) -> first));
        if ("true".equals(values.get(normalizeKey(RefundLabels.SEND_METADATA)))) {
            contract = contract.with(contract.fields().sendingMetadata());
        }
    }

    /** Settings whose requests count towards no rate limit. */
    public ProviderSettings(
            URI baseUrl,
            String account,
            ProviderContract contract,
            List<String> webhookSecrets,
            Map<String, String> values) {
        this(baseUrl, account, contract, webhookSecrets, values, () -> {}, response -> {});
    }

    /** A copy that runs {@code onRequest}, which must not block, before each HTTP request, to count it towards the rate limit. */
    public ProviderSettings withOnRequest(Runnable onRequest) {
        return new ProviderSettings(baseUrl, account, contract, webhookSecrets, values, onRequest, onResponse);
    }

    /** A copy that passes each complete response to {@code onResponse}, which must neither block nor throw. */
    public ProviderSettings withOnResponse(Consumer<HttpResult.Replied> onResponse) {
        return new ProviderSettings(baseUrl, account, contract, webhookSecrets, values, onRequest, onResponse);
    }

    /** Returns the value of a setting such as {@code api-key}, which also matches {@code API_KEY}. Empty if the setting is not set. */
    public String get(String key) {
        return values.getOrDefault(normalizeKey(key), "");
    }

    /** Whether {@link #baseUrl} is on this machine, as a fake provider is. */
    public boolean isLocal() {
        return baseUrl.getHost().matches("localhost|127(\\.\\d{1,3}){3}|\\[::1]");
    }

    /** A request to the provider. {@code path} begins with a slash, and must be encoded already. */
    public HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(baseUrl + path));
    }

    /** A new client with the contract's timeouts, for responses of up to that many bytes. Its requests count towards the rate limit. */
    public SingleAttemptHttpClient newHttpClient(int maxBodyBytes) {
        return new SingleAttemptHttpClient(
                contract.httpLimits().connectTimeout(),
                contract.httpLimits().readTimeout(),
                maxBodyBytes,
                onRequest,
                onResponse);
    }

    // Ignores case and separators, because an environment variable has an underscore for both a hyphen and a dot.
    private static String normalizeKey(String key) {
        return key.replaceAll("[-._]", "").toLowerCase(Locale.ROOT);
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return "ProviderSettings[baseUrl=" + baseUrl + ", account=" + account + "]";
    }
}
