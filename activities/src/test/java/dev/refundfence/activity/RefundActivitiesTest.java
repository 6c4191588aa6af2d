package dev.refundfence.activity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.LossyDataSource;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.refund.OutcomeColumns;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.engine.worker.Worker;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundActivities.CancelResult;
import dev.refundfence.workflow.contract.RefundRequest;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import java.util.EnumMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the activities in Temporal's test environment, with a real database and a scripted provider. */
@Tag("service")
class RefundActivitiesTest {
    private static final Permits PERMITS = new Permits(StoreFixture.LEDGER, 1);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    @AutoClose
    private final ActivityCaller temporal = new ActivityCaller();

    private final LossyDataSource database = new LossyDataSource(store.pool);
    private final ScriptedGateway provider = new ScriptedGateway();
    private RefundActivities activities;

    @BeforeEach
    void registerActivities() {
        var worker = new Worker(database.dataSource(), provider);
        Engine engine = worker.engine;
        activities = temporal.start(new RefundActivitiesImpl(
                WorkflowRequestsTest.requests(engine, true),
                new WorkflowCancels(engine.refunds),
                engine.claims,
                engine.admissions,
                worker.balances,
                engine.workerSteps,
                key -> "/desk/" + key));
    }

    @Test
    void claim_result_includes_a_link_to_the_refund_on_the_desk() {
        var accepted = (IntakeResult.Accepted)
                activities.accept(RefundRequest.of("shop", "r-1", store.payment(), 1500, "EUR"));

        ClaimResult claim = activities.claim(store.rows.key(accepted.refund().jobId()), UUID.randomUUID());

        assertThat(claim.refund().amount()).isEqualTo(new Money(1500, "EUR"));
        assertThat(claim.deskUrl()).isEqualTo("/desk/shop/r-1");
    }

    @ParameterizedTest
    @CsvSource({
        "SUCCEEDED, COMPLETE, SUCCEEDED",
        "PENDING, RESCHEDULE, READY",
        "DECLINED, FAIL, FAILED",
        "MISMATCH, MANUAL_REVIEW, MANUAL_REVIEW"
    })
    void activity_cannot_record_a_result_that_contradicts_the_provider(
            OutcomeKind response, Verdict verdict, RefundState state) {
        Fence fence = store.newClaim();
        provider.onNextCall(send -> new ProviderResult(
                OutcomeColumns.toOutcome(response, "re_1", "words", null, false), new Response("200", null, "{}")));
        Map<Verdict, Function<Fence, WriteResult>> writes = new EnumMap<>(Map.of(
                Verdict.COMPLETE, activities::complete,
                Verdict.RESCHEDULE, activities::reschedule,
                Verdict.FAIL, activities::fail,
                Verdict.PAID_ANOTHER_WAY, activities::closeAsPaidAnotherWay,
                Verdict.MANUAL_REVIEW, activities::manualReview));

        assertThat(activities.send(fence, PERMITS).verdict()).isEqualTo(verdict);

        Function<Fence, WriteResult> matching = writes.remove(verdict);
        for (Function<Fence, WriteResult> other : writes.values()) {
            assertThat(other.apply(fence)).isEqualTo(WriteResult.verdictChanged(verdict));
        }
        assertThat(stateOf(fence)).isEqualTo(RefundState.RUNNING);
        assertThat(matching.apply(fence).result()).isEqualTo(WriteResult.Status.APPLIED);
        assertThat(stateOf(fence)).isEqualTo(state);
    }

    @Test
    void repeated_send_calls_the_provider_once() {
        Fence fence = store.newClaim();

        assertThat(activities.send(fence, PERMITS).verdict()).isEqualTo(Verdict.COMPLETE);
        assertThat(activities.send(fence, PERMITS).verdict()).isEqualTo(Verdict.COMPLETE);

        assertThat(provider.requests()).hasSize(1);
    }

