package dev.refundfence.app.settings;

import dev.refundfence.http.webhook.Webhook;
import dev.refundfence.signature.WebhookSecret;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.validator.constraints.Range;
import org.hibernate.validator.constraints.time.DurationMax;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings under {@code refunds.*}. A caller is a service that requests refunds, and the desk is the web application in which operators
 * decide refunds that need a person. Immutable.
 *
 * @param lease How long a worker that has claimed a refund has it to itself before another worker may take it over. It is longer for a
 *     provider whose timeouts need that: the time for its longest lookup, or for reading the payment and sending the refund, plus 5s.
 * @param sweepEvery The pause after each pass of housekeeping. A pass releases refunds that waited because of a low
 *     balance at the provider, matches providers' reports that came before their refund was known, and erases personal text whose retention
 *     has ended.
 * @param admissionTimeout How long a refund that the dispatcher has released from its queue waits for a worker to claim it. Then it is
 *     released again, and a stuck workflow run is replaced. Keep it above Temporal's workflow task timeout of 10s. Terminated
 *     runs are looked for at this interval too.
 * @param retention How long text that may be personal is kept: reasons, metadata, providers' responses, operators' notes
 *     and the lines of uploaded files (see docs/how-to/retention.md). Give all instances the same value.
 * @param duplicateThresholdPercent A refund needs review while the external money that its requester has not seen is at least this
 *     percentage of the refund (see docs/explanation/duplicates.md). With 0, any unseen money is enough. Give all instances the same value.
 * @param db the database
 * @param callers the callers that may request refunds, over HTTP or through Temporal, by name
 * @param signatureWindow How far a signature's time may differ from ours, in either direction.
 * @param maxWait The longest that a refund request with {@code Prefer: wait} waits for its provider's first answer, in whole seconds.
 *     Keep it well below the timeout of your proxy. With 0s no request waits.
 * @param workflowAuthentication Required. With {@code namespace}, whoever may start workflows in the Temporal namespace may request refunds
 *     as any caller. With {@code signature}, each request must be signed with its caller's secret. With either, any user of the namespace
 *     can cancel a refund (see docs/explanation/security.md).
 * @param allowPlainHttpBearerKeys Whether bearer keys are accepted from other machines without TLS. Set it only if nobody else can read
 *     the traffic, as with a container whose port is published on 127.0.0.1.
 * @param providers the providers by name
 * @param desk the pages under {@code /desk}
 * @param operators the accounts that have a password
 * @param sso single sign-on for operators
 * @param review the rules for reviews
 * @param approval which of callers' refunds an operator must approve before they are sent
 * @param alone how much operators may refund and decide without a second person
 */
