package dev.refundfence.app.startup;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.temporal.TemporalCheck;
import dev.refundfence.store.operations.DatabaseWatch;
import io.grpc.StatusRuntimeException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** The components of {@code /actuator/health}. Each is shown under its bean name. */
final class HealthIndicators {

    private HealthIndicators() {}

    /** Up while the database is reachable and is no read-only server. */
    @Component("database")
    static class DatabaseHealth implements HealthIndicator {

        private static final int TIMEOUT_SECONDS = 2;

        private final HikariDataSource pool;

        DatabaseHealth(RequestPools pools) {
            this.pool = pools.reads();
        }

        @Override
        public Health health() {
            try {
                if (isReadOnly()) {
                    // After a switchover only a new connection reaches the new primary.
                    pool.getHikariPoolMXBean().softEvictConnections();
                    if (isReadOnly()) {
                        return Health.down()
                                .withDetail(
                                        "missing", "the database is read-only: REFUNDS_DB_URL must lead to the primary")
                                .build();
                    }
                }
                return Health.up().build();
            } catch (SQLException e) {
                // No cause means that the pool is exhausted. Reporting "down" would overload the other instances too.
                boolean isBusy = e instanceof SQLTransientConnectionException && e.getCause() == null;
                return isBusy ? Health.up().withDetail("busy", true).build() : missing(e.toString());
            }
        }

        private boolean isReadOnly() throws SQLException {
            try (Connection connection = pool.getConnection()) {
                connection.setNetworkTimeout(Runnable::run, (int) TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
                try (Statement statement = connection.createStatement();
                        ResultSet row = statement.executeQuery("SELECT @@read_only")) {
                    return row.next() && row.getBoolean(1);
                }
            }
        }

        private static Health missing(String why) {
            return Health.down()
                    .withDetail("missing", "the database does not answer: " + why)
                    .build();
        }
    }

    /** Up while Temporal is reachable, and the database was checked against it lately. Refunds are still accepted while it is down. */
    @Component("temporal")
    static class TemporalHealth implements HealthIndicator {

        private final TemporalCheck check;
        private final DatabaseWatch watch;

        TemporalHealth(TemporalCheck check, DatabaseWatch watch) {
            this.watch = watch;
            this.check = check;
        }

        @Override
        public Health health() {
            try {
                check.describeNamespace();
                Health.Builder health = watch.holdsLease()
                        ? Health.up()
                        : Health.down()
                                .withDetail(
                                        "missing",
                                        "the database could not be checked against Temporal lately, so this instance"
                                                + " neither sends nor cancels: see its log");
                return health.withDetail("address", check.address()).build();
            } catch (StatusRuntimeException e) {
                return Health.down()
                        .withDetail("address", check.address())
                        .withDetail(
                                "missing",
                                "Temporal does not answer: " + e.getStatus().getCode())
                        .build();
            }
        }
    }
}
