package dev.refundfence.http.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.http.webhook.Relay.Backoff;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTest {

    @ParameterizedTest
    @CsvSource({"1, PT5S", "2, PT10S", "3, PT20S", "10, PT42M40S", "11, PT1H", "12, PT1H", "100000, PT1H"})
    void delay_doubles_up_to_one_hour(int tries, Duration delay) {
        assertThat(Backoff.nextDelay(tries, Duration.ZERO)).contains(delay);
    }

    @Test
    void gives_up_after_three_days() {
        Duration lastChance = Backoff.MAX_RETRY_AGE.minusHours(1);
        assertThat(Backoff.nextDelay(80, lastChance)).isPresent();
        assertThat(Backoff.nextDelay(80, lastChance.plusSeconds(1))).isEmpty();
    }
}
