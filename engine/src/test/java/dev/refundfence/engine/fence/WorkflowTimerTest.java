package dev.refundfence.engine.fence;

import static dev.refundfence.engine.fence.LockedRefund.WORKFLOW_HEAD_START;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ValidRefundRequest;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The dispatcher acts at {@code due_at}. That is after the workflow's own timer, unless the workflow does not know the due time. */
@Tag("service")
class WorkflowTimerTest {
    private static final Duration AN_HOUR = Duration.ofHours(1);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @Test
    void timer_fires_before_the_dispatcher_acts() {
        RefundJobsRecord row = store.rows.job(rescheduledBy(AN_HOUR).jobId());

        assertThat(row.getDueAt()).isEqualTo(row.getNextRunAt().plus(WORKFLOW_HEAD_START));
    }

    @Test
    void no_head_start_without_a_wait() {
        RefundJobsRecord row = store.rows.job(rescheduledBy(Duration.ZERO).jobId());

        assertThat(row.getDueAt()).isEqualTo(row.getNextRunAt());
    }

    @Test
    void early_claim_keeps_the_head_start() {
        long job = rescheduledBy(AN_HOUR).jobId();
        Instant dueAt = store.rows.job(job).getDueAt();

        assertThat(store.claim(job).result()).isEqualTo(ClaimResult.Result.NOT_DUE);

        assertThat(store.rows.job(job).getDueAt()).isEqualTo(dueAt);
    }

    @Test
    void webhook_does_not_wait_for_the_timer() {
        Fence fence = rescheduledBy(AN_HOUR);

        store.evidenceArrived(fence.jobId(), StoreFixture.succeeded(fence), true);

        assertThat(store.rows.dueLane(fence.jobId())).isNotNull();
    }

    @Test
    void claimed_refund_is_due_when_its_lease_ends() {
        long job = rescheduledBy(AN_HOUR).jobId();
        store.rows.changeTime(job, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6)");

        store.claimed(job);

        RefundJobsRecord row = store.rows.job(job);
        assertThat(row.getDueAt()).isEqualTo(row.getLeaseUntil());
    }

    @Test
    void workflow_that_accepts_a_refund_gets_a_head_start() {
        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);

        store.acceptances.withoutWorkflowStart().accept(request);

        RefundJobsRecord row = store.rows.job(store.rows.jobId(request.key()));
        assertThat(row.getDueAt()).isEqualTo(row.getCreatedAt().plus(WORKFLOW_HEAD_START));
    }

    private Fence rescheduledBy(Duration wait) {
        Fence fence = store.sending();
        store.write(fence, new Decision.Reschedule(NextAction.RECONCILE, wait, Decision.Explanation.because("later")));
        return fence;
    }
}
