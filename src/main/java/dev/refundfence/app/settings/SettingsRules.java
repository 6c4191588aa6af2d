package dev.refundfence.app.settings;

import dev.refundfence.app.settings.RefundsProperties.Client;
import dev.refundfence.app.settings.RefundsProperties.Db;
import dev.refundfence.app.settings.RefundsProperties.Operator;
import dev.refundfence.core.Money;
import dev.refundfence.http.webhook.Webhook;
import dev.refundfence.signature.ClientSecrets;
import dev.refundfence.signature.WebhookSecret;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates {@link RefundsProperties}. Collects all errors, so that one start reports them together. */
final class SettingsRules {

    private static final Set<String> ROLES = Set.of("viewer", "reviewer", "approver");

    // Short enough for two names to fit into a transition's actor column.
    private static final Pattern OPERATOR_NAME = Pattern.compile("[A-Za-z0-9._@-]{1,50}");

    // The length of a hashed password cannot be checked. A plain secret must be too long to guess.
    private static final Pattern PASSWORD =
            Pattern.compile("\\{bcrypt}\\$2[aby]\\$(1[0-9]|2[0-9]|3[01])\\$[./A-Za-z0-9]{53}|\\{noop}\\S{32,}");

    private SettingsRules() {}

    static List<String> faults(RefundsProperties settings) {
        List<String> faults = new ArrayList<>();
        checkDb(faults, settings.db());
        require(faults, settings.lease().isPositive(), "refunds.lease must be longer than zero, for example 30s");
        require(
                faults,
                settings.sweepEvery().isPositive(),
                "refunds.sweep-every must be longer than zero, for example 5s");
        require(
                faults,
                settings.sweepAfter().isPositive(),
                "refunds.sweep-after must be longer than zero, for example 30s");
        require(
                faults,
                !settings.providers().isEmpty(),
                "refunds.providers is empty: set up at least one, as its page in the folder providers says");
        settings.providers().forEach((name, provider) -> {
            if (provider.enabled()) {
                provider.faults().forEach(fault -> faults.add("refunds.providers." + name + "." + fault));
            }
        });
        checkOperators(faults, settings.operators());
        checkDesk(faults, settings.desk());
        require(
                faults,
                settings.signatureWindow().isPositive(),
                "refunds.signature-window must be longer than zero, for example 300s");
        settings.clients().forEach((scope, client) -> checkClient(faults, scope, client));
        settings.review()
                .fourEyesAbove()
                .forEach((currency, minor) -> require(
                        faults,
                        currency.matches("[A-Za-z]{3}") && minor >= 0,
                        "refunds.review.four-eyes-above." + currency
                                + " must be an ISO 4217 code and an amount in minor units of zero or more"));
        checkApproval(faults, settings.approval());
        if (settings.events().webhook().isSet()) {
            read(
                    faults,
                    "refunds.events.webhook.url",
                    () -> Webhook.address(settings.events().webhook().url()));
            read(
                    faults,
                    "refunds.events.webhook.secret",
                    () -> WebhookSecret.of(settings.events().webhook().secret()));
        }
        return List.copyOf(faults);
    }

    private static void checkDb(List<String> faults, Db db) {
        require(faults, Db.isUrl(db.url()), Db.URL_RULE);
        require(
                faults,
                db.user() != null,
                "refunds.db.user (REFUNDS_DB_USER) is not set: give the application's database user");
        require(
                faults,
                db.migrationPassword().isEmpty(),
                "refunds.db.migration-password (REFUNDS_DB_MIGRATION_PASSWORD) must not be in the process that serves:"
                        + " run the command migrate with it, then serve without it");
        require(
                faults,
                db.requestTimeout().toSeconds() >= 2 && db.requestTimeout().toSeconds() <= 20,
                "refunds.db.request-timeout must be 2s to 20s");
    }

    private static void checkClient(List<String> faults, String scope, Client client) {
        ClientSecrets.read("refunds.clients", scope, client.secrets(), faults);
        require(
                faults,
                client.requestsPerSecond() > 0,
                "refunds.clients." + scope + ".requests-per-second must be more than zero, for example 200");
        client.limits()
                .forEach((currency, minor) -> require(
                        faults,
                        Money.isCurrency(currency) && minor >= 0 && minor <= Money.MAX_MINOR,
                        "refunds.clients." + scope + ".limits." + currency + " must be an ISO 4217 code and 0 to "
                                + Money.MAX_MINOR + " minor units"));
    }

    private static void checkDesk(List<String> faults, RefundsProperties.Desk desk) {
        require(faults, desk.idleTimeout().toMinutes() >= 5, "refunds.desk.idle-timeout must be at least 5m");
        require(
                faults,
                desk.temporalUi().matches("|https?://\\S+"),
                "refunds.desk.temporal-ui must be like https://host");
        desk.dashboards()
                .forEach((provider, address) -> require(
                        faults,
                        address.matches("https?://\\S+"),
                        "refunds.desk.dashboards." + provider + " must be like https://host/payments/{payment}"));
    }

    // A misspelt currency would leave the real one without a limit.
    private static void checkApproval(List<String> faults, RefundsProperties.Approval approval) {
        approval.above()
                .forEach((currency, minor) -> require(
                        faults,
                        Money.isCurrency(currency) && minor >= 0,
                        "refunds.approval.above." + currency
                                + " must be an ISO 4217 code and an amount in minor units of zero or more"));
    }

    private static void checkOperators(List<String> faults, List<Operator> operators) {
        Set<String> names = new HashSet<>();
        for (int i = 0; i < operators.size(); i++) {
            Operator operator = operators.get(i);
            String key = "refunds.operators[" + i + "]";
            if (!OPERATOR_NAME.matcher(operator.name()).matches()) {
                faults.add(key + ".name must be 1 to 50 characters of A-Z a-z 0-9 . _ @ -");
            } else if (!names.add(operator.name().toLowerCase(Locale.ROOT))) {
                faults.add(key + ".name is used twice; names are case-insensitive");
            }
            if (!PASSWORD.matcher(operator.password()).matches()) {
                faults.add(key + ".password must be {bcrypt} with a hash of strength 10 or more (htpasswd -nbB -C 12),"
                        + " or {noop} with a machine-made secret of at least 32 characters (openssl rand -hex 32)");
            }
            if (operator.roles().isEmpty() || !ROLES.containsAll(operator.roles())) {
                faults.add(key + ".roles must name at least one of viewer, reviewer, approver, and nothing else");
            }
        }
    }

    /** Adds an error if parsing the setting throws. */
    static void read(List<String> faults, String key, Runnable reading) {
        try {
            reading.run();
        } catch (IllegalArgumentException wrong) {
            faults.add(key + " " + wrong.getMessage());
        }
    }

    static void require(List<String> faults, boolean isValid, String fault) {
        if (!isValid) {
            faults.add(fault);
        }
    }
}
