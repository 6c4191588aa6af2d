package dev.refundfence.app.settings;

import static dev.refundfence.app.settings.SettingsRules.require;

import dev.refundfence.core.Scope;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.WebhookReader;
import dev.refundfence.provider.ledger.LedgerGateway;
import dev.refundfence.provider.ledger.LedgerSettings;
import dev.refundfence.provider.ledger.LedgerWebhooks;
import dev.refundfence.provider.stripe.StripeContract;
import dev.refundfence.provider.stripe.StripeGateway;
import dev.refundfence.provider.stripe.StripeSettings;
import dev.refundfence.provider.stripe.StripeWebhooks;
import dev.refundfence.signature.Signer;
import dev.refundfence.signature.SigningSecret;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The provider types that {@code refunds.providers.<name>.type} can select. To add a provider, add a constant here. */
public enum Adapter {
    LEDGER {
        @Override
        ProviderContract contract() {
            return LedgerGateway.CONTRACT;
        }

        @Override
        void check(List<String> faults, String key, RefundsProperties.Provider provider) {
            require(faults, provider.baseUrl() != null, key + ".base-url is not set: give the provider's API address");
            require(
                    faults,
                    provider.secret() != null
                            && provider.secret().getBytes(StandardCharsets.UTF_8).length >= SigningSecret.MIN_BYTES,
                    key + ".secret must be the secret shared with the provider, of at least " + SigningSecret.MIN_BYTES
                            + " bytes; make one with: openssl rand -hex 32");
            require(faults, Scope.isValid(provider.client()), key + ".client must be 1 to 64 characters of a-z 0-9 -");
        }

        @Override
        public ProviderGateway gateway(RefundsProperties.Provider provider) {
            LedgerSettings settings = new LedgerSettings(
                    required(provider.baseUrl()),
                    provider.account(),
                    new Signer(provider.client(), SigningSecret.of(required(provider.secret()))),
                    provider.connectTimeoutOr(contract()),
                    provider.readTimeoutOr(contract()));
            return new LedgerGateway(settings, provider.contract()::on);
        }

        @Override
        public WebhookReader webhooks(RefundsProperties.Provider provider) {
            return new LedgerWebhooks(provider.webhookSecrets());
        }
    },

    STRIPE {
        @Override
        ProviderContract contract() {
            return StripeContract.USUAL;
        }

        @Override
        void check(List<String> faults, String key, RefundsProperties.Provider provider) {
            String apiKey = Objects.requireNonNullElse(provider.apiKey(), "");
            boolean isKey = StripeSettings.isKey(apiKey);
            require(
                    faults,
                    isKey,
                    key + ".api-key must be a secret (sk_…) or restricted (rk_…) key from Stripe's dashboard");
            require(
                    faults,
                    isKey
                            ? StripeSettings.isOfMode(provider.account(), apiKey)
                            : !provider.account().equals(RefundsProperties.Provider.NO_ACCOUNT),
                    key + ".account must name the merchant account and end with the key's mode, for example"
                            + " acct_1A2b3C/live or acct_1A2b3C/test");
        }

        @Override
        public ProviderGateway gateway(RefundsProperties.Provider provider) {
            StripeSettings settings = new StripeSettings(
                    Objects.requireNonNullElse(provider.baseUrl(), StripeSettings.USUAL_ADDRESS),
                    provider.account(),
                    required(provider.apiKey()),
                    provider.connectTimeoutOr(contract()),
                    provider.readTimeoutOr(contract()));
            return new StripeGateway(settings, provider.contract()::on);
        }

        @Override
        public WebhookReader webhooks(RefundsProperties.Provider provider) {
            return new StripeWebhooks(provider.account(), provider.webhookSecrets());
        }
    };

    /** The default contract, before any overrides from the configuration. */
    abstract ProviderContract contract();

    /** Adds the errors in the settings specific to this type. {@code key} is the prefix of the provider's settings. */
    abstract void check(List<String> faults, String key, RefundsProperties.Provider provider);

    /** Creates the gateway from validated settings. */
    public abstract ProviderGateway gateway(RefundsProperties.Provider provider);

    /**
     * Creates the webhook reader. Throws {@link IllegalArgumentException} for an invalid secret, without quoting it.
     */
    public abstract WebhookReader webhooks(RefundsProperties.Provider provider);

    /** Returns the adapter for the type; empty if the type is unknown. */
    public static Optional<Adapter> of(String type) {
        return Stream.of(values())
                .filter(adapter -> adapter.word().equals(type))
                .findFirst();
    }

    /** Lists all types, for error messages. */
    static String types() {
        return Stream.of(values()).map(Adapter::word).collect(Collectors.joining(" or "));
    }

    private String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    private static <T> T required(@Nullable T setting) {
        return Objects.requireNonNull(setting, "checked by RefundsProperties.faults");
    }
}
