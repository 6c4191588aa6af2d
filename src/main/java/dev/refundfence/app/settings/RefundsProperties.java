package dev.refundfence.app.settings;

import dev.refundfence.http.webhook.Webhook;
import dev.refundfence.signature.WebhookSecret;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings under {@code refunds.*}. Immutable; {@link #faults} validates them.
 *
 * @param lease how long a claim holds a refund before another may take it over; longer where a provider's time-outs need that
 * @param sweepEvery how often the sweep looks for overdue refunds
 * @param sweepAfter how long a refund may be due before the sweep wakes its workflow
 * @param db the database
 * @param clients the callers that may request refunds, over HTTP or through Temporal, by scope
 * @param signatureWindow how far a signature's time may differ from ours, in either direction
 * @param allowUnsignedOrders whether orders through Temporal need no signature; only for a namespace that all its users
 *     can be trusted with
 * @param providers the providers by name
 * @param desk the pages under {@code /desk}
 * @param operators the accounts of the operator API; if empty, no login is possible
 * @param review the rules for reviews
 * @param approval which of callers' refunds an operator must approve before they are sent
 * @param events the receiver of refund events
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
        @DefaultValue Map<String, ProviderProperties> providers,
        @DefaultValue Desk desk,
        @DefaultValue List<Operator> operators,
        @DefaultValue Review review,
        @DefaultValue Approval approval,
        @DefaultValue Events events) {

    /** Gives each provider the defaults that follow from its name. */
    public RefundsProperties {
        providers = new LinkedHashMap<>(providers);
        providers.replaceAll((name, provider) -> provider.named(name));
    }

    /**
     * The database connection.
     *
     * @param url JDBC URL, including the schema; {@code REFUNDS_DB_URL}
     * @param user the application user, which cannot change append-only tables
     * @param password that user's password
     * @param migrationPassword must be empty: only {@code ./refunds migrate} may have it
     * @param requestTimeout how long an HTTP request waits for the database before it gets a 503, and behind its
     *     sender's other requests before it gets a 429
     */
    public record Db(
            @Nullable String url,
            @Nullable String user,
            @DefaultValue("") String password,
            @DefaultValue("") String migrationPassword,
            @DefaultValue("2s") Duration requestTimeout) {

        public static final String URL_RULE =
                "refunds.db.url (REFUNDS_DB_URL) must be set, like jdbc:mysql://host:3306/schema (for MariaDB too)";

        public static boolean isUrl(@Nullable String url) {
            return url != null && url.matches("jdbc:mysql[a-z+:]*://[^/]*/[^?]+(\\?.*)?");
        }

        /** The URL for messages and logs, without the user and parameters, which may contain a password. */
        public String where() {
            return where(url);
        }

        public static String where(@Nullable String url) {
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
     * @param secrets its signing secrets, at least 32 bytes each; two during a rotation
     * @param requestsPerSecond its request limit on each instance; bursts may be twice as large
     * @param limits the minor units that it may refund per day (UTC), by currency; if empty there is no limit,
     *     otherwise unlisted currencies are refused
     */
    public record Client(
            @DefaultValue List<String> secrets,
            @DefaultValue("200") int requestsPerSecond,
            @DefaultValue Map<String, Long> limits) {

        /** Converts currencies to upper case, because Spring lower-cases keys from environment variables. */
        public Client {
            limits = byCurrency(limits);
        }

        /** Omits the secrets. */
        @Override
        public String toString() {
            return "Client[" + secrets.size() + " secrets, requestsPerSecond=" + requestsPerSecond + "]";
        }
    }

    /**
     * The desk's pages.
     *
     * @param idleTimeout how long a session lasts without use
     * @param temporalUi the address of Temporal's UI, for links to workflows; empty for no links
     * @param dashboards the address of a payment in a provider's dashboard, by provider; {@code {payment}} stands for
     *     the provider's id of the payment
     */
    public record Desk(
            @DefaultValue("60m") Duration idleTimeout,
            @DefaultValue("") String temporalUi,
            @DefaultValue Map<String, String> dashboards) {}

    /**
     * One operator account.
     *
     * @param name recorded with every action of this operator
     * @param password {@code {bcrypt}} and the hash, or {@code {noop}} and a generated secret of at least 32 characters
     * @param roles {@code viewer} reads, {@code reviewer} proposes, {@code approver} approves the proposals of others
     */
    public record Operator(
            @DefaultValue("") String name,
            @DefaultValue("") String password,
            @DefaultValue List<String> roles) {

        /** Omits the password. */
        @Override
        public String toString() {
            return "Operator[name=" + name + ", roles=" + roles + "]";
        }
    }

    /**
     * The rules for reviews.
     *
     * @param fourEyesAbove the amount in minor units above which a second operator must approve, by currency; an
     *     unlisted currency always needs approval
     * @param allowPlainHttp whether to accept passwords from other machines without TLS; only for an encrypted network
     */
    public record Review(
            @DefaultValue Map<String, Long> fourEyesAbove,
            @DefaultValue("false") boolean allowPlainHttp) {}

    /**
     * Which of callers' refunds an operator must approve before they are sent.
     *
     * @param above the minor units of one payment that may be refunded without an approval, by currency; once any is set, an unlisted currency has none
     */
    public record Approval(@DefaultValue Map<String, Long> above) {

        /** Converts currencies to upper case, as {@link Client} does. */
        public Approval {
            above = byCurrency(above);
        }
    }

    private static Map<String, Long> byCurrency(Map<String, Long> limits) {
        return limits.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        limit -> limit.getKey().toUpperCase(Locale.ROOT), Map.Entry::getValue, Math::min));
    }

    /**
     * Outgoing refund events.
     *
     * @param webhook where they are delivered
     */
    public record Events(@DefaultValue Hook webhook) {}

    /**
     * The receiver of events. If both values are empty, no events are sent.
     *
     * @param url the receiver's address, http or https
     * @param secret signs the events; {@code whsec_} followed by base64
     */
    public record Hook(
            @DefaultValue("") String url, @DefaultValue("") String secret) {

        /** An empty environment variable counts as not set. */
        boolean isSet() {
            return !url.isBlank() || !secret.isBlank();
        }

        /** The receiver; empty if there is none. */
        public Optional<Webhook> receiver() {
            return isSet() ? Optional.of(Webhook.of(Webhook.address(url), WebhookSecret.of(secret))) : Optional.empty();
        }

        /** Omits the secret and the URL, which may contain one. */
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
