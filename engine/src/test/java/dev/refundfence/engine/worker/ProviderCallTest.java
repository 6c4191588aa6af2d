package dev.refundfence.engine.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.LossyDataSource;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class ProviderCallTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final ScriptedGateway provider = new ScriptedGateway();
    private final LossyDataSource database = new LossyDataSource(store.pool);
    private final Worker worker = new Worker(database.dataSource(), provider);

    @AfterEach
    void resume() {
        store.rows.resumeSends();
    }

    @Test
    void money_paid_is_recorded_even_if_the_refund_row_disappears_during_the_call() {
        Fence fence = store.newClaim();
        String payment = store.rows.job(fence.jobId()).getPaymentId();
        provider.onNextCall(send -> {
            store.asOwner("DELETE FROM refund_jobs WHERE id = " + fence.jobId());
            return provider.carryOut(send);
        });
        ProviderOutcome outcome = worker.send(fence);
        assertThat(store.payments.externalMoney(StoreFixture.SHOP, payment, 10))
                .extracting(entry -> entry.outflow().reference())
                .containsExactly(outcome.namedRefundId());
    }

    @Test
    void lost_response_is_recorded_as_unknown_outcome() {
        Fence fence = store.newClaim();
        provider.losesNextResponse();
        assertThat(worker.send(fence)).isEqualTo(new Unknown("cut_after_succeeded"));
        assertThat(store.rows.observations(fence.jobId())).isEmpty();
        assertThat(store.rows.attempt(fence).getOutcome()).isEqualTo(OutcomeKind.UNKNOWN);
    }

    @Test
    void worker_that_stalls_past_time_limit_does_not_send_refund() {
        assertThat(sendAfterStalling(ProviderContract.MAX_START_DELAY.plusNanos(1)))
                .isEqualTo(new ProviderOutcome.NotSent(
                        StopReason.STALLED, "the worker stalled before it could call the provider", null));
        assertThat(provider.requests()).isEmpty();
    }

    @Test
    void worker_that_stalls_exactly_to_the_time_limit_still_sends_the_refund() {
        assertThat(sendAfterStalling(ProviderContract.MAX_START_DELAY)).isInstanceOf(Succeeded.class);
        assertThat(provider.requests()).hasSize(1);
    }

    @Test
    void refund_is_not_sent_if_recording_the_call_took_too_long() {
        Fence fence = store.newClaim();
        try (Paused<ProviderOutcome> slow = Paused.at(PausePoint.ROW_LOCKED, () -> worker.send(fence))) {
            worker.stalls(ProviderContract.MAX_START_DELAY.plusNanos(1));
            assertThat(slow.goOn())
                    .isEqualTo(new ProviderOutcome.NotSent(
                            StopReason.STALLED, "the worker stalled before it could call the provider", null));
        }
        assertThat(provider.requests()).isEmpty();
    }

    private ProviderOutcome sendAfterStalling(Duration stall) {
        Fence fence = store.newClaim();
        try (Paused<ProviderOutcome> begun = Paused.at(PausePoint.CALL_BEGUN, () -> worker.send(fence))) {
            worker.stalls(stall);
            return begun.goOn();
        }
    }

    @Test
    void duplicate_activity_does_not_call_provider_again() {
        Fence fence = store.newClaim();
        try (Paused<ProviderOutcome> first = Paused.at(PausePoint.BEFORE_REQUEST, () -> worker.send(fence))) {
            assertThat(worker.send(fence)).isEqualTo(new Unknown("already_sent"));
            assertThat(provider.requests()).isEmpty();
            first.goOn();
        }
        assertThat(worker.send(fence)).isEqualTo(new Unknown("already_sent"));
        assertThat(provider.requests()).hasSize(1);
    }

    @Test
    void superseded_worker_does_not_call_the_provider() {
        Fence old = store.newClaim();
        store.takeOver(old);

        assertThat(worker.send(old)).isNull();
        assertThat(provider.requests()).isEmpty();
    }

    @Test
    void request_that_cannot_be_built_is_not_sent() {
        Fence fence = store.newClaim();
        provider.cannotRender();
        assertThat(worker.send(fence)).isEqualTo(new NotSent(StopReason.REQUEST_INVALID));
        assertThat(provider.requests()).isEmpty();
        assertThat(store.rows.attempt(fence).getCalledAt()).isNull();
        assertThat(store.rows.job(fence.jobId()).getFirstSentAt()).isNull();
    }

    @Test
    void refund_is_not_sent_if_its_stored_request_is_corrupt() {
        Fence fence = store.newClaim();
        long job = fence.jobId();
        store.asOwner("UPDATE refund_jobs SET sent_request = 'refund of another payment' WHERE id = " + job);

        worker.sendAndWrite(fence);

        assertThat(provider.requests()).isEmpty();
        assertThat(store.rows.job(job).getFirstSentAt()).isNull();
        assertThat(store.rows.job(job).getPendingReason())
                .isEqualTo("not sent: the stored request does not match the refund");
    }

    @Test
    void provider_is_paused_after_an_authentication_error_but_not_after_throttling() {
        ProviderControls switches = store.engine.providerControls;
        provider.onNextCall(send -> ScriptedGateway.silence(new NotSent("rate_limited")));
        worker.send(store.newClaim());
        assertThat(switches.get(StoreFixture.LEDGER).sendsPaused()).isFalse();
        provider.onNextCall(send -> ScriptedGateway.silence(new NotSent(StopReason.CREDENTIALS_REJECTED)));
        worker.send(store.newClaim());
        assertThat(switches.get(StoreFixture.LEDGER).pauseReason()).isEqualTo("credentials_rejected");
    }
}
