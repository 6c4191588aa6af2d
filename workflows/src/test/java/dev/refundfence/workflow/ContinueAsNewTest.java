package dev.refundfence.workflow;

import static dev.refundfence.workflow.Given.DAY;
import static dev.refundfence.workflow.Given.away;
import static dev.refundfence.workflow.Given.inReview;
import static dev.refundfence.workflow.Given.unclaimed;
import static dev.refundfence.workflow.Given.waiting;
import static dev.refundfence.workflow.Stage.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.ClaimAnswer.Result;
import dev.refundfence.workflow.contract.RefundResult;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A long history goes on in a new run. */
@Tag("service")
@Timeout(60)
class ContinueAsNewTest {

    private final Script script = new Script();

    @AutoClose
    private final Stage stage = Stage.real(script);

    @ParameterizedTest
    @EnumSource(names = {"IN_REVIEW", "NEEDS_GATE"})
    void the_new_run_knows_its_refund_and_waits_on(Result why) {
        script.on("claim", unclaimed(why, inReview())).on("gate", away(DAY));
        WorkflowStub first = stage.start(stage.order);
        stage.awaitRest();

        // The server asks for a new run at 4 MiB of history.
        for (int call = 0; call < 4; call++) {
            stage.newest().signal("wake", "x".repeat(1_100_000));
        }
        until(() -> !stage.newest().describe().getExecution().equals(first.getExecution()));
        stage.awaitRest();
        script.stored(waiting(Duration.ZERO));
        stage.wake();

        assertThat(first.getResult(RefundResult.class).state()).isEqualTo("succeeded");
        assertThat(script.steps()).containsOnlyOnce("accept");
        assertThat(stage.history()
                        .getEvents()
                        .getFirst()
                        .getWorkflowExecutionStartedEventAttributes()
                        .getMemo()
                        .getFieldsMap())
                .containsKeys("refund", "now");
    }
}
