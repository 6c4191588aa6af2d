package dev.refundfence.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.protobuf.util.Durations;
import dev.refundfence.services.TemporalServer;
import io.temporal.api.workflowservice.v1.RegisterNamespaceRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.testserver.TestServer;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TemporalCheckTest {
    @Test
    void server_inside_the_jvm_is_fit_although_it_cannot_list_search_attributes() {
        try (TestServer.InProcessTestServer server = TestServer.createServer(true)) {
            WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setChannel(server.getChannel())
                    .build());

            assertThatCode(() -> new TemporalCheck(stubs, "default").refuseIfUnfit())
                    .doesNotThrowAnyException();
            stubs.shutdownNow();
        }
    }

    /** As after a loss of its data; runs that name an attribute which it does not know are refused. */
    @Test
    @Tag("service")
    void search_attributes_that_the_server_does_not_know_are_added_while_we_run() {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs the temporal CLI on the PATH");
        WorkflowServiceStubs stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(TemporalServer.shared().address())
                .build());
        String namespace = "forgetful-" + UUID.randomUUID();
        var unused = stubs.blockingStub()
                .registerNamespace(RegisterNamespaceRequest.newBuilder()
                        .setNamespace(namespace)
                        .setWorkflowExecutionRetentionPeriod(Durations.fromDays(1))
                        .build());
        TemporalCheck check = new TemporalCheck(stubs, namespace);
        assertThat(check.missing()).isNotEmpty();
        check.keepSearchAttributes();
        assertThat(check.missing()).isEmpty();
        stubs.shutdownNow();
    }
}
