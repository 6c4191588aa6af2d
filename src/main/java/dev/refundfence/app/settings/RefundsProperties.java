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
 * resolve refunds that need review. Immutable.
 *
 * @param lease How long a worker's claim on a refund lasts before another worker can take over. Extended automatically for providers with
 *     long timeouts.
 * @param sweepEvery the delay between housekeeping runs, which do work such as erasing expired personal data
 * @param admissionTimeout How long to wait for a worker to pick up a queued refund whose turn has come, before starting or signaling its
 *     workflow again. Keep it above Temporal's 10s workflow task timeout.
 * @param retention How long to keep text that may contain personal data, such as reasons and metadata (see docs/how-to/retention.md). Must
 *     be the same on all instances.
 * @param duplicateThresholdPercent The threshold for possible duplicates, as a percentage of the refund. A refund needs review if the
 *     customer already got this share of it another way, such as a dashboard refund, and whoever requested the refund did not know (see
 *     docs/explanation/duplicates.md). With 0, even the smallest such amount triggers a review. Must be the same on all instances.
 * @param db the database
 * @param callers the callers that may request refunds, over HTTP or through Temporal, by name
 * @param signatureWindow the maximum difference between a signature's timestamp and our clock
 * @param maxWait The longest that a request with {@code Prefer: wait} waits for the provider's first response. Keep it well below your
 *     proxy's timeout.
 * @param workflowAuthentication Required. With {@code namespace}, anyone who can start workflows in the Temporal namespace can request
 *     refunds as any caller. With {@code signature}, each request must be signed with its caller's secret. In both modes, any user of the
 *     namespace can cancel a refund (see docs/explanation/security.md).
 * @param allowPlainHttpBearerKeys Whether to accept bearer keys from other machines without TLS. Enable it only if nobody else can read the
 *     traffic.
 * @param providers the providers by name
 * @param testAccountsOnly Whether to refuse to start with a live account. {@code ./refunds up} and Docker Compose set this.
 * @param acceptedRisks The codes of the risks that you take on purpose. A failed start prints each risk with its code (see docs/how-to/operate.md).
 * @param desk the pages under {@code /desk}
 * @param operators the accounts that have a password
 * @param sso single sign-on for operators
 * @param review the rules for reviews
 * @param approval which refunds from callers need an operator's approval before they are sent
 * @param alone how much operators can refund or resolve without a second approval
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

        @DefaultValue @NotEmpty(message = "is empty: configure at least one provider (see docs/providers)")
        Map<String, ProviderProperties> providers,

        @DefaultValue("false") boolean testAccountsOnly,
        @DefaultValue List<String> acceptedRisks,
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
     * @param url Required. The JDBC URL of the primary, such as {@code jdbc:mysql://host:3306/schema}, also for MariaDB. Only one host is
     *     allowed.
     * @param user Required. The application's database user.
     * @param password the password of the application's database user
     * @param migrationUser Required for {@code migrate}. The user that creates tables and grants privileges.
     * @param migrationPassword The migration user's password. {@code serve} does not start if this is set.
     * @param migrationPasswordFile a file that contains the migration user's password
     * @param userHosts The host part of each MySQL account that {@code migrate} grants the application's privileges to, such as
     *     {@code 10.0.1.%}. By default, {@code migrate} detects the hosts, or uses {@code %} if it cannot.
     * @param requestTimeout how long an HTTP request waits for the database before it fails with 503 or 429
     * @param checkEvery how often each instance checks that the database has not lost data, and that the Temporal namespace is not being
     *     used with a different database
     */
    public record Db(
            @Nullable String url,

            @NotBlank(message = "(REFUNDS_DB_USER) is not set: set it to the application's database user") @Nullable
            String user,

            @DefaultValue("") String password,
            @DefaultValue("") String migrationUser,

            @DefaultValue("")
            @Size(
                    max = 0,
                    message = "(REFUNDS_DB_MIGRATION_PASSWORD) must not be set for the serve command:"
                            + " set it only for the migrate command")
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
                "refunds.db.url (REFUNDS_DB_URL) must be set to a URL like jdbc:mysql://host:3306/schema (also for MariaDB)."
                        + " Use a single host that always points to the primary, such as a router;"
                        + " the driver's multi-host failover is not supported";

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
     * @param secrets Required. The caller's signing secret of at least 32 bytes, or two during a rotation (see
     *     docs/reference/signed-requests.md).
     * @param requestsPerSecond the caller's rate limit on each instance
     * @param limits The caller's daily refund limit (UTC), in minor units. Unlimited by default. If any currency has a limit, refunds in
     *     unlisted currencies are rejected.
     * @param bearerKeyHashes the SHA-256 hashes, in lowercase hex, of bearer keys that the caller can use instead of a signature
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
     * @param sessionKey Required if there are operators. A random secret of at least 32 characters that encrypts sessions. Must be the same
     *     on all instances.
     * @param idleTimeout how long an idle desk session lasts
     * @param url the desk's URL for links, such as {@code https://refunds.example/desk}
     * @param chatWebhook A secret chat webhook URL that is notified of new inbox items. Requires an absolute {@code refunds.desk.url}. Must
     *     be the same on all instances.
     * @param temporalUi the URL of the Temporal UI, for links from refunds to their workflows
     * @param dashboards the URL of a payment in the provider's dashboard, with {@code {payment}} as a placeholder for its ID
     * @param searchMetadata the refund metadata fields that operators can search, such as {@code email,ticket}
     */
    public record Desk(
            @DefaultValue("") String sessionKey,

            @DefaultValue("60m") @DurationMin(minutes = 5, message = "must be at least 5m")
            Duration idleTimeout,

            @DefaultValue("/desk")
            @Pattern(regexp = "(https?://\\S+)?/desk", message = "must be a URL like https://host/desk")
            String url,

            @DefaultValue("") String chatWebhook,

            @DefaultValue("") @Pattern(regexp = "|https?://\\S+", message = "must be a URL like https://host")
            String temporalUi,

            @DefaultValue
            Map<
                            String,
                            @Pattern(regexp = "https?://\\S+", message = "must be a URL like https://host/{payment}")
                            String>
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
     * @param name Required. The login name, which is case-insensitive.
     * @param password Required. {@code {bcrypt}} followed by a hash of cost 10 or more, or {@code {noop}} followed by a random secret of at
     *     least 32 characters.
     * @param roles Required. A {@code viewer} reads, a {@code reviewer} proposes decisions, and an {@code approver} approves other
     *     operators' proposals.
     * @param person The person who owns the account. Nobody can approve their own proposal, even from a second account. Defaults to the
     *     login name. With single sign-on, required for reviewers and approvers.
     * @param callers Restricts the account to these callers' data. Defaults to all callers.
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
                        + " or {noop} with a random secret of at least 32 characters (openssl rand -hex 32)";
        private static final String ROLES_RULE = "must be one or more of viewer, reviewer and approver";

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
     * @param allowPlainHttp Whether to accept passwords from other machines without TLS. Enable it only on an encrypted network.
     */
    public record Review(@DefaultValue("false") boolean allowPlainHttp) {}

    /**
     * Which refunds from callers need an operator's approval before they are sent.
     *
     * @param above How much callers can refund on one payment without an operator's approval, in minor units. Unlimited by default. If any
     *     currency is set, refunds in unlisted currencies always need approval.
     */
    public record Approval(@DefaultValue Map<String, Long> above) {

        /** Converts currencies to upper case, because Spring lower-cases keys from environment variables. */
        public Approval {
            above = withUpperCaseCurrencies(above);
        }
    }

    /**
     * How much operators can refund or resolve without a second approval. A currency needs both limits.
     *
     * @param perPayment The total per payment, in minor units, that operators can refund or make review decisions about without a second
     *     approval. By default, and in unlisted currencies, a second approval is always required.
     * @param perDay The total per day (UTC), in minor units, that all operators together can refund or make review decisions about without
     *     a second approval. Required for each currency in {@code per-payment}.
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
     * @param url the URL that receives the caller's events (see docs/how-to/events.md)
     * @param secret Required with {@code events.url}. The signing secret for events: {@code whsec_} followed by 24 to 64 random bytes in
     *     base64.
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

    /** Returns the problem, with the way to accept its risk; empty if {@link #acceptedRisks} has the code. */
    public Optional<String> errorUnlessAccepted(String riskCode, String problem) {
        return acceptedRisks.contains(riskCode)
                ? Optional.empty()
                : Optional.of(problem + " If this is intended, add " + riskCode
                        + " to refunds.accepted-risks (REFUNDS_ACCEPTED_RISKS).");
    }

    /** Returns every validation error, each with its key and the fix; empty if the settings are valid. */
    public List<String> validate() {
        return SettingsValidator.validate(this);
    }

    /** How the caller of a refund workflow is authenticated. */
    public enum WorkflowAuthentication {
        NAMESPACE,
        SIGNATURE
    }
}
