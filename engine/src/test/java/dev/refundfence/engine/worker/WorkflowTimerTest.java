package dev.refundfence.engine.worker;

import static dev.refundfence.engine.refund.Schedule.WORKFLOW_HEAD_START;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The dispatcher acts at {@code due_at}. That is three seconds after the workflow's own timer (its head start), unless the workflow does
 * not know when the refund is due.
 */
@Tag("service")
class WorkflowTimerTest {
    private static final Duration AN_HOUR = Duration.ofHours(1);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @Test
    void dispatcher_gives_the_workflow_time_to_wake_up_by_itself() {
        RefundJobsRecord row = store.rows.job(rescheduledBy(AN_HOUR).jobId());

        assertThat(row.getDueAt()).isEqualTo(row.getNextRunAt().plus(WORKFLOW_HEAD_START));
    }

    @Test
    void refund_rescheduled_without_delay_can_be_dispatched_immediately() {
        RefundJobsRecord row = store.rows.job(rescheduledBy(Duration.ZERO).jobId());

        assertThat(row.getDueAt()).isEqualTo(row.getNextRunAt());
    }

    @Test
    void claiming_refund_early_does_not_change_its_due_time() {
        long job = rescheduledBy(AN_HOUR).jobId();
        Instant dueAt = store.rows.job(job).getDueAt();

        assertThat(store.claim(job).result()).isEqualTo(ClaimResult.Status.NOT_DUE);

        assertThat(store.rows.job(job).getDueAt()).isEqualTo(dueAt);
    }

    @Test
    void success_webhook_makes_rescheduled_refund_due_immediately() {
        Fence fence = rescheduledBy(AN_HOUR);

        store.storeWebhook(fence.jobId(), StoreFixture.succeeded(fence), true);

        assertThat(store.rows.dueLane(fence.jobId())).isNotNull();
    }

    @Test
    void claimed_refund_becomes_due_again_when_its_lease_expires() {
        long job = rescheduledBy(AN_HOUR).jobId();
        store.rows.changeTime(job, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6)");

        store.claimed(job);

        RefundJobsRecord row = store.rows.job(job);
        assertThat(row.getDueAt()).isEqualTo(row.getLeaseUntil());
    }

    @Test
    void dispatcher_gives_a_workflow_time_to_claim_its_new_refund() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);

        store.refundIntake.accept(request, RequestSource.OWN_WORKFLOW);

        RefundJobsRecord row = store.rows.job(store.rows.jobId(request.key()));
        assertThat(row.getDueAt()).isEqualTo(row.getCreatedAt().plus(WORKFLOW_HEAD_START));
    }

    private Fence rescheduledBy(Duration wait) {
        Fence fence = store.newStartedSend();
        store.write(fence, new Decision.Reschedule(NextAction.RECONCILE, wait, Decision.Explanation.because("later")));
        return fence;
    }
}