@ConfigurationProperties("refunds")
public record RefundsProperties(
        @DefaultValue("30s") @DurationMin(nanos = 1, message = POSITIVE_RULE)
        Duration lease,

        @DefaultValue("5s") @DurationMin(nanos = 1, message = POSITIVE_RULE)
        Duration sweepEvery,

        @DefaultValue("15s") @DurationMin(nanos = 1, message = POSITIVE_RULE)
        Duration admissionTimeout,

        @DefaultValue("540d")
        @DurationMin(days = 1, message = RETENTION_RULE)
        @DurationMax(days = 36_500, message = RETENTION_RULE)
        Duration retention,

        @DefaultValue("50") @Range(min = 0, max = 100, message = "must be 0 to 100, for example 50")
        int duplicateThresholdPercent,

        @DefaultValue @Valid Db db,
        @DefaultValue Map<String, @Valid CallerSettings> callers,

        @DefaultValue("300s") @DurationMin(nanos = 1, message = POSITIVE_RULE)
        Duration signatureWindow,

        @DefaultValue("20s")
        @DurationMin(message = "must be 0s to 10m")
        @DurationMax(minutes = 10, message = "must be 0s to 10m")
        Duration maxWait,

        @NotNull(
                message =
                        "is required: set namespace to trust every user of the Temporal namespace, or signature to require signed requests")
        WorkflowAuthentication workflowAuthentication,

        @DefaultValue("false") boolean allowPlainHttpBearerKeys,

        @DefaultValue @NotEmpty(message = "is empty: set up at least one, as its page in docs/providers says")
        Map<String, ProviderProperties> providers,

        @DefaultValue @Valid Desk desk,
        @DefaultValue List<@Valid Operator> operators,
        @DefaultValue @Valid SsoProperties sso,
        @DefaultValue Review review,
        @DefaultValue Approval approval,
        @DefaultValue Alone alone) {

    private static final String POSITIVE_RULE = "must be longer than zero, for example 30s";
    private static final String RETENTION_RULE = "must be 1d to 36500d";

    public RefundsProperties {
        providers = new LinkedHashMap<>(providers);
        providers.replaceAll((name, provider) -> provider.withDefaultType(name));
    }

    /**
     * The database connection.
     *
     * @param url Required. The JDBC address, {@code jdbc:mysql://host:3306/schema}, for MariaDB too. It names one host,
     *     which always leads to the primary.
     * @param user Required. The application's database user, who cannot rewrite the append-only tables.
     * @param password That user's password.
     * @param migrationUser Required for the command {@code migrate}. The user who may create tables and grant rights.
     * @param migrationPassword That user's password. Only {@code migrate} may have it: {@code serve} refuses to start with it.
     * @param migrationPasswordFile A file that holds that password, in place of the setting above.
     * @param userHosts The hosts of the accounts to which {@code migrate} grants the application's rights, such as {@code
     *     10.0.1.%,10.0.2.%}. The default is the host of the account that {@code user} logs in as from that machine, or {@code %} if it cannot
     *     log in.
     * @param requestTimeout how long an HTTP request waits for the database before it gets a 503, and behind its sender's other requests
     *     before it gets a 429
     * @param checkEvery How often each instance checks that the database has lost no data, and that its Temporal namespace still
     *     belongs to this database.
     */
    public record Db(
            @Nullable String url,

            @NotBlank(message = "(REFUNDS_DB_USER) is not set: give the application's database user") @Nullable
            String user,

            @DefaultValue("") String password,
            @DefaultValue("") String migrationUser,

            @DefaultValue("")
            @Size(
                    max = 0,
                    message = "(REFUNDS_DB_MIGRATION_PASSWORD) must not be in the process that serves:"
                            + " run the command migrate with it, then serve without it")
            String migrationPassword,

            @DefaultValue("") String migrationPasswordFile,
            @DefaultValue List<String> userHosts,

            @DefaultValue("6s")
            @DurationMin(seconds = 2, message = "must be 2s to 20s")
            @DurationMax(seconds = 20, message = "must be 2s to 20s")
            Duration requestTimeout,

            @DefaultValue("5s") @DurationMin(seconds = 1, message = "must be 1s or more")
            Duration checkEvery) {

        public static final String URL_RULE =
                "refunds.db.url (REFUNDS_DB_URL) must be set, like jdbc:mysql://host:3306/schema (for MariaDB too), with one host"
                        + " that always leads to the primary, such as a router: the driver's own failover does not find it";

        public static boolean isValidUrl(@Nullable String url) {
            return url != null && url.matches("jdbc:mysql://[^/]*/[^?]+(\\?.*)?") && !hasSeveralHosts(url);
        }

        // Commas separate hosts, except in parentheses, where they separate the settings of one host.
        private static boolean hasSeveralHosts(String url) {
            return url.split("/", -1)[2]
                            .replaceAll("\\([^)]*\\)", "")
                            .replaceFirst(".*@", "")
                            .contains(",")
                    || url.contains("dnsSrv=true");
        }

        /** The URL for messages and logs, without the user and parameters, which may contain a password. */
        public String redactedUrl() {
            return redactedUrl(url);
        }

        public static String redactedUrl(@Nullable String url) {
            return String.valueOf(url)
                    .replaceFirst("\\?.*", "")
                    .replaceFirst("//[^/]*@", "//")
                    .replaceAll("(?i)(password\\d?=)[^,)]*", "$1***");
        }

        @Override
        public String toString() {
            return "Db[url=" + redactedUrl() + ", user=" + user + "]";
        }
    }

    /**
     * One service that may request refunds.
     *
     * @param secrets Required. The secret that the caller signs with (see docs/reference/signed-requests.md), or two
     *     during a rotation. Each has at least 32 bytes: {@code openssl rand -hex 32}.
     * @param requestsPerSecond How many requests the caller may send to each instance. Bursts may be twice as large.
     * @param limits How many minor units the caller may refund in a day (UTC). Without an entry for any currency, there is no limit. Once
     *     one is set, currencies without one are rejected.
     * @param bearerKeyHashes The SHA-256 of each bearer key that the caller may send in place of a signature, in
     *     lower-case hex.
     * @param events where webhooks about the caller's refunds are sent
     */
    public record CallerSettings(
            @DefaultValue List<String> secrets,

            @DefaultValue("200") @Positive(message = "must be more than zero, for example 200")
            int requestsPerSecond,

            @DefaultValue Map<String, Long> limits,

            @DefaultValue
            List<
                            @Pattern(
                                    regexp = "[0-9a-f]{64}",
                                    message = "must be the SHA-256 of the key, as 64 digits of lower-case hex")
                            String>
                    bearerKeyHashes,

            @DefaultValue EventReceiver events) {

        /** Converts currencies to upper case, because Spring lower-cases keys from environment variables. */
        public CallerSettings {
            limits = withUpperCaseCurrencies(limits);
        }

        @Override
        public String toString() {
            return "CallerSettings[" + secrets.size() + " secrets, requestsPerSecond=" + requestsPerSecond + "]";
        }
    }

    /**
     * The operators' web pages.
     *
     * @param sessionKey Required with operators or single sign-on. A random secret of at least 32 characters, the same on
     *     all instances, which encrypts the sessions. Changing it logs everybody out.
     * @param idleTimeout How long a session at the desk lasts without use.
     * @param url The address at which operators open the desk, such as {@code https://refunds.example/desk}. Temporal's UI shows it beside each refund.
     * @param chatWebhook A secret. The address of a chat's incoming webhook, which is told when something enters the inbox (see
     *     docs/how-to/desk.md). It needs {@code refunds.desk.url} with its host. Give all instances the same value.
     * @param temporalUi The address of Temporal's UI. With it, the page of each refund that is no longer queued links to its workflow.
     * @param dashboards The address of a payment in the provider's dashboard, with {@code {payment}} for the provider's
     *     id of it. The default is that of the provider's type, if it has one.
     * @param searchMetadata The fields of refunds' metadata whose values operators can search for, such as {@code email,ticket}. Spell
     *     them as the callers do. A field that you add also finds the refunds that are stored already.
     */
    public record Desk(
            @DefaultValue("") String sessionKey,

            @DefaultValue("60m") @DurationMin(minutes = 5, message = "must be at least 5m")
            Duration idleTimeout,

            @DefaultValue("/desk")
            @Pattern(regexp = "(https?://\\S+)?/desk", message = "must be like https://host/desk")
            String url,

            @DefaultValue("") String chatWebhook,

            @DefaultValue("") @Pattern(regexp = "|https?://\\S+", message = "must be like https://host")
            String temporalUi,

            @DefaultValue
            Map<String, @Pattern(regexp = "https?://\\S+", message = "must be like https://host/{payment}") String>
                    dashboards,

            @DefaultValue List<String> searchMetadata) {

        @Override
        public String toString() {
            return "Desk[idleTimeout=" + idleTimeout + "]";
        }
    }

    /**
     * One operator account.
     *
     * @param name Required. What is typed at the login: 1 to 57 characters of {@code A-Z a-z 0-9 . _ @ + ' -}. Case
     *     does not matter.
     * @param password Required. Either {@code {bcrypt}} and a hash of strength 10 or more ({@code htpasswd -nbB -C
     *     12}), or {@code {noop}} and a random secret of at least 32 characters.
     * @param roles Required. A {@code viewer} reads, a {@code reviewer} proposes decisions on refunds, and an {@code approver} approves the
     *     proposals of others (see docs/how-to/reviews.md).
     * @param person The person who owns the account; by default the account's name. Actions are recorded under this value, and one account
     *     cannot approve what another account of the same person has proposed. With single sign-on, each reviewer and approver needs it.
     * @param callers The only callers whose refunds, payments and batches this account may see and change. By default,
     *     all.
     */
    public record Operator(
            @DefaultValue("") @Pattern(regexp = NAME_PATTERN, message = NAME_RULE)
            String name,

            @DefaultValue("") @Pattern(regexp = PASSWORD_PATTERN, message = PASSWORD_RULE)
            String password,

            @DefaultValue @NotEmpty(message = ROLES_RULE)
            List<@Pattern(regexp = "viewer|reviewer|approver", message = ROLES_RULE) String> roles,

            @DefaultValue("") @Pattern(regexp = "|" + NAME_PATTERN, message = NAME_RULE)
            String person,

            @DefaultValue List<String> callers) {

        /** At most 57 characters, so that a proposer's and an approver's name fit into one column together. */
        public static final String NAME_PATTERN = "[A-Za-z0-9._@+'-]{1,57}";

        public static final String NAME_RULE = "must be 1 to 57 characters of A-Z a-z 0-9 . _ @ + ' -";

        // The length of a hashed password cannot be checked. A plain secret must be too long to guess.
        private static final String PASSWORD_PATTERN =
                "\\{bcrypt}\\$2[aby]\\$(1[0-9]|2[0-9]|3[01])\\$[./A-Za-z0-9]{53}|\\{noop}\\S{32,}";
        private static final String PASSWORD_RULE =
                "must be {bcrypt} with a hash of strength 10 or more (htpasswd -nbB -C 12),"
                        + " or {noop} with a machine-made secret of at least 32 characters (openssl rand -hex 32)";
        private static final String ROLES_RULE = "must be among viewer, reviewer and approver, and at least one";

        /** The name that is recorded with everything that this account does. */
        public String personOrLoginName() {
            return person.isEmpty() ? name : person;
        }

        @Override
        public String toString() {
            return "Operator[name=" + name + ", roles=" + roles + "]";
        }
    }

    /**
     * The rules for operators' decisions on refunds in manual review.
     *
     * @param allowPlainHttp Whether passwords are accepted from other machines without TLS. Set it only on a network
     *     that is already encrypted.
     */
    public record Review(@DefaultValue("false") boolean allowPlainHttp) {}

    /**
     * Which of callers' refunds an operator must approve before they are sent.
     *
     * @param above How many minor units of one payment are refunded without an operator's approval. If no currency is
     *     set, no caller's refund needs an approval. Once one is set, every refund in an unlisted currency needs one.
     */
    public record Approval(@DefaultValue Map<String, Long> above) {

        /** Converts currencies to upper case, because Spring lower-cases keys from environment variables. */
        public Approval {
            above = withUpperCaseCurrencies(above);
        }
    }

    /**
     * How much operators may refund and decide without a second person. A currency needs both limits.
     *
     * @param perPayment How many minor units of one payment reviewers may refund or decide without a second person, in all (see
     *     docs/how-to/reviews.md). By default, and in a currency that is not listed, everything needs two people.
     * @param perDay How many minor units all reviewers together may refund or decide without a second person in one day (UTC). Required
     *     for each currency of {@code per-payment}.
     */
    public record Alone(
            @DefaultValue Map<String, Long> perPayment,
            @DefaultValue Map<String, Long> perDay) {

        /** Converts currencies to upper case, because Spring lower-cases keys from environment variables. */
        public Alone {
            perPayment = withUpperCaseCurrencies(perPayment);
            perDay = withUpperCaseCurrencies(perDay);
        }
    }

    private static Map<String, Long> withUpperCaseCurrencies(Map<String, Long> limits) {
        return limits.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        limit -> limit.getKey().toUpperCase(Locale.ROOT), Map.Entry::getValue, Math::min));
    }

    /**
     * The caller's webhook endpoint for events about its refunds. If both values are empty, no events are sent.
     *
     * @param url Where the caller's events are sent (see docs/how-to/events.md): an http or https address without user
     *     info or fragment. Without it, none are sent.
     * @param secret Required with an address. It signs the events: {@code whsec_} and the base64 of 24 to 64 random
     *     bytes.
     */
    public record EventReceiver(
            @DefaultValue("") String url, @DefaultValue("") String secret) {

        /** Whether a URL or a secret is given. A blank value, as from an empty environment variable, does not count. */
        boolean isSet() {
            return !url.isBlank() || !secret.isBlank();
        }

        public Optional<Webhook> toWebhook() {
            return isSet()
                    ? Optional.of(Webhook.of(Webhook.parseAddress(url), WebhookSecret.decode(secret)))
                    : Optional.empty();
        }

        /** Omits the secret, and also the URL, which may contain a secret too. */
        @Override
        public String toString() {
            return isSet() ? "EventReceiver[set]" : "EventReceiver[not set]";
        }
    }

    /** The providers that this process calls, by name. */
    public Map<String, ProviderProperties> enabledProviders() {
        Map<String, ProviderProperties> enabled = new LinkedHashMap<>(providers);
        enabled.values().removeIf(provider -> !provider.enabled());
        return enabled;
    }

    /** Returns every validation error, each with its key and the fix; empty if the settings are valid. */
    public List<String> validate() {
        return SettingsValidator.validate(this);
    }

    /** How a workflow's request proves its caller. */
    public enum WorkflowAuthentication {
        NAMESPACE,
        SIGNATURE
    }
}
