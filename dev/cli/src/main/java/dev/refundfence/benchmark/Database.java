package dev.refundfence.benchmark;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The benchmark's own connection. Of the product it knows two tables, which the other contenders have too. Thread-safe. */
final class Database {
    private final Connection connection;

    Database(Connection connection) {
        this.connection = connection;
    }

    /** Written directly, because registering payments is not what is measured. */
    synchronized void addPayments(Design design, List<String> ids) throws SQLException {
        String row = "('" + Http.SCOPE + "', '#', 'ledger', 'default', 'wallet/#', 'EUR', 5000, NOW(6))";
        try (Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO `" + design + "`.payments (scope, payment_id, provider, provider_account,"
                    + " provider_payment_id, currency, captured_minor, created_at) VALUES "
                    + ids.stream().map(id -> row.replace("#", id)).collect(Collectors.joining(",")));
        }
    }

    long succeeded(Design design) throws SQLException {
        return number(countSucceeded(design));
    }

    boolean hasSucceeded(Design design, String key) throws SQLException {
        return number(countSucceeded(design) + " AND operation_key = '" + key + "'") == 1;
    }

    private static String countSucceeded(Design design) {
        return "SELECT COUNT(*) FROM `" + design + "`.refund_jobs WHERE state = 'succeeded' AND scope = '" + Http.SCOPE
                + "'";
    }

    /** A counter of the server, without this connection's share. Only differences mean anything. */
    double counter(String name) throws SQLException {
        return (double)
                (number("SHOW GLOBAL STATUS LIKE '" + name + "'") - number("SHOW SESSION STATUS LIKE '" + name + "'"));
    }

    String durability() throws SQLException {
        List<String> settings = new ArrayList<>();
        for (String name : List.of("log_bin", "sync_binlog", "innodb_flush_log_at_trx_commit")) {
            settings.add(name + "=" + number("SELECT @@" + name));
        }
        return String.join(", ", settings);
    }

    private synchronized long number(String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(row.getMetaData().getColumnCount());
        }
    }
}
