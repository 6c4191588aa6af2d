package dev.refundfence.app.startup;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.app.temporal.TemporalCheck;
import dev.refundfence.engine.types.RecoveryCause;
import dev.refundfence.http.task.TaskWatch;
import io.grpc.StatusRuntimeException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.stereotype.Component;

/** The components of {@code /actuator/health}. Each is shown under its bean name. */
final class HealthIndicators {

    private HealthIndicators() {}

    private static Health.Builder down(String whatIsMissing) {
        return Health.down().withDetail("missing", whatIsMissing);
    }

    /** Up while the database is reachable and accepts writes. */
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
                        return down("the database is read-only: REFUNDS_DB_URL must point to the primary")
                                .build();
                    }
                }
                return Health.up().build();
            } catch (SQLException e) {
                // A timeout without a cause means that the pool is exhausted. Reporting "down" would shift this
                // instance's traffic to the others, and overload them too.
                boolean isBusy = e instanceof SQLTransientConnectionException && e.getCause() == null;
                return (isBusy
                                ? Health.up().withDetail("busy", true)
                                : down("the database cannot be used: " + NestedExceptionUtils.getMostSpecificCause(e)))
                        .build();
            }
        }

        private boolean isReadOnly() throws SQLException {
            try (Connection connection = pool.getConnection()) {
                connection.setNetworkTimeout(Runnable::run, (int) TimeUnit.SECONDS.toMillis(TIMEOUT_SECONDS));
                try (Statement statement = connection.createStatement();
                        // Aurora replicas set only innodb_read_only.
                        ResultSet row = statement.executeQuery("SELECT @@read_only, @@innodb_read_only")) {
                    return row.next() && (row.getBoolean(1) || row.getBoolean(2));
                }
            }
        }
    }

    /** Up while Temporal is reachable. Refunds are still accepted while this is down. */
    @Component("temporal")
    static class TemporalHealth implements HealthIndicator {

        private final TemporalCheck check;

        TemporalHealth(TemporalCheck check) {
            this.check = check;
        }

        @Override
        public Health health() {
            return status().withDetail("address", check.address()).build();
        }

        private Health.Builder status() {
            try {
                check.describeNamespace();
            } catch (StatusRuntimeException e) {
                return down(check.explain(e));
            }
            return Health.up();
        }
    }

    /** Down in recovery mode. It is part of neither liveness nor readiness, because requests and webhooks must still be accepted. */
    @Component("recovery")
    static class RecoveryHealth implements HealthIndicator {

        private final RecoveryMonitor monitor;

        RecoveryHealth(RecoveryMonitor monitor) {
            this.monitor = monitor;
        }

        @Override
        public Health health() {
            RecoveryCause cause = monitor.lastStatus().cause();
            return cause == null
                    ? Health.up().build()
                    : Health.down()
                            .withDetail("cause", cause.word())
                            .withDetail("message", RecoveryMonitor.explain(cause))
                            .build();
        }
    }

    /** Up while every background task works. It is part of liveness, so an outage of the database or Temporal must not bring it down. */
    @Component("tasks")
    static class TasksHealth implements HealthIndicator {

        private final TaskWatch watch;
        private final BooleanSupplier servicesAnswer;

        @Autowired
        TasksHealth(TaskWatch watch, DatabaseHealth database, TemporalCheck temporal) {
            this(watch, () -> database.health().getStatus().equals(Status.UP) && answers(temporal));
        }

        TasksHealth(TaskWatch watch, BooleanSupplier servicesAnswer) {
            this.watch = watch;
            this.servicesAnswer = servicesAnswer;
        }

        @Override
        public Health health() {
            if (!watch.hanging().isEmpty() && !servicesAnswer.getAsBoolean()) {
                watch.restartLimits();
            }
            List<String> failing = watch.failing();
            List<String> hanging = watch.hanging();
            return failing.isEmpty() && hanging.isEmpty()
                    ? Health.up().build()
                    : Health.down()
                            .withDetail("failing", failing)
                            .withDetail("hanging", hanging)
                            .build();
        }

        private static boolean answers(TemporalCheck temporal) {
            try {
                temporal.describeNamespace();
                return true;
            } catch (StatusRuntimeException away) {
                return false;
            }
        }
    }
}
