package dev.refundfence.engine.scenarios;

import static dev.refundfence.refund.RejectionCode.BALANCE_CHANGED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.IntakeResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A request that says which balance its sender has seen is paid only from that balance. */
@Tag("service")
@Tag("slow")
class SeenBalanceTest extends PaymentWithAPast {

    @Test
    void repeated_request_with_new_key_is_rejected_because_expected_balance_changed() {
        register();
        work(job(askHavingSeen("first", 3_000, 10_000)));

        var second = (IntakeResult.Rejected) askHavingSeen("second", 3_000, 10_000);

        assertThat(second.code()).isEqualTo(BALANCE_CHANGED);
        assertThat(second.message()).contains("70.00 EUR is refundable", key("first") + " (30.00 EUR, succeeded)");
        assertThat(askHavingSeen("first", 3_000, 10_000)).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(paid()).containsExactly(3_000L);
    }

    @Test
    void request_rejected_for_outdated_balance_stays_rejected_even_if_balance_matches_again() {
        register();
        long first = job(askHavingSeen("first", 3_000, 10_000));
        isDown = true;
        askHavingSeen("second", 3_000, 10_000);
        isDown = false;

        assertThat(new Cancellations(store.transactions).cancel(store.rows.key(first)))
                .isInstanceOf(CancellationResult.Cancelled.class);

        assertThat(askHavingSeen("second", 3_000, 10_000)).hasFieldOrPropertyWithValue("code", BALANCE_CHANGED);
    }

    @Test
    void request_is_accepted_if_expected_balance_matches_providers_but_not_ours() {
        registrations.register(payment(id, euros(4_000)));
        provider.make(null, 500);

        assertThat(work(job(askHavingSeen("first", 3_000, 9_500)))).isEqualTo("succeeded");
    }
}