    @Test
    void worker_cannot_send_or_write_after_another_takes_over() {
        Fence fence = store.newClaim();
        store.takeOver(fence);

        assertThat(activities.send(fence, PERMITS).verdict()).isEqualTo(Verdict.SUPERSEDED);
        assertThat(activities.reschedule(fence)).isEqualTo(WriteResult.SUPERSEDED);
        assertThat(provider.requests()).isEmpty();
    }

    @Test
    void refund_is_looked_up_after_provider_response_is_lost() {
        Fence send = store.newClaim();
        provider.losesNextResponse();
        assertThat(activities.send(send, PERMITS).verdict()).isEqualTo(Verdict.RESCHEDULE);
        assertThat(activities.reschedule(send).refund().nextAction()).isEqualTo(NextAction.RECONCILE);
        store.rows.makeDue(send.jobId());

        Fence lookup = store.claimed(send.jobId());

        assertThat(activities.reconcile(lookup, PERMITS).verdict()).isEqualTo(Verdict.COMPLETE);
        assertThat(activities.complete(lookup).refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(provider.movements(store.rows.job(send.jobId()).getProviderKey()))
                .isEqualTo(1);
    }

    @Test
    void claimed_but_unsent_refund_can_be_cancelled() {
        Fence fence = store.newClaim();

        activities.reschedule(fence);

        assertThat(activities.cancel(keyOf(fence))).isEqualTo(CancelResult.CANCELLED);
        assertThat(activities.cancel(keyOf(fence))).isEqualTo(CancelResult.CANCELLED);
        assertThat(stateOf(fence)).isEqualTo(RefundState.CANCELLED);
        activities.send(fence, PERMITS);
        assertThat(provider.requests()).isEmpty();
    }

    @Test
    void cancel_is_too_late_once_send_starts() {
        Fence sending = store.newStartedSend();
        Fence paid = store.newClaim();
        activities.send(paid, PERMITS);
        activities.complete(paid);

        assertThat(activities.cancel(keyOf(sending))).isEqualTo(CancelResult.TOO_LATE);
        assertThat(activities.cancel(keyOf(paid))).isEqualTo(CancelResult.TOO_LATE);
    }

    @Test
    void cancelling_a_nonexistent_refund_does_not_report_success() {
        assertThat(activities.cancel(new RefundKey(StoreFixture.SHOP, new OperationKey("lost"))))
                .isEqualTo(CancelResult.TOO_LATE);
    }

    @Test
    void cancel_is_postponed_while_recovering_from_database_restore() {
        RefundKey key = store.rows.key(store.accepted());
        store.engine.recovery.start(new AuditInfo("ann", "restored a backup"));

        assertThat(activities.cancel(key)).isEqualTo(CancelResult.TRY_LATER);
    }

    @Test
    void activity_can_be_retried_if_commit_acknowledgement_is_lost() {
        Fence fence = store.newStartedSend();
        database.loseNextResponseTo("commit");

        assertRetryableFailure(() -> activities.reschedule(fence), "CommitUnknown");
        assertThat(activities.reschedule(fence).result()).isEqualTo(WriteResult.Status.ALREADY_APPLIED);
    }

    @Test
    void database_outage_is_retryable() {
        Fence fence = store.newStartedSend();
        database.refuseConnections(1);

        assertRetryableFailure(() -> activities.reschedule(fence), "DatabaseUnavailable");
    }

    private static void assertRetryableFailure(Executable activity, String type) {
        var failure = (ApplicationFailure)
                assertThrows(ActivityFailure.class, activity).getCause();
        assertThat(failure.getType()).isEqualTo(type);
        assertThat(failure.isNonRetryable()).isFalse();
    }

    private RefundKey keyOf(Fence fence) {
        return store.rows.key(fence.jobId());
    }

    private RefundState stateOf(Fence fence) {
        return store.rows.job(fence.jobId()).getState();
    }
}
