package dev.refundfence.engine.scenarios;

import static dev.refundfence.refund.RejectionCode.BALANCE_CHANGED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.IntakeResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A request that says which balance its sender has seen is paid only from that balance. */
@Tag("service")
@Tag("slow")
class SeenBalanceTest extends PaymentWithAPast {

    @Test
    void rejects_a_request_that_is_based_on_an_outdated_balance() {
        register();
        work(job(askHavingSeen("first", 3_000, 10_000)));

        var second = (IntakeResult.Rejected) askHavingSeen("second", 3_000, 10_000);

        assertThat(second.code()).isEqualTo(BALANCE_CHANGED);
        assertThat(second.message()).contains("70.00 EUR is refundable", key("first") + " (30.00 EUR, succeeded)");
        assertThat(askHavingSeen("first", 3_000, 10_000)).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(paid()).containsExactly(3_000L);
    }

    @Test
    void rejected_request_stays_rejected_even_if_the_balance_is_restored() {
        register();
        long first = job(askHavingSeen("first", 3_000, 10_000));
        isDown = true;
        askHavingSeen("second", 3_000, 10_000);
        isDown = false;

        assertThat(store.cancel(store.rows.key(first))).isInstanceOf(CancellationResult.Cancelled.class);

        assertThat(askHavingSeen("second", 3_000, 10_000)).hasFieldOrPropertyWithValue("code", BALANCE_CHANGED);
    }

    @Test
    void balance_that_the_caller_expects_is_compared_with_fresh_data_from_the_provider() {
        registrations.register(payment(id, euros(4_000)));
        provider.make(null, 500);

        assertThat(work(job(askHavingSeen("first", 3_000, 9_500)))).isEqualTo("succeeded");
    }
}
