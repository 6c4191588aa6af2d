package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.store.StoreFixture;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackpressureTest {

    @Test
    @Timeout(60)
    void waker_pauses_between_the_starts_of_a_backlog() {
        SlowServer server = new SlowServer();
        try (WorkflowWaker waker = new WorkflowWaker(refund -> server.request(), refund -> {}, null)) {
            for (int n = 0; n < SlowServer.BACKLOG; n++) {
                waker.start(StoreFixture.request("pay-1", 100));
            }

            assertThat(server.seesACallerPause()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 5000, 0", "3000, 5, 0", "200, 5000, 1600", "10000, 5000, 5000"})
    void only_a_backlog_at_a_slow_server_is_slowed(long tookMillis, int waiting, long pauseMillis) {
        assertThat(Backpressure.pause(Duration.ofMillis(tookMillis), waiting)).hasMillis(pauseMillis);
    }
}
