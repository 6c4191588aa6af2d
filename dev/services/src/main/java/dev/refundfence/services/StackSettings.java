package dev.refundfence.services;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The environment variables that connect the stack's services. docker-compose.yml sets the same ones.
 *
 * @param applicationSchema the application's tables
 * @param ledgerSchema the ledger's tables
 * @param application the environment variables of the application
 * @param ledger how to run the ledger
 * @param ledgerSecret the signing secret of the ledger's client
 * @param operators the logins for the review API
 * @param client the caller that may request refunds over HTTP
 */
record StackSettings(
        SchemaAccess applicationSchema,
        SchemaAccess ledgerSchema,
        Map<String, String> application,
        Instance.Recipe ledger,
        String ledgerSecret,
        StackOperators operators,
        StackClient client) {

    // 64 letters are far more than the 32 bytes that a secret has at least.
    private static final int SECRET_LETTERS = 64;
    private static final int WEBHOOK_SECRET_LETTERS = 48;

    private static final Map<String, String> LOOPBACK =
            Map.of("SERVER_ADDRESS", "127.0.0.1", "MANAGEMENT_SERVER_ADDRESS", "127.0.0.1");

    /** The addresses and secrets that the application needs for the other services. */
    record Peers(
            String temporalAddress, String namespace, String ledgerSecret, String webhookSecret, StackClient client) {}

    static StackSettings of(StackPlan plan, DatabaseServer database, TemporalServer temporal) {
        SchemaAccess refunds = database.createSchema("refunds");
        SchemaAccess books = database.createSchema("ledger");
        // New secrets at each start. They need not be stored, because the stack starts both sides.
        Peers peers = new Peers(
                temporal.address(),
                temporal.namespace(),
                Randoms.letters(SECRET_LETTERS),
                webhookSecret(),
                StackClient.fresh());
        StackOperators operators = StackOperators.fresh();
        Map<String, String> environment = new HashMap<>(applicationVariables(plan, refunds, peers));
        environment.putAll(operators.variables());
        environment.put(
                "REFUNDS_CLIENTS_" + StackClient.SCOPE.toUpperCase(Locale.ROOT) + "_BEARERKEYHASHES_0",
                peers.client().bearerKeyHash());
        temporal.uiUrl().ifPresent(url -> environment.put("REFUNDS_DESK_TEMPORAL_UI", url));
        // The application runs from a copy of its jar, which has no such folder beside it.
        Path plugins = Folders.home().resolve("src/target/plugins");
        environment.put("REFUNDS_PLUGINS", "" + plugins);
        environment.putAll(LOOPBACK);
        environment.putAll(plan.settings());
        return new StackSettings(
                refunds,
                books,
                Map.copyOf(environment),
                ledger(plan, books, peers),
                peers.ledgerSecret(),
                operators,
                peers.client());
    }

    private static String webhookSecret() {
        byte[] letters = Randoms.letters(WEBHOOK_SECRET_LETTERS).getBytes(StandardCharsets.US_ASCII);
        return "whsec_" + Base64.getEncoder().encodeToString(letters);
    }

    /** How to run the application as a process. It needs the packaged jar, unless the plan names another program. */
    Instance.Recipe applicationRecipe(StackPlan plan) {
        List<String> program = plan.program().isEmpty()
                ? List.of("-jar", "" + Jars.unpack(Jars.application(), plan.folder()))
                : plan.program();
        return new Instance.Recipe(
                "application",
                Stream.concat(program.stream(), Stream.of("serve")).toList(),
                application,
                plan.port(StackPort.APPLICATION),
                plan.port(StackPort.APPLICATION_MANAGEMENT),
                plan.folder().resolve("application.log"));
    }

    static Map<String, String> applicationVariables(StackPlan plan, SchemaAccess schema, Peers peers) {
        return Map.ofEntries(
                Map.entry("REFUNDS_DB_URL", schema.url()),
                Map.entry("REFUNDS_DB_USER", schema.user()),
                Map.entry("REFUNDS_DB_PASSWORD", schema.password()),
                Map.entry("TEMPORAL_ADDRESS", peers.temporalAddress()),
                Map.entry("TEMPORAL_NAMESPACE", peers.namespace()),
                Map.entry("REFUNDS_PROVIDERS_LEDGER_BASE_URL", "http://127.0.0.1:" + plan.port(StackPort.LEDGER)),
                Map.entry("REFUNDS_PROVIDERS_LEDGER_SECRET", peers.ledgerSecret()),
                Map.entry("REFUNDS_PROVIDERS_LEDGER_WEBHOOK_SECRETS_0", peers.webhookSecret()),
                Map.entry(
                        "REFUNDS_CLIENTS_" + peers.client().scope().toUpperCase(Locale.ROOT) + "_SECRETS_0",
                        peers.client().secret()),
                Map.entry("SERVER_PORT", "" + plan.port(StackPort.APPLICATION)),
                Map.entry("MANAGEMENT_SERVER_PORT", "" + plan.port(StackPort.APPLICATION_MANAGEMENT)));
    }

    private static Instance.Recipe ledger(StackPlan plan, SchemaAccess schema, Peers peers) {
        Map<String, String> environment = ledgerVariables(plan, schema, peers);
        environment.putAll(LOOPBACK);
        // Enables fault injection.
        environment.put("SPRING_PROFILES_ACTIVE", "dev");
        // The ledger gets the same JVM options as the application, and none of its other settings.
        environment.put(StackPlan.JAVA_OPTIONS, plan.settings().getOrDefault(StackPlan.JAVA_OPTIONS, ""));
        return new Instance.Recipe(
                "ledger",
                Jars.ledgerWithFaults(plan.folder()),
                environment,
                plan.port(StackPort.LEDGER),
                plan.port(StackPort.LEDGER_MANAGEMENT),
                plan.folder().resolve("ledger.log"));
    }

    /** The ledger migrates its own schema with its only user. */
    static Map<String, String> ledgerVariables(StackPlan plan, SchemaAccess schema, Peers peers) {
        Map<String, String> variables = new HashMap<>(LedgerCommand.environment(schema));
        variables.put("LEDGER_CLIENTS_REFUNDS_SECRETS_0", peers.ledgerSecret());
        variables.put(
                "LEDGER_CLIENTS_REFUNDS_WEBHOOK_URL",
                "http://127.0.0.1:" + plan.port(StackPort.APPLICATION) + "/webhooks/ledger");
        variables.put("LEDGER_CLIENTS_REFUNDS_WEBHOOK_SECRET", peers.webhookSecret());
        variables.put("SERVER_PORT", "" + plan.port(StackPort.LEDGER));
        variables.put("MANAGEMENT_SERVER_PORT", "" + plan.port(StackPort.LEDGER_MANAGEMENT));
        return variables;
    }

    /** Without the secret, and without the variables, which hold passwords. */
    @Override
    public String toString() {
        return "StackSettings[" + applicationSchema + ", " + ledgerSchema + "]";
    }
}
