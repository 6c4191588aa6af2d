package dev.refundfence.services;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/**
 * The secrets and environment variables that connect a local stack's services: database, Temporal, the ledger (this project's own payment
 * provider) and the refund application. docker-compose.yml sets the same variables. The secrets that a user may have copied are kept from
 * one start to the next. The others are generated at each start.
 */
final class StackSettings {

    // A signing secret needs at least 32 bytes.
    private static final int SIGNING_SECRET_LENGTH = 64;
    private static final int WEBHOOK_SECRET_LENGTH = 48;
    private static final int PASSWORD_LENGTH = 24;
    private static final Map<String, String> LISTEN_ON_LOOPBACK =
            Map.of("SERVER_ADDRESS", "127.0.0.1", "MANAGEMENT_SERVER_ADDRESS", "127.0.0.1");

    final SchemaAccess applicationSchema;
    final SchemaAccess ledgerSchema;
    final StackCaller caller;
    final StackOperators operators;
    final String shopDatabasePassword;

    /** The secret with which the application signs its requests to the ledger. */
    final String ledgerSecret;

    private final String webhookSecret = newWebhookSecret();
    private final StackPlan plan;

    StackSettings(StackPlan plan, SchemaAccess applicationSchema, SchemaAccess ledgerSchema) {
        this.plan = plan;
        this.applicationSchema = applicationSchema;
        this.ledgerSchema = ledgerSchema;
        Properties logins = Folders.readPropertiesIfPresent(LoginFile.path(plan.folder()));
        caller = StackCaller.restoreOrGenerate(logins);
        operators = StackOperators.restoreOrGenerate(logins);
        shopDatabasePassword =
                logins.getProperty(LoginFile.SHOP_DATABASE_PASSWORD, Randoms.alphanumeric(PASSWORD_LENGTH));
        ledgerSecret = logins.getProperty(LoginFile.LEDGER_SECRET, Randoms.alphanumeric(SIGNING_SECRET_LENGTH));
    }

    private static String newWebhookSecret() {
        byte[] letters = Randoms.alphanumeric(WEBHOOK_SECRET_LENGTH).getBytes(StandardCharsets.US_ASCII);
        return "whsec_" + Base64.getEncoder().encodeToString(letters);
    }

    /** All of the application's environment variables. Call it once: each call generates a new key for operators' browser sessions. */
    Map<String, String> applicationEnvironment(TemporalServer temporal) {
        Map<String, String> environment = new HashMap<>(connectionVariables(temporal.address()));
        if (!plan.hasLedger()) {
            environment.keySet().removeIf(name -> name.startsWith("REFUNDS_PROVIDERS_LEDGER_"));
        }
        environment.putAll(operators.variables());
        environment.put(
                "REFUNDS_CALLERS_" + StackCaller.NAME.toUpperCase(Locale.ROOT) + "_BEARERKEYHASHES_0",
                caller.bearerKeyHash());
        environment.put("REFUNDS_DESK_URL", "http://127.0.0.1:" + plan.port(StackPort.APPLICATION) + "/desk");
        temporal.uiUrl().ifPresent(url -> environment.put("REFUNDS_DESK_TEMPORAL_UI", url));
        // By default the application looks for plugins beside its jar. Here it runs from a copy, so name the build's
        // plugin folder.
        environment.put("REFUNDS_PLUGINS", "" + Folders.home().resolve("src/target/plugins"));
        environment.putAll(LISTEN_ON_LOOPBACK);
        environment.putAll(plan.settings());
        return Map.copyOf(environment);
    }

    /** How to run the application as a process. It needs the packaged jar, unless the plan names another program. */
    Instance.LaunchSpec applicationSpec(Map<String, String> environment) {
        List<String> program = plan.javaArguments().isEmpty()
                ? List.of("-jar", "" + Jars.unpack(Jars.application(), plan.folder()))
                : plan.javaArguments();
        return new Instance.LaunchSpec(
                "application",
                Stream.concat(program.stream(), Stream.of("serve")).toList(),
                environment,
                plan.port(StackPort.APPLICATION),
                plan.port(StackPort.APPLICATION_MANAGEMENT),
                plan.folder().resolve("application.log"));
    }

    Map<String, String> connectionVariables(String temporalAddress) {
        return Map.ofEntries(
                Map.entry("REFUNDS_DB_URL", applicationSchema.url()),
                Map.entry("REFUNDS_DB_USER", applicationSchema.user()),
                Map.entry("REFUNDS_DB_PASSWORD", applicationSchema.password()),
                Map.entry("TEMPORAL_ADDRESS", temporalAddress),
                Map.entry("TEMPORAL_NAMESPACE", TemporalServer.NAMESPACE),
                Map.entry("REFUNDS_WORKFLOW_AUTHENTICATION", "namespace"),
                Map.entry("REFUNDS_PROVIDERS_LEDGER_BASE_URL", "http://127.0.0.1:" + plan.port(StackPort.LEDGER)),
                Map.entry("REFUNDS_PROVIDERS_LEDGER_SECRET", ledgerSecret),
                Map.entry("REFUNDS_PROVIDERS_LEDGER_WEBHOOK_SECRETS_0", webhookSecret),
                Map.entry(
                        "REFUNDS_CALLERS_" + caller.caller().toUpperCase(Locale.ROOT) + "_SECRETS_0", caller.secret()),
                Map.entry("SERVER_PORT", "" + plan.port(StackPort.APPLICATION)),
                Map.entry("MANAGEMENT_SERVER_PORT", "" + plan.port(StackPort.APPLICATION_MANAGEMENT)));
    }

    Instance.LaunchSpec ledgerSpec() {
        Map<String, String> environment = ledgerVariables();
        environment.putAll(LISTEN_ON_LOOPBACK);
        // The dev profile lets tests and demos inject faults into the ledger.
        environment.put("SPRING_PROFILES_ACTIVE", "dev");
        // The ledger gets the same JVM options as the application, and none of its other settings.
        environment.put(
                StackPlan.JAVA_OPTIONS_VARIABLE, plan.settings().getOrDefault(StackPlan.JAVA_OPTIONS_VARIABLE, ""));
        return new Instance.LaunchSpec(
                "ledger",
                Jars.ledgerArgsWithFaultInjection(plan.folder()),
                environment,
                plan.port(StackPort.LEDGER),
                plan.port(StackPort.LEDGER_MANAGEMENT),
                plan.folder().resolve("ledger.log"));
    }

    /** The ledger's environment variables. It migrates its schema itself, so it logs in as the schema's migration user. */
    Map<String, String> ledgerVariables() {
        Map<String, String> variables = new HashMap<>(LedgerCommand.databaseVariables(ledgerSchema));
        variables.put("LEDGER_CALLERS_REFUNDS_SECRETS_0", ledgerSecret);
        variables.put(
                "LEDGER_CALLERS_REFUNDS_WEBHOOK_URL",
                "http://127.0.0.1:" + plan.port(StackPort.APPLICATION) + "/webhooks/ledger");
        variables.put("LEDGER_CALLERS_REFUNDS_WEBHOOK_SECRET", webhookSecret);
        variables.put("SERVER_PORT", "" + plan.port(StackPort.LEDGER));
        variables.put("MANAGEMENT_SERVER_PORT", "" + plan.port(StackPort.LEDGER_MANAGEMENT));
        return variables;
    }
}
