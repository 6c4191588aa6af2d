package dev.refundfence.app.startup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.limits.RateLimits;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.operations.ProviderControls;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;

/** Periodic tasks run even while the sweep is busy. */
class PeriodicTasksTest {

    @EnableScheduling
    static class Scheduling {}

    /** An unreachable database that records the connection attempt. */
    private static final class UnreachableDatabase extends AbstractDataSource {
        private final CountDownLatch asked = new CountDownLatch(1);

        @Override
        public Connection getConnection() throws SQLException {
            asked.countDown();
            throw new SQLException("away");
        }

        @Override
        public Connection getConnection(String user, String password) throws SQLException {
            return getConnection();
        }
    }

    @Test
    void long_sweep_pass_does_not_block_periodic_tasks() throws InterruptedException {
        // The scheduler that Spring Boot creates for virtual threads.
        SimpleAsyncTaskScheduler scheduler = new SimpleAsyncTaskScheduler();
        scheduler.setVirtualThreads(true);
        CountDownLatch sweeping = new CountDownLatch(1);
        CountDownLatch swept = new CountDownLatch(1);
        UnreachableDatabase database = new UnreachableDatabase();
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.registerBean("taskScheduler", SimpleAsyncTaskScheduler.class, () -> scheduler);
            context.register(Scheduling.class);
            context.registerBean(PeriodicTasks.class, () -> periodicTasks(new Transactions(database)));
            scheduler.start();
            var unused = scheduler.scheduleWithFixedDelay(() -> sweep(sweeping, swept), Duration.ofDays(1));
            assertThat(sweeping.await(10, TimeUnit.SECONDS)).isTrue();
            context.refresh();
            assertThat(database.asked.await(10, TimeUnit.SECONDS)).isTrue();
            swept.countDown();
        }
    }

    private static PeriodicTasks periodicTasks(Transactions transactions) {
        RateLimits rateLimits = new RateLimits(
                Map.of("ledger", 1.0), Set.of(), new ProviderControls(transactions), (provider, rate, why) -> true);
        return new PeriodicTasks(rateLimits);
    }

    private static void sweep(CountDownLatch sweeping, CountDownLatch swept) {
        sweeping.countDown();
        try {
            swept.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
