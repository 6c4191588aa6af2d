package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class IdlePollingTest {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final AtomicLong commits = new AtomicLong();
    private final AtomicLong nanos = new AtomicLong();
    private final IdlePolling polling = new IdlePolling(INTERVAL, commits::get, nanos::get);

    @Test
    void idle_dispatcher_checks_for_work_again_after_a_database_commit() {
        assertThat(polling.tryToPoll()).as("the first poll").isTrue();
        assertThat(polling.tryToPoll()).isFalse();

        commits.incrementAndGet();

        assertThat(polling.tryToPoll()).isTrue();
        assertThat(polling.tryToPoll()).isFalse();
    }

    @Test
    void idle_dispatcher_polls_once_per_interval() {
        polling.tryToPoll();
        nanos.addAndGet(INTERVAL.toNanos() - 1);
        assertThat(polling.tryToPoll()).isFalse();

        nanos.incrementAndGet();

        assertThat(polling.tryToPoll()).isTrue();
        assertThat(polling.tryToPoll()).isFalse();
    }
}
