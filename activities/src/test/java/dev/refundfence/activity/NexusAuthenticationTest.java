package dev.refundfence.activity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.client.CredentialsRefusedException;
import dev.refundfence.workflow.AwaitWorkflowImpl;
import dev.refundfence.workflow.contract.NexusRefundClient;
import dev.refundfence.workflow.contract.OutcomesWorkflow.OutcomesRequest;
import dev.refundfence.workflow.contract.PaymentRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RequestSigner;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import io.nexusrpc.Operation;
import io.nexusrpc.Service;
import io.nexusrpc.handler.HandlerException;
import io.nexusrpc.handler.OperationCancelDetails;
import io.nexusrpc.handler.OperationHandler;
import io.nexusrpc.handler.OperationImpl;
import io.nexusrpc.handler.ServiceImpl;
import io.temporal.activity.Activity;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.failure.CanceledFailure;
import io.temporal.testing.TestEnvironmentOptions;
import io.temporal.testing.TestWorkflowEnvironment;
import io.temporal.worker.Worker;
import io.temporal.workflow.NexusServiceOptions;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Whoever reaches the Nexus endpoint without a caller's secret starts nothing and stops nothing. */
@Timeout(60)
@Tag("slow")
public class NexusAuthenticationTest {
    private static final String SECRET = "s".repeat(32);
    private static final String OPEN_REFUND = """
            {"operation_key":"r-1","payment_id":"p-1","amount_minor":3000,"currency":"EUR","state":"ready"}""";

    private final CompletableFuture<String> waitingWorkflow = new CompletableFuture<>();
    private final RequestVerifier allowingUnsigned =
            new RequestVerifier(Map.of("shop", List.of(new RequestSigner(SECRET))), true);
    private final StatusActivityImpl statuses = new StatusActivityImpl(allowingUnsigned, (key, withText) -> {
        waitingWorkflow.complete(Activity.getExecutionContext().getInfo().getWorkflowId());
        return OPEN_REFUND;
    });
    // Without a store, because no request gets that far.
    private final RefundServiceImpl service = new RefundServiceImpl(
            new SignedRequestHandler(allowingUnsigned, null, null),
            new PaymentActivityImpl(allowingUnsigned, null),
            statuses,
            new OutcomesActivityImpl(
                    allowingUnsigned, (caller, cursor) -> "{\"next_cursor\":\"" + caller + " after " + cursor + "\"}"));

    @AutoClose
    private final TestWorkflowEnvironment temporal = TestWorkflowEnvironment.newInstance(
            TestEnvironmentOptions.newBuilder().setUseTimeskipping(false).build());

    @WorkflowInterface
    public interface Waiter {
        @WorkflowMethod
        String run(String secret);
    }

    public static final class WaiterImpl implements Waiter {
        @Override
        public String run(String secret) {
            try {
                return "" + new NexusRefundClient("refunds", "shop", secret).await("r-1", Duration.ofHours(1));
            } catch (CredentialsRefusedException | TimeoutException e) {
                return e.getClass().getSimpleName();
            }
        }
    }

    @WorkflowInterface
    public interface FeedReader {
        @WorkflowMethod
        String run(String secret);
    }

    public static final class FeedReaderImpl implements FeedReader {
        @Override
        public String run(String secret) {
            try {
                return new NexusRefundClient("refunds", "shop", secret)
                        .outcomes("1")
                        .nextCursor();
            } catch (CredentialsRefusedException e) {
                return e.getClass().getSimpleName();
            }
        }
    }

    @WorkflowInterface
    public interface Attacker {
        @WorkflowMethod
        String run(String token);
    }

    public static final class AttackerImpl implements Attacker {
        @Override
        public String run(String token) {
            var options = NexusServiceOptions.newBuilder().setEndpoint("refunds");
            return Workflow.newNexusServiceStub(Forgery.class, options.build()).cancel(token);
        }
    }

    /** Delivers a cancellation with any token, as Nexus's HTTP API does. Temporal's test server lacks that API. */
    @Service
    public interface Forgery {
        @Operation
        String cancel(String token);
    }

