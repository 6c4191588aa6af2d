package dev.refundfence.simulator;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderSettings;
import dev.refundfence.provider.stripe.StripeProvider;
import dev.refundfence.schema.DefaultSchema;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.DatabaseLogin;
import dev.refundfence.store.database.Databases;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jooq.CloseableDSLContext;
import org.jooq.Record;
import org.jooq.impl.DSL;

/**
 * What the stories of one thread share: a schema, a connection and the provider's HTTP server.
 *
 * <p>The store reads only the database's clock, and {@code SET timestamp} fixes that clock for a session. So time stands still
 * unless the story moves it, however slow the machine is, and no row has to be backdated.
 */
final class Stage implements AutoCloseable {

    static final String ACCOUNT = "simulator/test";

    final StripeApi api = new StripeApi();

    private final StoreFixture store = StoreFixture.shared();
    private final HikariDataSource pool;
    private final CloseableDSLContext owner;
    private final Map<ProviderContract, ProviderGateway> gateways = new HashMap<>();
    private final CloseableDSLContext observer;
    private long transactions;

    Stage() {
        SchemaAccess access = store.access;
        // A story uses more statements than a worker's cache holds.
        pool = Databases.pool(
                new DatabaseLogin(
                        access.url() + "&prepStmtCacheSize=500&prepStmtCacheSqlLimit=65536",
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
    }

    /** Empty tables, under the application's user, whose time is what {@code clock} says. */
    DataSource emptyDatabase(Supplier<Instant> clock) {
        String deletes = DefaultSchema.DEFAULT_SCHEMA.getTables().stream()
                .map(table -> "DELETE FROM " + table.getName() + ";")
                .collect(Collectors.joining());
        owner.connection(connection -> execute(connection, "BEGIN;" + deletes + "COMMIT"));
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

    /** Reads for the simulator itself, outside the product's transactions and without its clock. */
    List<Record> observe(String query, Object... values) {
        return observer.fetch(query, values);
    }

    /** How many have begun. */
    long transactions() {
        return transactions;
    }

    /** Stripe's real adapter under that contract. Its time-outs are so long that a slow machine loses no reply. */
    ProviderGateway gateway(ProviderContract contract) {
        Duration patience = Duration.ofMinutes(5);
        return gateways.computeIfAbsent(contract, any -> {
            ProviderGateway patient = new StripeProvider()
                    .open(new ProviderSettings(
                            api.address(),
                            ACCOUNT,
                            contract.with(new ProviderContract.Wire(patience, patience, 1)),
                            List.of(),
                            Map.of("api-key", "sk_test_simulator")));
            // The rules must see the contract's own time-outs.
            return (ProviderGateway) Proxy.newProxyInstance(
                    getClass().getClassLoader(), new Class<?>[] {ProviderGateway.class}, (proxy, method, arguments) -> {
                        try {
                            return method.getName().equals("contract") ? contract : method.invoke(patient, arguments);
                        } catch (InvocationTargetException thrown) {
                            throw thrown.getCause();
                        }
                    });
        });
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    public void close() {
        api.close();
        owner.close();
        observer.close();
        pool.close();
        store.close();
    }
}
