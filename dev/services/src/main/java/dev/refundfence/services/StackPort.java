package dev.refundfence.services;

import java.util.EnumMap;
import java.util.Map;

/** The ports of a local stack's services on the loopback address, with the same defaults as docker-compose.yml. */
public enum StackPort {
    /** Not 3306: many machines have a database of their own there. */
    DATABASE(13306),
    TEMPORAL(7233),
    TEMPORAL_UI(8233),
    LEDGER(8090),
    LEDGER_MANAGEMENT(8091),
    APPLICATION(8080),
    APPLICATION_MANAGEMENT(8081);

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

    /** The default ports, unless the environment overrides them. The value {@code 0} takes a free port. */
    public static Map<StackPort, Integer> fromEnvironment(Map<String, String> environment) {
        Map<StackPort, Integer> ports = new EnumMap<>(StackPort.class);
        for (StackPort port : values()) {
            ports.put(port, port.parse(environment.getOrDefault(port.variable(), "")));
        }
        return ports;
    }

    /** A free port for each service, so that the stack can run beside another one. */
    public static Map<StackPort, Integer> reserveFreePorts() {
        Map<StackPort, Integer> ports = new EnumMap<>(StackPort.class);
        for (StackPort port : values()) {
            ports.put(port, Ports.reserveFree());
        }
        return ports;
    }

    private int parse(String text) {
        if (text.isBlank()) {
            return defaultPort;
        }
        if (!text.matches("\\d{1,5}") || Integer.parseInt(text) > 65_535) {
            throw new IllegalArgumentException(variable() + " must be a port, 0 to 65535, but is " + text);
        }
        return Ports.reserveFreeIfZero(Integer.parseInt(text));
    }
}