    @ServiceImpl(service = Forgery.class)
    public final class ForgeryImpl {
        @OperationImpl
        public OperationHandler<String, String> cancel() {
            return OperationHandler.sync((context, details, token) -> {
                var forged = OperationCancelDetails.newBuilder().setOperationToken(token);
                service.await().cancel(context, forged.build());
                return "delivered";
            });
        }
    }

    @BeforeEach
    void startWorker() {
        temporal.createNexusEndpoint("refunds", "all");
        Worker worker = temporal.newWorker("all");
        worker.registerWorkflowImplementationTypes(
                WaiterImpl.class, FeedReaderImpl.class, AttackerImpl.class, AwaitWorkflowImpl.class);
        worker.registerActivitiesImplementations(statuses);
        worker.registerNexusServiceImplementation(service, new ForgeryImpl());
        temporal.start();
    }

    @Test
    void a_made_up_token_cancels_no_wait_and_its_own_caller_can_still_stop_waiting() throws Exception {
        WorkflowStub victim = start("Waiter", SECRET);
        String target = waitingWorkflow.get();
        String token = "{\"t\":1,\"ns\":\"" + temporal.getNamespace() + "\",\"wid\":\"" + target + "\"}";

        assertThat(start("Attacker", Base64.getUrlEncoder().encodeToString(token.getBytes(UTF_8)))
                        .getResult(String.class))
                .isEqualTo("delivered");
        assertThat(history(target)).noneMatch(HistoryEvent::hasWorkflowExecutionCancelRequestedEventAttributes);

        victim.cancel();
        assertThatThrownBy(() -> victim.getResult(String.class))
                .isInstanceOf(WorkflowFailedException.class)
                .hasCauseInstanceOf(CanceledFailure.class);
    }

    @Test
    void a_wait_with_a_wrong_signature_starts_no_workflow() {
        WorkflowStub thief = start("Waiter", "t".repeat(32));

        assertThat(thief.getResult(String.class)).isEqualTo("CredentialsRefusedException");
        assertThat(history(thief.getExecution().getWorkflowId()))
                .noneMatch(HistoryEvent::hasNexusOperationStartedEventAttributes);
    }

    @Test
    void outcomes_are_read_only_with_the_callers_secret() {
        assertThat(start("FeedReader", SECRET).getResult(String.class)).isEqualTo("shop after 1");
        assertThat(start("FeedReader", "t".repeat(32)).getResult(String.class))
                .isEqualTo("CredentialsRefusedException");
    }

    @Test
    void no_operation_takes_an_unsigned_request_even_where_the_namespace_may_send_them() {
        var status = new StatusRequest("shop", "r-1", "nonce", 1_000, null);

        assertRefused(service.register(), new PaymentRequest("shop", "p-1", "ledger", null, "debit-1", 9_000, "EUR"));
        assertRefused(service.request(), RefundRequest.of("shop", "r-1", "p-1", 3_000, "EUR"));
        assertRefused(service.cancel(), RefundRequest.keyOnly("shop", "r-1"));
        assertRefused(service.status(), status);
        assertRefused(service.await(), status);
        assertRefused(service.outcomes(), new OutcomesRequest("shop", null, "nonce", null));
    }

    private static <T> void assertRefused(OperationHandler<T, ?> operation, T request) {
        assertThatThrownBy(() -> operation.start(null, null, request))
                .isInstanceOf(HandlerException.class)
                .hasMessageContaining("and a signature")
                .hasNoCause()
                .satisfies(refusal -> assertThat(refusal.getStackTrace()).isEmpty());
    }

    private WorkflowStub start(String type, String input) {
        WorkflowStub run = temporal.getWorkflowClient()
                .newUntypedWorkflowStub(
                        type, WorkflowOptions.newBuilder().setTaskQueue("all").build());
        run.start(input);
        return run;
    }

    private List<HistoryEvent> history(String workflowId) {
        return temporal.getWorkflowClient().fetchHistory(workflowId).getEvents();
    }
}
