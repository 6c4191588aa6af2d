package dev.refundfence.activity;

import static dev.refundfence.refund.WriteAnswer.Result.ALREADY_APPLIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.refundfence.engine.LossyDataSource;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.calls.ScriptedGateway;
import dev.refundfence.engine.fence.evidence.OutcomeColumns;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.provider.ProviderGateway.ProviderResult;
import dev.refundfence.provider.Reply;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundState;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundActivities.FailureTypes;
import dev.refundfence.workflow.contract.RefundDataConverter;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.failure.ActivityFailure;
import io.temporal.failure.ApplicationFailure;
import io.temporal.testing.TestActivityEnvironment;
import io.temporal.testing.TestEnvironmentOptions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The steps as Temporal's worker runs them. */
@Tag("service")
class StepRunnerTest {
    private static final Permits ONE_REQUEST = new Permits(StoreFixture.LEDGER, 1);
    private static final ScriptedGateway PROVIDER = new ScriptedGateway();
    private static StoreFixture store;
    private static LossyDataSource line;
    private static TestActivityEnvironment temporal;
    private static RefundActivities steps;

    @BeforeAll
    static void register() {
        store = StoreFixture.shared();
        line = new LossyDataSource(store.pool);
        temporal = TestActivityEnvironment.newInstance(TestEnvironmentOptions.newBuilder()
                .setWorkflowClientOptions(WorkflowClientOptions.newBuilder()
                        .setDataConverter(RefundDataConverter.create())
                        .build())
                .build());
        temporal.registerActivitiesImplementations(RealActivities.over(line.dataSource(), PROVIDER));
        steps = temporal.newActivityStub(RefundActivities.class);
    }

    @AfterAll
    static void close() {
        temporal.close();
        store.close();
    }

    private static ApplicationFailure failureOf(Fence fence) {
        return (ApplicationFailure) catchThrowableOfType(ActivityFailure.class, () -> steps.complete(fence))
                .getCause();
    }

    @Test
    void lost_answer_to_a_commit_is_a_failure_that_is_tried_again() {
        Fence fence = store.sending();
        line.loseNextAnswerTo("commit");
        ApplicationFailure failure = failureOf(fence);
        assertThat(failure.getType()).isEqualTo(FailureTypes.COMMIT_UNKNOWN);
        assertThat(failure.isNonRetryable()).isFalse();
        assertThat(steps.complete(fence).result()).isEqualTo(ALREADY_APPLIED);
    }

    @Test
    void database_that_is_away_is_a_failure_that_is_tried_again() {
        Fence fence = store.sending();
        line.refuseConnections(1);
        ApplicationFailure failure = failureOf(fence);
        assertThat(failure.getType()).isEqualTo(FailureTypes.DATABASE);
        assertThat(failure.isNonRetryable()).isFalse();
        assertThat(failure.getOriginalMessage()).isEqualTo("complete: nothing was committed: the database is away");
    }

    @Test
    void write_follows_the_stored_evidence_and_not_its_own_name() {
        assertThat(steps.complete(store.sending()).refund().state()).isEqualTo(RefundState.READY);
        assertThat(steps.fail(store.sending()).refund().state()).isEqualTo(RefundState.READY);
        Fence paid = store.held();
        steps.send(paid, ONE_REQUEST);
        assertThat(steps.manualReview(paid).refund().state()).isEqualTo(RefundState.SUCCEEDED);
    }

    @ParameterizedTest
    @CsvSource({"SUCCEEDED, COMPLETE", "PENDING, RESCHEDULE", "DECLINED, FAIL", "MISMATCH, MANUAL_REVIEW"})
    void call_names_the_write_that_follows_and_so_does_its_copy(OutcomeKind heard, CallReport.Verdict verdict) {
        Fence fence = store.held();
        PROVIDER.answersNext(send -> new ProviderResult(
                OutcomeColumns.toOutcome(heard, "pr-" + fence.jobId(), "words", null, false),
                new Reply("200", null, "{}")));
        assertThat(steps.send(fence, ONE_REQUEST).verdict()).isEqualTo(verdict);
        assertThat(steps.send(fence, ONE_REQUEST).verdict()).isEqualTo(verdict);
        store.takenOver(fence);
        assertThat(steps.send(fence, ONE_REQUEST).verdict()).isEqualTo(CallReport.Verdict.SUPERSEDED);
    }
}
