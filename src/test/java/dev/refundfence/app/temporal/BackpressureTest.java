package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackpressureTest {

    @ParameterizedTest
    @CsvSource({"20, 5000, 0", "3000, 5, 0", "200, 5000, 1600", "10000, 5000, 5000"})
    void only_a_backlog_at_a_slow_server_is_slowed(long tookMillis, int waiting, long pauseMillis) {
        assertThat(Backpressure.pause(Duration.ofMillis(tookMillis), waiting)).hasMillis(pauseMillis);
    }
}
