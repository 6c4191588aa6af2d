package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.DAY;
import static dev.refundfence.workflow.ActivityResults.databaseDown;
import static dev.refundfence.workflow.ActivityResults.inReview;
import static dev.refundfence.workflow.ActivityResults.unclaimed;
import static dev.refundfence.workflow.ActivityResults.waiting;
import static dev.refundfence.workflow.WorkflowFixture.until;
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
    private final WorkflowFixture fixture = WorkflowFixture.real(script);

    @ParameterizedTest
    @EnumSource(names = {"IN_REVIEW", "NEEDS_GATE"})
    void the_new_run_knows_its_refund_and_waits_on(Result why) {
        script.on("claim", unclaimed(why, inReview())).on("gate", databaseDown(DAY));
        WorkflowStub first = fixture.start(fixture.order);
        fixture.awaitIdle();

        // The server asks for a new run at 4 MiB of history.
        for (int call = 0; call < 4; call++) {
            fixture.newest().signal("wake", "x".repeat(1_100_000));
        }
        until(() -> !fixture.newest().describe().getExecution().equals(first.getExecution()));
        fixture.awaitIdle();
        script.stored(waiting(Duration.ZERO));
        fixture.wake();

        assertThat(first.getResult(RefundResult.class).state()).isEqualTo("succeeded");
        assertThat(script.steps()).containsOnlyOnce("accept");
        assertThat(fixture.history()
                        .getEvents()
                        .getFirst()
                        .getWorkflowExecutionStartedEventAttributes()
                        .getMemo()
                        .getFieldsMap())
                .containsKeys("refund", "now");
    }
}
