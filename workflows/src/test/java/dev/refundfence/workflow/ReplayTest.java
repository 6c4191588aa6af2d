package dev.refundfence.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundView;
import dev.refundfence.workflow.contract.RefundWorkflow;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.workflow.Workflow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A refund may wait for weeks, so new code must replay the histories that older code wrote. */
class ReplayTest {

    @AutoClose
    private static final TestWorkflowEnvironment ENVIRONMENT =
            TestWorkflowEnvironment.newInstance(TestEnvironmentOptions.newBuilder()
                    .setWorkflowClientOptions(ScriptedWorkers.CLIENT)
                    .build());

    private static final Pattern IDENTITY = Pattern.compile("\"identity\": \"([^\"]*)\"");
    private static final Pattern PAYLOAD = Pattern.compile("\"data\": \"([A-Za-z0-9+/]*)");
    private static final Pattern PATH = Pattern.compile("\\W/(home|Users|root|tmp|var|usr|opt)/");

    @ParameterizedTest
    @MethodSource("dev.refundfence.workflow.Histories#all")
    void a_recorded_history_replays_with_the_code_of_today(String name) throws Exception {
        replay(name, ScriptedWorkers.WORKFLOWS.toArray(Class<?>[]::new));
    }

    @Test
    void a_history_does_not_replay_with_code_that_does_other_steps() {
        assertThatThrownBy(() -> replay(RecordedScenario.PAID_AT_ONCE.file(), WaitsFirst.class))
                .hasStackTraceContaining("NonDeterministicException");
    }

    @Test
    void every_workflow_type_and_every_scenario_has_a_history() throws IOException {
        StringBuilder all = new StringBuilder();
        for (String name : Histories.all()) {
            all.append(Histories.read(name));
        }
        String[] sources = Histories.MODULE
                .resolve("src/main/java/dev/refundfence/workflow")
                .toFile()
                .list();

        assertThat(sources)
                .filteredOn(file -> file.endsWith("WorkflowImpl.java"))
                .isNotEmpty()
                .filteredOn(file -> all.indexOf('"' + file.replace("Impl.java", "\"")) < 0)
                .as("add a test to RealServerTest, and run %s", Histories.RECORD)
                .isEmpty();
        assertThat(Histories.all())
                .as("run %s", Histories.RECORD)
                .containsAll(Stream.of(RecordedScenario.values())
                        .map(RecordedScenario::file)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("dev.refundfence.workflow.Histories#all")
    void a_history_names_no_host_and_no_path(String name) throws IOException {
        String json = Histories.read(name);

        // Temporal's default identity holds the host's name.
        assertThat(IDENTITY.matcher(json).results().map(found -> found.group(1)))
                .isSubsetOf("recorder", "shop");
        assertThat(PATH.matcher(json).results().map(MatchResult::group)).isEmpty();
        assertThat(PAYLOAD.matcher(json).results())
                .map(found -> new String(Base64.getDecoder().decode(found.group(1)), StandardCharsets.UTF_8))
                .noneMatch(PATH.asPredicate());
    }

    private static void replay(String name, Class<?>... implementations) throws Exception {
        Worker worker = ENVIRONMENT.newWorker(name + " " + implementations[0].getSimpleName());
        worker.registerWorkflowImplementationTypes(implementations);
        String json = Histories.read(name);
        String id = WorkflowExecutionHistory.fromJson(json)
                .getEvents()
                .getFirst()
                .getWorkflowExecutionStartedEventAttributes()
                .getWorkflowId();
        worker.replayWorkflowExecution(WorkflowExecutionHistory.fromJson(json, id));
    }

    /** An incompatible workflow: it waits before it claims. */
    public static final class WaitsFirst implements RefundWorkflow {

        @Override
        public RefundResult run(RefundRequest request) {
            Workflow.sleep(Duration.ofSeconds(1));
            throw new UnsupportedOperationException("never reached in this test");
        }

        @Override
        public AcceptResult accept(RefundRequest request) {
            return new AcceptResult(AcceptResult.ACCEPTED, null, null, null);
        }

        @Override
        public CancelResult cancel(@Nullable String signature, @Nullable String operationKey) {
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
