package dev.refundfence.spring;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.services.SchemaAccess;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A shop's primary database and a second one on real MySQL. Migrations have created {@code refund_outbox} in both. */
final class ShopDatabases implements AutoCloseable {

    static final String SECOND_POOL = "second pool";
    static final String OWN_DATABASE = "own database";
    static final String OWN_SCHEMA = "own schema";

    private static final String REPLICA = "replica";
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    private final SchemaAccess primary = DatabaseServer.shared().freshSchema();
    private final SchemaAccess second = DatabaseServer.shared().freshSchema();
    private final Map<String, HikariDataSource> pools = new HashMap<>();

    ShopDatabases() throws SQLException {
        try (Connection connection = DatabaseServer.shared().connectAsAdministrator();
                Statement statement = connection.createStatement()) {
            statement.execute("GRANT ALL ON " + name(second) + ".* TO " + primary.migrationUser());
            statement.execute("GRANT ALL ON " + name(primary) + ".* TO " + second.migrationUser());
        }
        var migration = new ResourceDatabasePopulator(new ClassPathResource("outbox-mysql.sql", Refunds.class));
        List.of(primary(true), second(true)).forEach(migration::execute);
        new JdbcTemplate(primary(true)).execute("CREATE TABLE Parcel (id VARCHAR(36) PRIMARY KEY)");
    }

    static void as(String tenant, Runnable work) {
        TENANT.set(tenant);
        try {
            work.run();
        } finally {
            TENANT.remove();
        }
    }

    DataSource primary(boolean autoCommit) {
        return pool(primary, primary, autoCommit);
    }

    DataSource second(boolean autoCommit) {
        return pool(second, second, autoCommit);
    }

    /** Routes by the thread's tenant. Behind a lazy proxy it also sends read-only transactions to the second database. */
    DataSource routing(boolean autoCommit) {
        var routing = new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
                return TransactionSynchronizationManager.isCurrentTransactionReadOnly() ? REPLICA : TENANT.get();
            }
        };
        var switchingSchema = new DelegatingDataSource(primary(autoCommit)) {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                connection.setCatalog(name(second));
                return connection;
            }
        };
        routing.setDefaultTargetDataSource(primary(autoCommit));
        routing.setTargetDataSources(Map.of(
                SECOND_POOL, pool(primary, second, autoCommit),
                OWN_DATABASE, second(autoCommit),
                OWN_SCHEMA, switchingSchema,
                REPLICA, second(autoCommit)));
        routing.afterPropertiesSet();
        return routing;
    }

    void emptyOutbox() {
        new JdbcTemplate(primary(true)).update("DELETE FROM refund_outbox");
    }

    private DataSource pool(SchemaAccess schema, SchemaAccess login, boolean autoCommit) {
        return pools.computeIfAbsent(name(schema) + login.migrationUser() + autoCommit, any -> {
            var pool = new HikariDataSource();
            pool.setJdbcUrl(schema.url());
            pool.setUsername(login.migrationUser());
            pool.setPassword(login.migrationPassword());
            pool.setCatalog(name(schema));
            pool.setAutoCommit(autoCommit);
            pool.setMinimumIdle(0);
            return pool;
        });
    }

    private static String name(SchemaAccess schema) {
        return schema.url().replaceFirst("\\?.*", "").replaceFirst(".*/", "");
    }

    @Override
    public void close() {
        pools.values().forEach(HikariDataSource::close);
    }
}
