package dev.refundfence.ledger;

import dev.refundfence.http.settings.KnownSettings;
import dev.refundfence.http.settings.ServiceLinks;
import dev.refundfence.http.settings.StrictBinder;
import dev.refundfence.http.webhook.Webhook;
import dev.refundfence.signature.CallerSecrets;
import dev.refundfence.signature.SignatureVerifier;
import dev.refundfence.signature.SigningSecret;
import dev.refundfence.signature.WebhookSecret;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The ledger's settings: the applications that may call it, and how old their request signatures may be.
 *
 * @param callers the settings of each calling application, by its name
 * @param signatureWindow how far a request signature's timestamp may be before or after the ledger's clock
 * @param acceptedRisks Set this to {@code lost-commits} to start on a database that does not flush each commit to its disk.
 */
@ConfigurationProperties("ledger")
record LedgerProperties(
        @DefaultValue Map<String, CallerSettings> callers,
        @DefaultValue("300s") Duration signatureWindow,
        @DefaultValue List<String> acceptedRisks) {

    /**
     * The settings of one application that calls the ledger.
     *
     * @param secrets Required. The secret that the caller signs requests with, at least 32 bytes long. List two secrets during a rotation.
     * @param webhook where to notify the caller of its refunds' results; null if not configured
     */
    record CallerSettings(
            @DefaultValue List<String> secrets, @Nullable Hook webhook) {

        /** Omits the secrets, so that logging the record cannot leak them. */
        @Override
        public String toString() {
            return "CallerSettings[" + secrets.size() + " secrets, webhook=" + webhook + "]";
        }
    }

    /**
     * A caller's webhook.
     *
     * @param url The URL that receives the caller's webhooks. If it is not set, no webhooks are sent.
     * @param secret Required if the URL is set. The secret that signs the webhooks: {@code whsec_} followed by 24 to 64 random bytes in
     *     base64.
     */
    record Hook(
            @DefaultValue("") String url, @DefaultValue("") String secret) {

        /** Whether a URL or a secret is given. Blank text, as from an empty environment variable, counts as not given. */
        boolean isSet() {
            return !url.isBlank() || !secret.isBlank();
        }

        /** Omits the secret and the address, which may contain a token. */
        @Override
        public String toString() {
            return isSet() ? "Hook[set]" : "Hook[not set]";
        }
    }

    /** The validated settings. {@code webhooks} is keyed by the caller's name, and omits callers without a webhook. */
    record ValidatedSettings(SignatureVerifier verifier, Map<String, Webhook> webhooks) {}

    /** Throws a {@link LedgerStartException} that lists every unknown name, and every value of the wrong form, if there are any. */
    static void rejectUnknownOrMalformed(ConfigurableEnvironment environment) {
        ServiceLinks.hide(environment, "ledger");
        var binder = new StrictBinder(Binder.get(environment));
        binder.bind("ledger", LedgerProperties.class);
        Set<String> variables = Set.of("LEDGER_DB_URL", "LEDGER_DB_USER", "LEDGER_DB_PASSWORD");
        binder.rejectUnknown(new KnownSettings("ledger", LedgerProperties.class, Map.of(), Set.of(), variables));
        if (!binder.errors().isEmpty()) {
            throw LedgerStartException.invalidSettings(String.join("; ", binder.errors()));
        }
    }

    /** Throws a {@link LedgerStartException} that lists every validation error, if there are any. */
    ValidatedSettings validate() {
        List<String> errors = new ArrayList<>();
        Map<String, List<SigningSecret>> secrets = new TreeMap<>();
        if (callers.isEmpty()) {
            errors.add("ledger.callers is empty; configure at least one caller");
        }
        if (!signatureWindow.isPositive()) {
            errors.add("ledger.signature-window must be longer than zero, for example 300s");
        }
        callers.forEach((caller, callerSettings) ->
                secrets.put(caller, CallerSecrets.read("ledger.callers", caller, callerSettings.secrets(), errors)));
        Map<String, Webhook> webhooks = parseWebhooks(errors);
        if (!errors.isEmpty()) {
            throw LedgerStartException.invalidSettings(String.join("; ", errors));
        }
        return new ValidatedSettings(new SignatureVerifier(secrets, signatureWindow), webhooks);
    }

    private Map<String, Webhook> parseWebhooks(List<String> errors) {
        Map<String, Webhook> webhooks = new TreeMap<>();
        callers.forEach((caller, callerSettings) -> {
            if (callerSettings.webhook() != null && callerSettings.webhook().isSet()) {
                String key = "ledger.callers." + caller + ".webhook";
                URI address =
                        parseOrReport(key + ".url", callerSettings.webhook().url(), Webhook::parseAddress, errors);
                byte[] secret = parseOrReport(
                        key + ".secret", callerSettings.webhook().secret(), WebhookSecret::decode, errors);
                if (address != null && secret != null) {
                    webhooks.put(caller, Webhook.of(address, secret));
                }
            }
        });
        return webhooks;
    }

    /** Parses the text; if it is invalid, adds a validation error and returns null. */
    private static <T> @Nullable T parseOrReport(
            String key, String text, Function<String, T> parser, List<String> errors) {
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException invalid) {
            errors.add(key + " " + invalid.getMessage());
            return null;
        }
    }
}
