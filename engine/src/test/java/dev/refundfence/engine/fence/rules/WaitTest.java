package dev.refundfence.engine.fence.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.StopReason;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WaitTest {

    @ParameterizedTest
    @EnumSource(StopReason.class)
    void two_causes_that_take_turns_restart_the_limit_at_most_once(StopReason first) {
        Instant start = Instant.EPOCH;
        for (StopReason second : StopReason.values()) {
            Wait wait = new Wait(first, start).afterCall(second, start.plusSeconds(1));

            Wait later = wait.afterCall(first, start.plusSeconds(2)).afterCall(second, start.plusSeconds(3));

            assertThat(later.since()).as("%s and %s", first, second).isEqualTo(wait.since());
        }
    }
}
