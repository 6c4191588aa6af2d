package dev.refundfence.engine.intake;

import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;
import static dev.refundfence.refund.ClaimResult.Status.CLAIMED;
import static dev.refundfence.refund.ClaimResult.Status.CLOSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.ExpectedVersion;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.CancellationResult.AlreadySent;
import dev.refundfence.refund.CancellationResult.Cancelled;
import dev.refundfence.refund.CancellationResult.Closed;
import dev.refundfence.refund.CancellationResult.InProgress;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class CancellationsTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private static RefundKey key(long job) {
        return store.rows.key(job);
    }

    private static CancellationResult cancel(long job) {
        return store.cancel(key(job));
    }

    @Test
    void cancelling_a_refund_releases_its_reserved_amount_and_publishes_an_event() {
        long job = store.accepted();
        Cancelled cancelled = (Cancelled) cancel(job);
        assertThat(cancelled.status().state()).isEqualTo(RefundState.CANCELLED);
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
        assertThat(store.rows.job(job).getClosedAt()).isNotNull();
        assertThat(store.rows.events(job)).containsExactly("refund.accepted", "refund.cancelled");
        assertThat(store.claim(job).result()).isEqualTo(CLOSED);
    }

    @Test
    void repeated_cancel_returns_same_result() {
        long job = store.accepted();
        CancellationResult first = cancel(job);
        RefundJobsRecord before = store.rows.job(job);
        assertThat(cancel(job)).isEqualTo(first);
        assertThat(store.rows.job(job)).isEqualTo(before);
        assertThat(store.rows.causes(job)).containsExactly("accepted", "cancelled");
    }

    @Test
    void cancelling_claimed_refund_tells_caller_to_retry_later() {
        Fence fence = store.newClaim();
        InProgress wait = (InProgress) cancel(fence.jobId());
        assertThat(wait.retryAfter()).isBetween(Duration.ofSeconds(1), Duration.ofSeconds(30));
        assertThat(store.rows.job(fence.jobId()).getState()).isEqualTo(RefundState.RUNNING);
    }

    @Test
    void cancel_of_finished_refund_returns_its_state() {
        ExpectedVersion success = store.closedAsSucceeded();
        assertThat(cancel(success.jobId()))
                .isInstanceOfSatisfying(
                        Closed.class, c -> assertThat(c.status().state()).isEqualTo(RefundState.SUCCEEDED));
    }

    @Test
    void caller_can_cancel_only_its_own_refunds() {
        long job = store.accepted();
        RefundKey foreign = new RefundKey(new Caller("other"), key(job).operationKey());

        assertThat(store.cancel(foreign)).isInstanceOf(CancellationResult.CancelledBeforeRequest.class);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.READY);
    }

    @Test
    void operator_can_cancel_refund_on_hold() {
        String payment = store.payment();
        store.disputes.setDisputed(StoreFixture.SHOP, payment, true);
        long job = store.accepted(payment);

        assertThat(store.cancels.cancel(key(job), new Canceller.Operator("ann")))
                .isInstanceOf(Cancelled.class);

        store.disputes.setDisputed(StoreFixture.SHOP, payment, false);
        assertThat(store.claim(job).result()).isEqualTo(CLOSED);
        assertThat(store.rows.events(job)).endsWith("refund.cancelled");
        assertThat(store.rows.transitions(job).getLast().getActor()).isEqualTo("ann");
    }

    @Test
    void operator_cannot_cancel_when_send_outcome_is_unknown() {
        long job = store.inReview().jobId();

        assertThat(store.cancels.cancel(key(job), new Canceller.Operator("ann")))
                .isInstanceOf(AlreadySent.class);
    }

    @Test
    void repeated_cancellation_by_a_workflow_is_audited_only_once() {
        long job = store.accepted();

        assertThat(store.cancels.cancel(key(job), Canceller.WORKFLOW)).isInstanceOf(Cancelled.class);
        assertThat(store.cancels.cancel(key(job), Canceller.WORKFLOW)).isInstanceOf(Cancelled.class);

        assertThat(auditLog(job)).containsExactly("Temporal user: cancel_refund");
        assertThat(store.rows.transitions(job).getLast().getActor()).isEqualTo("Temporal user");
        assertThat(store.rows.events(job)).containsExactly("refund.accepted", "refund.cancelled");
    }

    @Test
    void workflow_is_not_signalled_about_its_own_cancellation() {
        long job = store.accepted();

        store.cancels.cancel(key(job), Canceller.WORKFLOW);

        assertThat(store.rows.job(job).getDueAt()).isNull();
    }

    @Test
    void workflow_cannot_cancel_refund_after_it_was_sent() {
        long sending = store.newStartedSend().jobId();
        long paid = store.closedAsSucceeded().jobId();
        RefundJobsRecord before = store.rows.job(sending);

        assertThat(store.cancels.cancel(key(sending), Canceller.WORKFLOW)).isInstanceOf(AlreadySent.class);
        assertThat(store.cancels.cancel(key(paid), Canceller.WORKFLOW)).isInstanceOf(Closed.class);

        assertThat(store.rows.job(sending)).isEqualTo(before);
        assertThat(auditLog(sending)).isEmpty();
        assertThat(auditLog(paid)).isEmpty();
    }

    private static List<String> auditLog(long job) {
        String operationKey = key(job).operationKey().value();
        return store.transactions.read(sql -> sql.selectFrom(OPERATOR_ACTIONS)
                .where(OPERATOR_ACTIONS.OPERATION_KEY.eq(operationKey))
                .fetch(row -> row.getOperator() + ": " + row.getAction()));
    }

    @RepeatedTest(5)
    void concurrent_claim_and_cancel_have_one_winner() {
        long job = store.accepted();
        List<Object> results = Concurrently.run(List.of(() -> store.claim(job), () -> cancel(job)));
        boolean claimed = ((ClaimResult) results.get(0)).result() == CLAIMED;
        boolean cancelled = results.get(1) instanceof Cancelled;
        assertThat(claimed).isNotEqualTo(cancelled);
        assertThat(store.rows.job(job).getState().word()).isEqualTo(cancelled ? "cancelled" : "running");
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isEqualTo(cancelled ? 0 : 1_500);
    }
}
