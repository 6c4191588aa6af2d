package dev.refundfence.workflow;

import static dev.refundfence.workflow.ActivityResults.due;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.workflow.contract.OutcomesWorkflow.OutcomesRequest;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.common.WorkflowExecutionHistory;
import java.io.IOException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every recorded path on a real Temporal server. {@code -Dhistories.record=true} records the histories again. */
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
        Histories.recordIfAsked(path.file(), fixture.history());
    }

    @Test
    void a_payment_is_registered() throws IOException {
        script.on("register", RegisterResult.of(RegisterResult.REGISTERED));
        WorkflowStub run = start(
                "PaymentWorkflow", new PaymentRequest("shop", "pay-1001", "ledger", null, "debit-1", 5000, "EUR"));

        assertThat(run.getResult(RegisterResult.class).answer()).isEqualTo(RegisterResult.REGISTERED);
        Histories.recordIfAsked("payment.json", history(run));
    }

    @Test
    void a_status_is_read() throws IOException {
        script.stored(due());
        WorkflowStub run = start("StatusWorkflow", statusRequest());

        assertThat(run.getResult(String.class)).isNotEmpty();
        Histories.recordIfAsked("status.json", history(run));
    }

    @Test
    void outcomes_are_read() throws IOException {
        WorkflowStub run = start("OutcomesWorkflow", new OutcomesRequest("shop", null, "nonce", "signature"));

        assertThat(run.getResult(String.class)).contains("next_cursor");
        Histories.recordIfAsked("outcomes.json", history(run));
    }

    @Test
    void outcomes_that_were_signed_for_another_request_are_not_believed() {
        var client = new TemporalRefundClient(fixture.client, "shop", ScriptedWorkers.SECRET);

        assertThatThrownBy(() -> client.outcomes(null)).hasMessageContaining("not written by the refund service");
    }

    private StatusRequest statusRequest() {
        var unsigned = new StatusRequest("shop", fixture.key, "nonce", null);
        return new StatusRequest("shop", fixture.key, "nonce", ScriptedWorkers.SIGNER.signStatus(unsigned));
    }

    /** The third part of the id lets the workers find this test's script. */
    private WorkflowStub start(String type, Object request) {
        WorkflowStub run = fixture.client.newUntypedWorkflowStub(
                type,
                WorkflowOptions.newBuilder()
                        .setTaskQueue(TaskQueues.REFUNDS)
                        .setWorkflowId(type + "/shop/" + fixture.key)
                        .build());
        run.start(request);
        return run;
    }

    private WorkflowExecutionHistory history(WorkflowStub run) {
        return fixture.client.fetchHistory(run.getExecution().getWorkflowId());
    }
}
