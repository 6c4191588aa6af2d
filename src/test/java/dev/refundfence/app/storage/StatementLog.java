package dev.refundfence.app.storage;

import dev.refundfence.services.Stack;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Records every statement of the application with the rows that the server examined for it, by the server's slow query log with a
 * threshold of zero. Only connections that are opened after this log are recorded. Not thread-safe.
 */
final class StatementLog implements AutoCloseable {
    private static final Pattern COUNTED =
            Pattern.compile("(?is)\\(*(SELECT|WITH|INSERT|UPDATE|DELETE|COMMIT|ROLLBACK|SAVEPOINT).*");
    /** What the driver asks of each new connection. */
    private static final Pattern OF_THE_DRIVER = Pattern.compile("(?i)SELECT +@@session\\.[a-z_]+");

    /** One round trip to the server. */
    record Statement(String sql, long rowsExamined) {}

    /** The statements of one connection up to its COMMIT or ROLLBACK. */
    record Transaction(List<Statement> statements) {
        boolean mentions(Pattern text) {
            return statements.stream()
                    .anyMatch(statement -> text.matcher(statement.sql()).find());
        }
    }

    private final SingleConnectionDataSource connection;
    private final JdbcClient server;
    private final String user;

    StatementLog(Stack stack) throws SQLException {
        connection = new SingleConnectionDataSource(stack.database().connectAsAdministrator(), true);
        server = JdbcClient.create(connection);
        user = stack.applicationSchema().user();
        server.sql("SET GLOBAL log_output = 'TABLE', long_query_time = 0, slow_query_log = ON")
                .update();
    }

    /** Forgets the statements so far. */
    void clear() {
        server.sql("TRUNCATE TABLE mysql.slow_log").update();
    }

    /** The transactions that have ended since {@link #clear}, in the order of their ends. */
    List<Transaction> transactions() {
        List<Transaction> ended = new ArrayList<>();
        Map<Long, List<Statement>> open = new HashMap<>();
        server.sql("SELECT thread_id, CONVERT(sql_text USING utf8mb4), rows_examined FROM mysql.slow_log"
                        + " WHERE user_host LIKE ?")
                .param(user + "[%")
                .query(row -> {
                    long thread = row.getLong(1);
                    String sql = row.getString(2).strip();
                    if (!COUNTED.matcher(sql).matches()
                            || OF_THE_DRIVER.matcher(sql).matches()) {
                        return;
                    }
                    open.computeIfAbsent(thread, any -> new ArrayList<>()).add(new Statement(sql, row.getLong(3)));
                    if (sql.equalsIgnoreCase("COMMIT") || sql.equalsIgnoreCase("ROLLBACK")) {
                        ended.add(new Transaction(open.remove(thread)));
                    }
                });
        return ended;
    }

    @Override
    public void close() {
        server.sql("SET GLOBAL slow_query_log = OFF, long_query_time = DEFAULT, log_output = DEFAULT")
                .update();
        connection.destroy();
    }
}
