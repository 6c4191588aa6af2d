package dev.refundfence.services;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The configuration of a local stack: database, Temporal, the ledger (this project's own payment provider) and the refund application.
 *
 * @param folder where the stack keeps its data, logs and state
 * @param temporalStorage the storage and UI of its Temporal server
 * @param settings additional environment variables for the application
 * @param javaArguments the Java arguments that run the application (class path and main class); empty for the packaged jar
 * @param hasLedger whether the ledger runs; if not, {@code settings} must configure another provider
 */
public record StackPlan(
        Path folder,
        Map<StackPort, Integer> ports,
        TemporalOptions.Storage temporalStorage,
        Map<String, String> settings,
        List<String> javaArguments,
        boolean hasLedger) {

    /** The environment variable from which every JVM reads additional options. */
    static final String JAVA_OPTIONS_VARIABLE = "JAVA_TOOL_OPTIONS";

    private static final String SHORT_LIVED_JVM_OPTIONS =
            Folders.readLines(Folders.home().resolve(".mvn/short-lived.options")).stream()
                    .filter(line -> !line.startsWith("#"))
                    .collect(Collectors.joining(" "));

    public StackPlan {
        ports = Map.copyOf(ports);
        settings = Map.copyOf(settings);
        javaArguments = List.copyOf(javaArguments);
    }

    /** A plan that runs the application's packaged jar. */
    public StackPlan(
            Path folder,
            Map<StackPort, Integer> ports,
            TemporalOptions.Storage temporal,
            Map<String, String> settings) {
        this(folder, ports, temporal, settings, List.of(), true);
    }

    /**
     * The plan of {@code ./refunds up}: ports and data that survive a restart. Environment variables may override the ports. Any
     * with the prefix {@code TEST_}, such as {@code TEST_REFUNDS_LEASE}, become settings of the application.
     */
    public static StackPlan persistent(Path folder) {
        return new StackPlan(
                        folder,
                        StackPort.choose(System.getenv(), folder),
                        TemporalOptions.Storage.FILE_WITH_UI,
                        Map.of("REFUNDS_TEST_ACCOUNTS_ONLY", "true"))
                .with(ProductionVariables.testSettingsIn(System.getenv()));
    }

    /**
     * The plan for a demo or a test: free ports, and Temporal's workflows in memory. The database flushes each commit, as in production.
     */
    public static StackPlan temporary(Path folder) {
        return new StackPlan(
                folder,
                StackPort.reserveFreePorts(),
                TemporalOptions.Storage.MEMORY_WITH_UI,
                Map.of(JAVA_OPTIONS_VARIABLE, SHORT_LIVED_JVM_OPTIONS));
    }

    public StackPlan with(String name, String value) {
        return with(Map.of(name, value));
    }

    public StackPlan with(Map<String, String> variables) {
        Map<String, String> more = new HashMap<>(settings);
        more.putAll(variables);
        return new StackPlan(folder, ports, temporalStorage, more, javaArguments, hasLedger);
    }

    public StackPlan withJavaArguments(List<String> program) {
        return new StackPlan(folder, ports, temporalStorage, settings, program, hasLedger);
    }

    public StackPlan withoutLedger() {
        return new StackPlan(folder, ports, temporalStorage, settings, javaArguments, false);
    }

    boolean uses(StackPort port) {
        return switch (port) {
            case LEDGER, LEDGER_MANAGEMENT -> hasLedger;
            // The command up starts the fake itself, before the stack.
            case FAKE_STRIPE -> false;
            default -> true;
        };
    }

    /** The port of this service on the loopback address. */
    public int port(StackPort port) {
        return ports.getOrDefault(port, port.defaultPort());
    }
}
