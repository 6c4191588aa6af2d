package dev.refundfence.services;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** A database server on the loopback address, and a login that may create schemas and users. */
record DatabaseAddress(int port, String user, String password) {

    /**
     * Without the timeouts, a call to a dead server blocks its thread for ever. UTC makes all connections agree on when a worker's lease
     * on a refund expires. With {@code useAffectedRows=false}, an UPDATE that changes no value still counts its row; a worker takes a count
     * of 0 to mean that it lost its lease. TLS is off, because nothing leaves the machine and TLS slows the application's start.
     */
    private static final String DRIVER_SETTINGS = "connectTimeout=3000&socketTimeout=15000"
            + "&connectionTimeZone=UTC&forceConnectionTimeZoneToSession=true&useAffectedRows=false"
            + "&sslMode=DISABLED&allowPublicKeyRetrieval=true";

    /** The JDBC URL of a schema on this server. With an empty name, no schema is selected. */
    String url(String schema) {
        return "jdbc:mysql://" + hostAndPort() + "/" + schema + "?" + DRIVER_SETTINGS;
    }

    String hostAndPort() {
        return "127.0.0.1:" + port;
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(url(""), user, password);
    }

    boolean acceptsConnections() {
        try (Connection connection = connect()) {
            return connection.isValid(1);
        } catch (SQLException notYet) {
            return false;
        }
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "DatabaseAddress[" + hostAndPort() + ", " + user + "]";
    }
}
