package dev.refundfence.services;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A database server and its administrator login.
 *
 * @param server JDBC address up to and with the slash before the schema
 * @param settings the driver's settings, in order
 * @param user may create schemas and users
 * @param password its password
 */
record DatabaseAddress(String server, Map<String, String> settings, String user, String password) {
    /**
     * The settings that correctness depends on: without the timeouts a dead server holds a worker for ever; a
     * session in another time zone shifts the leases; counting changed instead of matched rows makes a repeated write look fenced out.
     */
    private static final Map<String, String> REQUIRED = settings("connectTimeout=3000&socketTimeout=15000"
            + "&connectionTimeZone=UTC&forceConnectionTimeZoneToSession=true&useAffectedRows=false&sslMode=PREFERRED");

    DatabaseAddress {
        settings = Collections.unmodifiableMap(new LinkedHashMap<>(settings));
    }

    /** A server that we started on the loopback address, where public key retrieval is safe. */
    static DatabaseAddress loopback(int port, String user, String password) {
        DatabaseAddress address = of("127.0.0.1", port, user, password);
        Map<String, String> settings = new LinkedHashMap<>(address.settings());
        // Nothing leaves the machine, and TLS took a fifth of an application's start.
        settings.put("sslMode", "DISABLED");
        return new DatabaseAddress(address.server(), settings, user, password);
    }

    /** A server that we started, reachable at this host and port. */
    static DatabaseAddress of(String host, int port, String user, String password) {
        Map<String, String> settings = new LinkedHashMap<>(REQUIRED);
        settings.put("allowPublicKeyRetrieval", "true");
        return new DatabaseAddress("jdbc:mysql://" + host + ":" + port + "/", settings, user, password);
    }

    /** The JDBC address of a schema there; the empty name means none. */
    String url(String schema) {
        return settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .collect(Collectors.joining("&", server + schema + "?", ""));
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(url(""), user, password);
    }

    boolean answers() {
        try (Connection connection = connect()) {
            return connection.isValid(1);
        } catch (SQLException notYet) {
            return false;
        }
    }

    private static Map<String, String> settings(String query) {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String setting : query.split("&", -1)) {
            int equals = setting.indexOf('=');
            if (equals > 0) {
                settings.put(setting.substring(0, equals), setting.substring(equals + 1));
            }
        }
        return settings;
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "DatabaseAddress[" + server + ", " + user + "]";
    }
}
