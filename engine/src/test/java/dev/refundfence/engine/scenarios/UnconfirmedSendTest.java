package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund.Status;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Our send is slow. A refund that support made by hand under its key is taken for it, and fails. Then the shop asks again. */
@Tag("service")
@Tag("slow")
class UnconfirmedSendTest extends ReadablePayment {

    @ParameterizedTest
    @EnumSource(names = {"FAILED", "SUCCEEDED"})
    void retry_is_not_sent_if_the_timed_out_request_reaches_the_provider_after_all(Status firstSeenAs) {
        long first = endedByAnotherRefund(firstSeenAs);
        long retry = books.accept(3_000);
        assertThat(turn(retry)).isEqualTo("ready");

        provider.make(store.rows.job(first).getProviderKey(), 3_000);
        store.rows.backdateSends(first, "61 MINUTE");
        assertThat(turn(retry)).isEqualTo("ready");
        books.lookUp();

        assertThat(turn(retry)).isEqualTo("manual_review");
        assertThat(paid()).isEqualTo(3_000);
    }

    @Test
    void retry_is_sent_once_timed_out_request_can_no_longer_arrive() {
        visibilityDelay = Duration.ofMinutes(5);
        long first = endedByAnotherRefund(Status.FAILED);
        long retry = books.accept(3_000);

        store.rows.backdateSends(first, "61 MINUTE");
        assertThat(turn(retry)).isEqualTo("ready");

        store.rows.backdateSends(first, "66 MINUTE");
        assertThat(turn(retry)).isEqualTo("succeeded");
        assertThat(paid()).isEqualTo(3_000);
    }

    @Test
    void manual_payout_waits_while_timed_out_request_could_still_arrive() {
        long first = endedByAnotherRefund(Status.FAILED);
        long retry = books.accept(3_000);
        putInReview(retry);

        assertTransferIsRejected(retry, Obstacle.MAY_BE_PAID);

        store.rows.backdateSends(first, "61 MINUTE");
        assertThat(proposeTransfer(retry)).isNotInstanceOf(ResolutionResult.Rejected.class);
    }

    @Test
    void declined_refund_does_not_delay_the_next_refund() {
        rejection = new ProviderOutcome.Declined("card_gone");
        assertThat(turn(books.accept(3_000))).isEqualTo("failed");
        rejection = null;

        assertThat(turn(books.accept(3_000))).isEqualTo("succeeded");
    }

    private long endedByAnotherRefund(Status firstSeenAs) {
        rejection = new ProviderOutcome.Unknown("timeout");
        long job = books.accept(3_000);
        turn(job);
        rejection = null;
        var byHand = provider.make(store.rows.job(job).getProviderKey(), 3_000);
        byHand.status = firstSeenAs;
        turn(job);
        byHand.status = Status.FAILED;
        books.tell(provider.event(byHand, DashboardProvider.Form.FULL));
        books.lookUp();
        assertThat(store.rows.job(job).getEndedUnpaid()).isTrue();
        return job;
    }

    private long paid() {
        return provider.refunds.stream()
                .mapToLong(DashboardProvider.Refund::gone)
                .sum();
    }
}
