package dev.refundfence.engine.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The provider has declined a refund because the payment is not captured yet. The caller can cancel the refund, unless there is any sign
 * that it was paid.
 */
@Tag("service")
class CancelAfterDeclineTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private long job;

    @BeforeEach
    void declineRefund() {
        Fence fence = store.newStartedSend();
        store.storeResponse(
                fence, NextAction.SEND, new ProviderOutcome.Declined("early", ReviewReason.NOT_CAPTURED, false));
        store.write(
                fence,
                new Decision.Reschedule(NextAction.SEND, Duration.ofHours(1), Decision.Explanation.because("early")));
        job = fence.jobId();
    }

    @Test
    void declined_refund_can_be_cancelled() {
        assertThat(cancel()).isInstanceOf(CancellationResult.Cancelled.class);
    }

    @Test
    void declined_refund_cannot_be_cancelled_while_webhook_awaits_verification() {
        reportWithoutLookup(new ProviderOutcome.Unknown("an unknown word"));

        assertThat(cancel()).isInstanceOf(CancellationResult.InProgress.class);
    }

    @Test
    void declined_refund_cannot_be_cancelled_if_provider_reports_it_paid() {
        reportWithoutLookup(new ProviderOutcome.Succeeded("pr-1"));
        store.rows.execute("DELETE FROM unread_evidence");

        assertThat(cancel()).isInstanceOf(CancellationResult.InProgress.class);
    }

    /**
     * A webhook also makes a lookup the next step, which is enough to prevent a cancel. Undo that, so that the test covers the other
     * checks.
     */
    private void reportWithoutLookup(ProviderOutcome outcome) {
        store.storeWebhook(job, outcome, false);
        store.rows.execute("UPDATE refund_jobs SET next_action = 'send' WHERE id = " + job);
    }

    private CancellationResult cancel() {
        return store.cancel(store.rows.key(job));
    }
}
