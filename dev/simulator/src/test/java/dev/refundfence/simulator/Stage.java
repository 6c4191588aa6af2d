package dev.refundfence.simulator;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.ProviderType;
import dev.refundfence.provider.WebhookReader;
import dev.refundfence.services.SchemaAccess;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jooq.CloseableDSLContext;
import org.jooq.impl.DSL;

/**
 * What the scenarios of one thread share: a schema, a connection, the provider's HTTP server and the adapters.
 *
 * <p>The store reads only the database's clock, and {@code SET timestamp} fixes that clock for a session. So time stands still
 * unless the scenario moves it, however slow the machine is, and no row has to be backdated.
 */
final class Stage implements AutoCloseable {

    /** A real adapter. */
    record Adapter(ProviderGateway gateway, WebhookReader webhooks) {}

    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private static final String STORED_COLUMNS = """
            SELECT table_name, GROUP_CONCAT(column_name) FROM information_schema.columns
            WHERE table_schema = DATABASE() AND table_name NOT LIKE 'flyway%' AND COALESCE(generation_expression, '') = ''
            GROUP BY table_name""";

    final Network network = new Network();

    private final StoreFixture store = StoreFixture.shared();
    private final HikariDataSource pool;
    private final CloseableDSLContext owner;
    private final CloseableDSLContext observer;
    private final Map<String, Adapter> adapters = new HashMap<>();
    private final Map<String, String> columnsByTable = new HashMap<>();
    private boolean hasBackUpTables;
    private long transactions;

    Stage() {
        SchemaAccess access = store.access;
        // A scenario uses more statements than a worker's cache holds.
        pool = Databases.pool(
                new DatabaseLogin(
                        access.url() + "&prepStmtCacheSize=1000&prepStmtCacheSqlLimit=65536",
                        access.user(),
                        access.password()),
                "simulator",
                1);
        owner = DSL.using(access.url() + "&allowMultiQueries=true", access.migrationUser(), access.migrationPassword());
        observer = DSL.using(
                access.url()
                        + "&useServerPrepStmts=true&cachePrepStmts=true&prepStmtCacheSqlLimit=4096&openTelemetry=DISABLED",
                access.user(),
                access.password());
        asOwner("SET group_concat_max_len = 10000");
        owner.fetch(STORED_COLUMNS)
                .forEach(row -> columnsByTable.put(row.get(0, String.class), row.get(1, String.class)));
    }

    /** Empty tables, under the application's user, whose time is what {@code clock} says. */
    DataSource emptyDatabase(Supplier<Instant> clock) {
        forEachTable((table, columns) -> "DELETE FROM " + table);
        asOwner("INSERT INTO recovery_state (id) VALUES (1)");
        return new HikariDataSource() {
            private Connection session;
            private Instant time;

            @Override
            public Connection getConnection() throws SQLException {
                transactions++;
                Connection connection = pool.getConnection();
                if (connection.unwrap(Connection.class) != session
                        || !clock.get().equals(time)) {
                    session = connection.unwrap(Connection.class);
                    time = clock.get();
                    execute(connection, "SET timestamp = " + BigDecimal.valueOf(time.toEpochMilli(), 3));
                }
                return connection;
            }
        };
    }

    /** Copies all tables. */
    void backUp() {
        if (!hasBackUpTables) {
            forEachTable("CREATE TEMPORARY TABLE copy_%1$s AS SELECT %2$s FROM %1$s LIMIT 0"::formatted);
            hasBackUpTables = true;
        }
        forEachTable("DELETE FROM copy_%1$s; INSERT INTO copy_%1$s (%2$s) SELECT %2$s FROM %1$s"::formatted);
    }

    /** Loses all commits since {@link #backUp}. */
    void restore() {
        forEachTable("DELETE FROM %1$s; INSERT INTO %1$s (%2$s) SELECT %2$s FROM copy_%1$s"::formatted);
    }

    private void forEachTable(BinaryOperator<String> statement) {
        asOwner(columnsByTable.entrySet().stream()
                .map(table -> statement.apply(table.getKey(), table.getValue()))
                .collect(Collectors.joining(";", "BEGIN;", ";COMMIT")));
    }

    /** Runs statements that the application's user may not. */
    void asOwner(String statements) {
        transactions++;
        owner.connection(connection -> execute(connection, statements));
    }

    /** Reads for the simulator itself, outside the product's transactions and without its clock. */
    <T> List<T> observe(String query, RowReader<T> reader, long... values) {
        return observer.connectionResult(connection -> {
            try (PreparedStatement statement = connection.prepareStatement(query)) {
                for (int i = 0; i < values.length; i++) {
                    statement.setLong(i + 1, values[i]);
                }
                List<T> found = new ArrayList<>();
                try (ResultSet rows = statement.executeQuery()) {
                    while (rows.next()) {
                        found.add(reader.read(rows));
                    }
                }
                return found;
            }
        });
    }

    /** Runs transactions that write nothing, and so need not count among the {@link #transactions}. */
    <T> T readOnly(Supplier<T> read) {
        long before = transactions;
        T result = read.get();
        transactions = before;
        return result;
    }

    /** How many have begun. While this stays the same, no table has changed. */
    long transactions() {
        return transactions;
    }

    /** The scenario's adapter. Its timeouts are so long that a slow machine loses no response. */
    Adapter adapter(Scenario scenario) {
        return adapters.computeIfAbsent(scenario.provider(), any -> {
            Duration patience = Duration.ofMinutes(5);
            Map<String, String> values = scenario.brand().api.settings();
            var settings = new ProviderSettings(
                    network.address(),
                    values.get("account"),
                    scenario.contract().with(new ProviderContract.HttpLimits(patience, patience, 1)),
                    List.of(values.get("webhook-secrets")),
                    values);
            ProviderType type = installed(scenario.brand().word());
            return new Adapter(type.open(settings), type.webhookReader(settings));
        });
    }

    private static ProviderType installed(String name) {
        return ServiceLoader.load(ProviderType.class).stream()
                .map(ServiceLoader.Provider::get)
                .filter(type -> type.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() {
        network.close();
        owner.close();
        observer.close();
        pool.close();
        store.close();
    }
}
