package dev.refundfence.app;

import dev.refundfence.http.webhook.Webhook;
import dev.refundfence.refund.ProviderContract;
import dev.refundfence.signature.WebhookSecret;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Everything under {@code refunds.*}. Immutable; {@link #faults} says all that is wrong at once.
 *
 * @param lease how long a claim holds a refund before another may take it over
 * @param sweepEvery how often the sweep looks for overdue refunds
 * @param sweepAfter how long a refund may be due before the sweep wakes its workflow
 * @param db the database
 * @param clients who may ask for refunds, over HTTP or through Temporal, by scope
 * @param signatureWindow how far a signature's time may be from ours, in both directions
 * @param allowUnsignedOrders whether orders through Temporal need no signature; only for a namespace that no stranger reaches
 * @param providers the providers by name
 * @param operators the people of the review desk; none: nobody gets in
 * @param review the rules of the review desk
 * @param events who is told of refunds
 */
@ConfigurationProperties("refunds")
public record RefundsProperties(
        @DefaultValue("30s") Duration lease,
        @DefaultValue("5s") Duration sweepEvery,
        @DefaultValue("30s") Duration sweepAfter,
        @DefaultValue Db db,
        @DefaultValue Map<String, Client> clients,
        @DefaultValue("300s") Duration signatureWindow,
        @DefaultValue("false") boolean allowUnsignedOrders,
        @DefaultValue Map<String, Provider> providers,
        @DefaultValue List<Operator> operators,
        @DefaultValue Review review,
        @DefaultValue Events events) {

    /** Gives each provider the defaults that follow from its name. */
    public RefundsProperties {
        providers = new LinkedHashMap<>(providers);
        providers.replaceAll((name, provider) -> provider.named(name));
    }

    /**
     * Where the tables are.
     *
     * @param url JDBC address whose schema holds the tables; {@code REFUNDS_DB_URL}
     * @param user the application's user, who cannot change what is append-only
     * @param password its password
     * @param migrationPassword must be empty: only {@code ./refunds migrate} may have it
     * @param requestTimeout how soon an HTTP request that waits for the database is answered 503
     */
    public record Db(
            @Nullable String url,
            @Nullable String user,
            @DefaultValue("") String password,
            @DefaultValue("") String migrationPassword,
            @DefaultValue("2s") Duration requestTimeout) {

        static final String URL_RULE =
                "refunds.db.url (REFUNDS_DB_URL) must be set, like jdbc:mysql://host:3306/schema (for MariaDB too)";

        static boolean isUrl(@Nullable String url) {
            return url != null && url.matches("jdbc:mysql[a-z+:]*://[^/]*/[^?]+(\\?.*)?");
        }

        /** The address for messages and logs: without user and settings, which may hold a password. */
        String where() {
            return where(url);
        }

        static String where(@Nullable String url) {
            return String.valueOf(url)
                    .replaceFirst("\\?.*", "")
                    .replaceFirst("//[^/]*@", "//")
                    .replaceAll("(?i)(password\\d?=)[^,)]*", "$1***");
        }

        @Override
        public String toString() {
            return "Db[url=" + where() + ", user=" + user + "]";
        }
    }

    /**
     * One caller of the intake.
     *
     * @param secrets what it signs its requests with, one, or two while it changes from one to the other; at least 32 bytes each
     * @param requestsPerSecond how often it may call each instance; twice as many at once
     * @param limits by currency, the minor units that it may refund in a day (UTC); none: no limit; any: no other currency
     */
    public record Client(
            @DefaultValue List<String> secrets,
            @DefaultValue("200") int requestsPerSecond,
            @DefaultValue Map<String, Long> limits) {

        /** Currencies in upper case: the name of an environment variable is lower case by the time it is a key. */
        public Client {
            limits = limits.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            limit -> limit.getKey().toUpperCase(Locale.ROOT), Map.Entry::getValue, Math::min));
        }

        /** Without the secrets: a record that is printed by accident must not leak them. */
        @Override
        public String toString() {
            return "Client[" + secrets.size() + " secrets, requestsPerSecond=" + requestsPerSecond + "]";
        }
    }

    /**
     * One provider.
     *
     * @param type which adapter: {@code ledger} or {@code stripe}; empty: the provider's name
     * @param enabled whether this process calls it
     * @param baseUrl where it answers; null: where its service is for everybody
     * @param account the merchant account, mode and region that the payments were taken with
     * @param client the name by which the provider knows us; for the ledger
     * @param secret what we sign our requests with; at least 32 bytes; for the ledger
     * @param apiKey what we show with our requests; for Stripe
     * @param paymentIdPrefix what the ids of new payments must begin with, where one payment has ids of several kinds; for Stripe {@code pi_}
     * @param webhookSecrets what its webhooks are signed with, one, or two while it changes; none: its webhooks are not taken
     * @param connectTimeout to connect; null: the contract's
     * @param readTimeout to hear the whole answer of one request; null: the contract's
     * @param callsPerSecond the budget of sends and look-ups together; null: the contract's
     * @param contract what an agreement changes in the provider's contract
     */
    public record Provider(
            @DefaultValue("") String type,
            @DefaultValue("true") boolean enabled,
            @Nullable URI baseUrl,
            @DefaultValue(NO_ACCOUNT) String account,
            @DefaultValue("refunds") String client,
            @Nullable String secret,
            @Nullable String apiKey,
            @DefaultValue("") String paymentIdPrefix,
            @DefaultValue List<String> webhookSecrets,
            @Nullable Duration connectTimeout,
            @Nullable Duration readTimeout,
            @Nullable Double callsPerSecond,
            @DefaultValue ContractSettings contract) {

        /** For a provider that has no accounts. */
        static final String NO_ACCOUNT = "default";

        private Provider named(String name) {
            String adapter = type.isEmpty() ? name : type;
            boolean isLocalLedger = baseUrl == null && name.equals("ledger") && adapter.equals("ledger");
            return new Provider(
                    adapter,
                    enabled,
                    isLocalLedger ? URI.create("http://127.0.0.1:8090") : baseUrl,
                    account,
                    client,
                    secret,
                    apiKey,
                    paymentIdPrefix,
                    webhookSecrets,
                    connectTimeout,
                    readTimeout,
                    callsPerSecond,
                    contract);
        }

        /** Refuses an id without the prefix with an {@link IllegalArgumentException}. */
        void requirePrefix(String providerPaymentId) {
            if (!providerPaymentId.startsWith(paymentIdPrefix)) {
                throw new IllegalArgumentException(
                        "provider_payment_id must begin with " + paymentIdPrefix + ", so that a payment has one id");
            }
        }

        /** What is set, else what the contract says. */
        Duration connectTimeoutOr(ProviderContract usual) {
            return Objects.requireNonNullElse(connectTimeout, usual.wire().connect());
        }

        /** What is set, else what the contract says. */
        Duration readTimeoutOr(ProviderContract usual) {
            return Objects.requireNonNullElse(readTimeout, usual.wire().read());
        }

        /** Without the secret: a record that is printed by accident must not leak it. */
        @Override
        public String toString() {
            return "Provider[type=" + type + ", account=" + account + ", client=" + client + "]";
        }
    }

    /**
     * One person of the review desk.
     *
     * @param name what is recorded with all that this person does
     * @param password {@code {bcrypt}} and the hash, or {@code {noop}} and a machine-made secret of at least 32 characters
     * @param roles {@code viewer} looks, {@code reviewer} proposes, {@code approver} approves what others propose
     */
    public record Operator(
            @DefaultValue("") String name,
            @DefaultValue("") String password,
            @DefaultValue List<String> roles) {

        /** Without the password. */
        @Override
        public String toString() {
            return "Operator[name=" + name + ", roles=" + roles + "]";
        }
    }

    /**
     * The rules of the review desk.
     *
     * @param fourEyesAbove by currency, in minor units: above it a second person approves; a currency without one: always
     * @param allowPlainHttp whether passwords are taken without TLS from other machines; for a network that encrypts by itself
     */
    public record Review(
            @DefaultValue Map<String, Long> fourEyesAbove,
            @DefaultValue("false") boolean allowPlainHttp) {}

    /**
     * Who is told of refunds.
     *
     * @param webhook where they are told
     */
    public record Events(@DefaultValue Hook webhook) {}

    /**
     * Where events are sent; neither is given: nowhere.
     *
     * @param url the receiver's address, http or https
     * @param secret what the events are signed with, {@code whsec_} and base64
     */
    public record Hook(
            @DefaultValue("") String url, @DefaultValue("") String secret) {

        /** A variable of the environment that is set and empty says no more than one that is not set. */
        boolean isSet() {
            return !url.isBlank() || !secret.isBlank();
        }

        /** The receiver; empty if there is none. */
        public Optional<Webhook> receiver() {
            return isSet() ? Optional.of(Webhook.of(Webhook.address(url), WebhookSecret.of(secret))) : Optional.empty();
        }

        /** Without the secret, and without the address, which may hold one. */
        @Override
        public String toString() {
            return isSet() ? "Hook[set]" : "Hook[not set]";
        }
    }

    /** Returns every validation error, each with its key and the fix; empty if the settings are valid. */
    public List<String> faults() {
        return SettingsRules.faults(this);
    }
}
