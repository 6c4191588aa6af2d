package dev.refundfence.services;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The configuration of a stack.
 *
 * @param folder gets the data, the logs and the state of the stack
 * @param ports one for each name
 * @param temporal storage and UI of its Temporal server
 * @param settings environment variables for the application beyond those that the stack sets
 * @param program Java arguments that run the application (class path and main class); empty for the packaged jar
 */
public record StackPlan(
        Path folder,
        Map<StackPort, Integer> ports,
        TemporalPlace.Keeping temporal,
        Map<String, String> settings,
        List<String> program) {

    /** Read by every JVM at start-up. */
    static final String JAVA_OPTIONS = "JAVA_TOOL_OPTIONS";

    private static final String SHORT_LIVED = Folders.lines(Folders.home().resolve(".mvn/short-lived.options")).stream()
            .filter(line -> !line.startsWith("#"))
            .collect(Collectors.joining(" "));

    public StackPlan {
        ports = Map.copyOf(ports);
        settings = Map.copyOf(settings);
        program = List.copyOf(program);
    }

    /** With the packaged application. */
    public StackPlan(
            Path folder, Map<StackPort, Integer> ports, TemporalPlace.Keeping temporal, Map<String, String> settings) {
        this(folder, ports, temporal, settings, List.of());
    }

    /**
     * For a developer: the usual ports, everything kept. Reads the port settings from the environment, and the application's settings
     * that begin with {@code TEST_}, such as {@code TEST_REFUNDS_PROVIDERS_STRIPE_API_KEY}.
     */
    public static StackPlan kept(Path folder) {
        return new StackPlan(
                        folder,
                        StackPort.fromEnvironment(System.getenv()),
                        TemporalPlace.Keeping.FILE_WITH_UI,
                        // It holds no real money, and may be down for days.
                        Map.of("REFUNDS_DB_MAX_HEARTBEAT_GAP", "0s"))
                .with(ProductionVariables.forTests(System.getenv()));
    }

    /** For a demo or a test: free ports, the workflows in memory; the database is durable as in production. */
    public static StackPlan passing(Path folder) {
        return new StackPlan(
                folder, StackPort.free(), TemporalPlace.Keeping.MEMORY_WITH_UI, Map.of(JAVA_OPTIONS, SHORT_LIVED));
    }

    /** The same with one more environment variable for the application. */
    public StackPlan with(String name, String value) {
        return with(Map.of(name, value));
    }

    /** The same with several. */
    public StackPlan with(Map<String, String> variables) {
        Map<String, String> more = new HashMap<>(settings);
        more.putAll(variables);
        return new StackPlan(folder, ports, temporal, more, program);
    }

    /** The same with another program in the application's place. */
    public StackPlan running(List<String> program) {
        return new StackPlan(folder, ports, temporal, settings, program);
    }

    int port(StackPort port) {
        return ports.getOrDefault(port, port.usual());
    }
}
