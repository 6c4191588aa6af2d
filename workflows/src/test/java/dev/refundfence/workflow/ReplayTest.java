package dev.refundfence.workflow;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.workflow.contract.RefundOrder;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.testing.WorkflowReplayer;
import io.temporal.worker.Worker;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A refund may wait for weeks, so every later version must replay the histories of a released one. */
class ReplayTest {

    @AutoClose
    private static final TestWorkflowEnvironment ENVIRONMENT =
            TestWorkflowEnvironment.newInstance(TestEnvironmentOptions.newBuilder()
                    .setWorkflowClientOptions(ScriptedWorkers.CLIENT)
                    .build());

    @ParameterizedTest
    @EnumSource
    void a_recorded_history_replays_with_the_code_of_today(RecordedScenario path) throws Exception {
        replay(path, RefundWorkflowImpl.class);
    }

    @Test
    void a_history_does_not_replay_with_code_that_does_other_steps() {
        assertThatThrownBy(() -> replay(RecordedScenario.PAID_AT_ONCE, WaitsFirst.class))
                .hasStackTraceContaining("NonDeterministicException");
    }

    private static void replay(RecordedScenario path, Class<?> implementation) throws Exception {
        Worker worker = ENVIRONMENT.newWorker(path + " " + implementation.getSimpleName());
        worker.registerWorkflowImplementationTypes(implementation);
        WorkflowReplayer.replayWorkflowExecutionFromResource("histories/0.1.0/" + path.file(), worker);
    }

    /** An incompatible workflow: it waits before it claims. */
    public static final class WaitsFirst implements RefundWorkflow {

        @Override
        public RefundResult run(RefundOrder order) {
            Workflow.sleep(Duration.ofSeconds(1));
            return new RefundResult("succeeded", null, null);
        }

        @Override
        public AcceptResult accept(RefundOrder order) {
            return new AcceptResult(AcceptResult.ACCEPTED, null, null, null);
        }

        @Override
        public CancelResult cancel(@Nullable String signature) {
            throw new UnsupportedOperationException("never sent in this test");
        }

        @Override
        public void wake() {
            throw new UnsupportedOperationException("never sent in this test");
        }

        @Override
        public RefundView status() {
            throw new UnsupportedOperationException("never asked in this test");
        }
    }
}
