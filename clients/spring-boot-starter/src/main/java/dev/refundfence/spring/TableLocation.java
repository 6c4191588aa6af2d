package dev.refundfence.spring;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Identifies the table that a connection reaches under the name {@code refund_outbox}. It is read from the connection, and not from the
 * {@code DataSource}, so it does not matter how the application routes its tenants or which proxies hide the routing.
 *
 * @param schema the name of the table's database and schema
 * @param server identifies the database server
 * @param login the JDBC URL and the user; may contain a password
 */
record TableLocation(String schema, String server, String login) {

    static TableLocation of(Connection connection, Dialect dialect) throws SQLException {
        DatabaseMetaData metadata = connection.getMetaData();
        String login = metadata.getURL() + " " + metadata.getUserName();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(dialect.locationQuery)) {
            row.next();
            return new TableLocation(row.getString(1), row.getString(2), login);
        }
    }

    /**
     * True if the schemas are equal and so are the servers or the logins. One of those two is enough: a second pool may reach the same
     * server with another login, and after a failover the same login reaches another server.
     */
    boolean isSameTableAs(TableLocation other) {
        return schema.equals(other.schema) && (server.equals(other.server) || login.equals(other.login));
    }

    /** Omits the login. */
    @Override
    public String toString() {
        return schema + " (server " + server + ")";
    }
}
