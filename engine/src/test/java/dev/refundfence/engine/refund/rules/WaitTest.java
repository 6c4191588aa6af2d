package dev.refundfence.engine.refund.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.StopReason;
import java.time.Instant;
import java.util.EnumSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class WaitTest {

    @ParameterizedTest
    @CsvSource({
        "SELLER_DISCONNECTED, REFUNDS_UNEXPLAINED, true",
        "SELLER_DISCONNECTED, NOT_CAPTURED, true",
        "NOT_CAPTURED, SELLER_DISCONNECTED, true",
        "SELLER_DISCONNECTED, SELLER_DISCONNECTED, false",
        "SELLER_DISCONNECTED, UNREACHABLE, false"
    })
    void wait_for_a_disconnected_seller_account_has_its_own_deadline(StopReason first, StopReason next, boolean isNew) {
        var wait = new Wait(first, Instant.EPOCH);
        Instant later = Instant.EPOCH.plusSeconds(1);

        assertThat(wait.afterCall(next, later)).isEqualTo(isNew ? new Wait(next, later) : wait);
    }

    @Test
    void new_problem_with_the_payment_does_not_extend_the_deadline_of_a_waiting_refund() {
        var wait = new Wait(StopReason.NOT_CAPTURED, Instant.EPOCH);

        assertThat(wait.afterCall(StopReason.REFUNDS_UNEXPLAINED, Instant.EPOCH.plusSeconds(1)))
                .isEqualTo(new Wait(StopReason.REFUNDS_UNEXPLAINED, Instant.EPOCH));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SELLER_DISCONNECTED")
    void refund_cannot_extend_its_deadline_forever_by_switching_reasons_for_waiting(StopReason first) {
        Instant start = Instant.EPOCH;
        for (StopReason second : EnumSet.complementOf(EnumSet.of(StopReason.SELLER_DISCONNECTED))) {
            Wait wait = new Wait(first, start).afterCall(second, start.plusSeconds(1));

            Wait later = wait.afterCall(first, start.plusSeconds(2)).afterCall(second, start.plusSeconds(3));

            assertThat(later.since()).as("%s and %s", first, second).isEqualTo(wait.since());
        }
    }
}
