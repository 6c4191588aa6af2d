package dev.refundfence.services;

import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** The ports of a local stack's services on the loopback address, with the same defaults as docker-compose.yml. */
public enum StackPort {
    /** Not 3306: many machines have a database of their own there. */
    DATABASE(13306),
    TEMPORAL(7233),
    TEMPORAL_UI(8233),
    LEDGER(8090),
    LEDGER_MANAGEMENT(8091),
    FAKE_STRIPE(8092),
    APPLICATION(8080),
    APPLICATION_MANAGEMENT(8081);

    private static final String FILE = "ports.properties";

    private final int defaultPort;

    StackPort(int defaultPort) {
        this.defaultPort = defaultPort;
    }

    public int defaultPort() {
        return defaultPort;
    }

    /** The environment variable that overrides this port, such as {@code STACK_LEDGER_PORT}. */
    public String variable() {
        return "STACK_" + name() + "_PORT";
    }

    /**
     * For each service, the port that the environment sets, or else the one that the stack in this folder had last, or else the default. The
     * value {@code 0} takes a free port, and prefers the last one.
     */
    static Map<StackPort, Integer> choose(Map<String, String> environment, Path folder) {
        Properties saved = Folders.readPropertiesIfPresent(folder.resolve(FILE));
        Map<StackPort, Integer> ports = new EnumMap<>(StackPort.class);
        for (StackPort port : values()) {
            int last = port.parse(saved.getProperty(port.variable(), ""), 0);
            int wanted = port.parse(environment.getOrDefault(port.variable(), ""), last == 0 ? port.defaultPort : last);
            boolean keepsLast = wanted == 0 && last != 0 && !Ports.isBusy(last);
            ports.put(port, keepsLast ? last : Ports.reserveFreeIfZero(wanted));
        }
        return ports;
    }

    /** Saves the ports for the next {@link #choose}. */
    static void save(Map<StackPort, Integer> ports, Path folder) {
        Folders.write(
                folder.resolve(FILE),
                ports.entrySet().stream()
                        .map(port -> port.getKey().variable() + "=" + port.getValue() + "\n")
                        .sorted()
                        .collect(Collectors.joining()));
    }

    /** A free port for each service, so that the stack can run beside another one. */
    public static Map<StackPort, Integer> reserveFreePorts() {
        Map<StackPort, Integer> ports = new EnumMap<>(StackPort.class);
        for (StackPort port : values()) {
            ports.put(port, Ports.reserveFree());
        }
        return ports;
    }

    private int parse(String text, int ifBlank) {
        if (text.isBlank()) {
            return ifBlank;
        }
        if (!text.matches("\\d{1,5}") || Integer.parseInt(text) > 65_535) {
            throw new IllegalArgumentException(variable() + " must be a port, 0 to 65535, but is " + text);
        }
        return Integer.parseInt(text);
    }
}
