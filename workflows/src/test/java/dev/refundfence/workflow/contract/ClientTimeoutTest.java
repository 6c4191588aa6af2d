package dev.refundfence.workflow.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoAnswerException;
import dev.refundfence.client.RefundClient;
import dev.refundfence.core.Money;
import dev.refundfence.services.TemporalServer;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client times out when no worker runs. Temporal's own client would wait for ever. */
@Tag("service")
@Timeout(60)
@Tag("slow")
class ClientTimeoutTest {

    private static final Duration SHORT = Duration.ofMillis(500);
    private static final NewPayment PAYMENT =
            new NewPayment("pay-1", "ledger", "wallet-1/debit-1", new Money(5000, "EUR"));

    private TemporalServer temporal;
    private WorkflowServiceStubs stubs;
    private RefundClient refunds;

    // A server of its own: the runs that are started here would wait for the workers of later tests.
    @BeforeEach
    void start() {
        temporal = TemporalServer.inJvm(0);
        stubs = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(temporal.address())
                .build());
        refunds = new TemporalRefundClient(
                WorkflowClient.newInstance(
                        stubs,
                        WorkflowClientOptions.newBuilder()
                                .setNamespace(temporal.namespace())
                                .build()),
                "patience",
                "s".repeat(32),
                SHORT);
    }

    @AfterEach
    void stop() {
        stubs.shutdownNow();
        temporal.close();
    }

    @Test
    void every_question_ends_all_the_same() {
        endsInTime(() -> refunds.request(new NewRefund("refund-1", "pay-1", new Money(100, "EUR"))));
        endsInTime(() -> refunds.cancel("refund-2"));
        endsInTime(() -> refunds.status("refund-2"));
        endsInTime(() -> refunds.register(PAYMENT));
        endsInTime(() -> refunds.await("refund-3", SHORT));
    }

    private static void endsInTime(ThrowingCallable question) {
        assertThatThrownBy(question).isInstanceOf(NoAnswerException.class).hasCauseInstanceOf(TimeoutException.class);
    }
}
