package dev.refundfence.engine.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The provider has rejected a refund for a missing capture. Its caller may cancel it, unless anything suggests that it was paid. */
@Tag("service")
class CancelAfterDeclineTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private long job;

    @BeforeEach
    void reject() {
        Fence fence = store.sending();
        store.answered(fence, NextAction.SEND, new ProviderOutcome.Declined("early", ReviewReason.NOT_CAPTURED, false));
        store.write(
                fence,
                new Decision.Reschedule(NextAction.SEND, Duration.ofHours(1), Decision.Explanation.because("early")));
        job = fence.jobId();
    }

    @Test
    void it_is_cancelled() {
        assertThat(cancel()).isInstanceOf(CancellationResult.Cancelled.class);
    }

    @Test
    void but_not_before_a_webhook_about_it_is_checked() {
        reportWithoutLookup(new ProviderOutcome.Unknown("an unknown word"));

        assertThat(cancel()).isInstanceOf(CancellationResult.InProgress.class);
    }

    @Test
    void nor_while_a_payout_is_recorded_under_its_key() {
        reportWithoutLookup(new ProviderOutcome.Succeeded("pr-1"));
        store.rows.execute("DELETE FROM unread_evidence");

        assertThat(cancel()).isInstanceOf(CancellationResult.InProgress.class);
    }

    /** A webhook also makes a lookup the next step, which alone prevents a cancel. That is undone here. */
    private void reportWithoutLookup(ProviderOutcome outcome) {
        store.evidenceArrived(job, outcome, false);
        store.rows.execute("UPDATE refund_jobs SET next_action = 'send' WHERE id = " + job);
    }

    private CancellationResult cancel() {
        return store.cancels.cancel(store.rows.key(job));
    }
}
