package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.due;
import static dev.refundfence.workflow.ActivityResults.unclaimed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.ClaimAnswer.Result;
import io.temporal.api.history.v1.HistoryEvent;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every recorded path on a real Temporal server. {@code -Dhistories.record=FOLDER} writes the histories there. */
@Tag("service")
@Timeout(60)
class RealServerTest {

    private final Script script = new Script();

    @AutoClose
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    @ParameterizedTest
    @EnumSource
    void the_path_ends_as_it_should(RecordedScenario path) throws IOException {
        path.walk(script, fixture);

        assertThat(fixture.result().state()).isEqualTo(path.state);
        String folder = System.getProperty("histories.record", "");
        if (!folder.isEmpty()) {
            Files.writeString(
                    java.nio.file.Path.of(folder, path.file()),
                    fixture.history().toJson(true) + "\n");
        }
    }

    @Test
    void claims_wait_at_the_gate_by_their_turn_and_their_caller() {
        script.on("claim", unclaimed(Result.NEEDS_GATE, due()));
        fixture.run();

        assertThat(fixture.events(HistoryEvent::hasActivityTaskScheduledEventAttributes))
                .map(event -> event.getActivityTaskScheduledEventAttributes().getPriority())
                .map(turn -> turn.getPriorityKey() + " " + turn.getFairnessKey())
                .containsExactly("3 shop");
    }
}
