package dev.refundfence.provider.common;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.SingleAttemptHttpClient;
import java.util.Objects;

/** A gateway that takes its contract, account and HTTP client from the provider's settings. */
public abstract class HttpGateway implements ProviderGateway {

    protected final ProviderSettings settings;
    protected final SingleAttemptHttpClient http;

    protected HttpGateway(ProviderSettings settings) {
        this(settings, SingleAttemptHttpClient.MAX_BODY_BYTES);
    }

    protected HttpGateway(ProviderSettings settings, int maxBodyBytes) {
        this.settings = settings;
        this.http = settings.newHttpClient(maxBodyBytes);
    }

    @Override
    public final ProviderContract contract() {
        return settings.contract();
    }

    @Override
    public final String account() {
        return settings.account();
    }

    protected static String storedRequest(SendRequest send) {
        return Objects.requireNonNull(send.sentRequest(), "sent_request must be stored before a send");
    }
}
