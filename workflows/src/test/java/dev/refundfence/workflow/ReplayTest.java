package dev.refundfence.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.refundfence.services.Folders;
import dev.refundfence.workflow.contract.TaskQueues;
import io.temporal.api.history.v1.History;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.common.WorkflowExecutionHistory;
import io.temporal.common.converter.EncodedValues;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.workflow.DynamicWorkflow;
import io.temporal.workflow.Workflow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * A refund can wait for weeks, so new code must be able to replay histories recorded by older code. CONTRIBUTING.md explains how to record
 * them again.
 */
class ReplayTest {
    static final Path HISTORIES = Folders.home().resolve("workflows/src/test/resources/histories");

    @AutoClose
    private final TestWorkflowEnvironment temporal = TestServer.newEnvironment();

    /** Includes the subfolders, which have the histories of released versions. */
    static List<Path> histories() throws IOException {
        try (Stream<Path> files = Files.walk(HISTORIES)) {
            return files.filter(Files::isRegularFile)
                    .map(HISTORIES::relativize)
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("histories")
    void current_code_can_replay_recorded_workflow_histories(Path file) throws Exception {
        replay(file, RefundWorkflowImpl.class);
    }

    @Test
    void replay_fails_when_workflow_steps_have_changed() {
        assertThatThrownBy(() -> replay(Path.of("paid.json"), SleepsFirst.class))
                .hasStackTraceContaining("NonDeterministicException");
    }

    /**
     * When the SDK evicts an unfinished run, it logs a warning for each cancelled timer whose failure was never handled. This history
     * contains a cancelled timer, and its replay ends with an eviction.
     */
    @Test
    void replaying_history_with_cancelled_timer_logs_no_warning() throws Exception {
        var log = new ListAppender<ILoggingEvent>();
        var sdk = (Logger) LoggerFactory.getLogger("io.temporal.internal.sync");
        log.start();
        sdk.addAppender(log);
        sdk.setLevel(Level.WARN);
        try {
            replay(Path.of("too-late-cancel.json"), RefundWorkflowImpl.class);
        } finally {
            sdk.setLevel(null);
            sdk.detachAppender(log);
        }

        assertThat(log.list).isEmpty();
    }

    private void replay(Path file, Class<?> implementation) throws Exception {
        List<HistoryEvent> events =
                WorkflowExecutionHistory.fromJson(Files.readString(HISTORIES.resolve(file))).getEvents().stream()
                        // The SDK cannot replay this event. The steps before it are still checked.
                        .filter(event -> !event.hasWorkflowExecutionTerminatedEventAttributes())
                        .toList();
        String workflowId =
                events.getFirst().getWorkflowExecutionStartedEventAttributes().getWorkflowId();
        Worker worker = temporal.newWorker(TaskQueues.REFUNDS);
        worker.registerWorkflowImplementationTypes(implementation);
        worker.replayWorkflowExecution(new WorkflowExecutionHistory(
                History.newBuilder().addAllEvents(events).build(), workflowId));
    }

    public static final class SleepsFirst implements DynamicWorkflow {
        @Override
        public Object execute(EncodedValues arguments) {
            Workflow.sleep(Duration.ofSeconds(1));
            return null;
        }
    }
}
