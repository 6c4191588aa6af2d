package dev.refundfence.provider.ledger;

import dev.refundfence.core.Caller;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.WebhookReader;
import dev.refundfence.provider.common.BuiltInProvider;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Our own wallet ledger as a provider. Its settings {@code caller} and {@code secret} are the name and key with which we sign requests.
 * The ledger shows a refund only to the caller that made it, so after a change of {@code caller} or of the ledger's address, earlier
 * refunds cannot be looked up.
 */
public final class LedgerProvider extends BuiltInProvider {

    public LedgerProvider() {
        super("ledger", LedgerContract.DEFAULT, URI.create("http://127.0.0.1:8090"), "caller", "secret");
    }

    @Override
    public List<String> validate(ProviderSettings settings) {
        List<String> errors = new ArrayList<>();
        if (settings.get("secret").getBytes(StandardCharsets.UTF_8).length < SigningSecret.MIN_BYTES) {
            errors.add("secret must be the secret shared with the provider, of at least " + SigningSecret.MIN_BYTES
                    + " bytes; generate one with: openssl rand -hex 32");
        }
        if (!Caller.isValid(caller(settings))) {
            errors.add("caller must be 1 to 64 characters of a-z 0-9 -");
        }
        return errors;
    }

    @Override
    public ProviderGateway open(ProviderSettings settings) {
        return new LedgerGateway(settings, new Signer(caller(settings), SigningSecret.of(settings.get("secret"))));
    }

    @Override
    public WebhookReader webhookReader(ProviderSettings settings) {
        return new LedgerWebhooks(settings.webhookSecrets());
    }

    private static String caller(ProviderSettings settings) {
        return settings.get("caller").isEmpty() ? "refunds" : settings.get("caller");
    }
}
