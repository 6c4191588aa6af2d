package dev.refundfence.app.startup;

import dev.refundfence.app.limits.RequestPools;
import dev.refundfence.app.temporal.TemporalCheck;
import io.grpc.StatusRuntimeException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import javax.sql.DataSource;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.stereotype.Component;

/** The components of {@code /actuator/health}. Each is shown under its bean name. */
final class HealthIndicators {

    private HealthIndicators() {}

    /** Up while the database is reachable. An instance that can only read stays ready. */
    @Component("database")
    static class DatabaseHealth implements HealthIndicator {

        private static final int TIMEOUT_SECONDS = 2;

        private final DataSource dataSource;

        DatabaseHealth(RequestPools pools) {
            this.dataSource = pools.reads();
        }

        @Override
        public Health health() {
            try (Connection connection = dataSource.getConnection()) {
                return connection.isValid(TIMEOUT_SECONDS)
                        ? Health.up()
                                .withDetail("product", connection.getMetaData().getDatabaseProductVersion())
                                .build()
                        : missing("the connection is not valid");
            } catch (SQLException e) {
                // No cause means that the pool is exhausted. Reporting "down" would overload the other instances too.
                boolean isBusy = e instanceof SQLTransientConnectionException && e.getCause() == null;
                return isBusy ? Health.up().withDetail("busy", true).build() : missing(e.toString());
            }
        }

        private static Health missing(String why) {
            return Health.down()
                    .withDetail("missing", "the database does not answer: " + why)
                    .build();
        }
    }

    /** Up while Temporal is reachable. Refunds are still accepted while it is down. */
    @Component("temporal")
    static class TemporalHealth implements HealthIndicator {

        private final TemporalCheck check;

        TemporalHealth(TemporalCheck check) {
            this.check = check;
        }

        @Override
        public Health health() {
            try {
                check.describeNamespace();
                return Health.up().withDetail("address", check.address()).build();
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
