package dev.refundfence.workflow.contract;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoAnswerException;
import dev.refundfence.client.OutcomePage;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.Registration;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.OutcomesWorkflow.OutcomesRequest;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import io.temporal.failure.CanceledFailure;
import io.temporal.failure.NexusOperationFailure;
import io.temporal.workflow.NexusOperationCancellationType;
import io.temporal.workflow.NexusOperationOptions;
import io.temporal.workflow.NexusServiceOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RefundClient} for workflow code, through the Nexus service (docs/how-to/java-client.md). Create it inside the workflow. Temporal
 * retries each call until the service answers. Results omit the refund's reason, metadata and provider fields, which would be readable in the caller's
 * history.
 */
public final class NexusRefundClient implements RefundClient {

    private static final int MAX_STATUS_TRIES = 2;
    private static final long MAX_AWAIT_MS = Duration.ofDays(1).toMillis();
    private static final long MAX_RETRY_PAUSE_SECONDS = 300;

    private final RefundService service;
    private final RefundService serviceForAwait;
    private final CallerRequests requests;

    /**
     * Creates a client that signs every request.
     *
     * @param endpoint the Nexus endpoint whose target is the refund workers' task queue
     * @param caller the caller's name in the service's settings
     * @param secret one of {@code refunds.callers.<caller>.secrets}; take it from the worker's settings, never from the
     *     workflow's input
     */
    public NexusRefundClient(String endpoint, String caller, String secret) {
        var options = NexusServiceOptions.newBuilder().setEndpoint(endpoint);
        this.service = Workflow.newNexusServiceStub(RefundService.class, options.build());
        // The service ignores a cancellation of the operation await, so ABANDON lets a cancelled workflow go on at
        // once. That takes a second stub, because Temporal's SDK 1.38 throws a NullPointerException for options of a
        // single operation.
        options.setOperationOptions(NexusOperationOptions.newBuilder()
                .setCancellationType(NexusOperationCancellationType.ABANDON)
                .build());
        this.serviceForAwait = Workflow.newNexusServiceStub(RefundService.class, options.build());
        this.requests = new CallerRequests(caller, secret);
    }

    /** Registers the payment. If its provider must be asked and is unavailable, retries until the provider answers. */
    @Override
    public Registration register(NewPayment payment) {
        return requests.register(payment, (request, parsed) -> registerUntilAnswered(request));
    }

    // The service reports an unavailable provider as a normal result, and this loop retries. If the service threw
    // instead, Nexus would retry for us, but would also open its circuit breaker for all other calls.
    private RegisterResult registerUntilAnswered(PaymentRequest request) {
        for (long seconds = 1; ; seconds = Math.min(2 * seconds, MAX_RETRY_PAUSE_SECONDS)) {
            RegisterResult result = callService(() -> service.register(request));
            if (!RefusalCode.PROVIDER_UNAVAILABLE.word().equals(result.code())) {
                return result;
            }
            Workflow.sleep(Duration.ofSeconds(seconds));
        }
    }

    @Override
    public Acceptance request(NewRefund refund) {
        return requests.request(refund, (request, parsed) -> callService(() -> service.request(request)));
    }

    @Override
    public Optional<Refund> status(String key) {
        StatusRequest request = newStatusRequest(key, 0);
        return readVerifiedStatus(request, () -> service.status(request));
    }

    @Override
    public OutcomePage outcomes(@Nullable String cursor) {
        OutcomesRequest request =
                requests.outcomesRequest(cursor, Workflow.randomUUID().toString());
        Supplier<@Nullable String> operation = () -> service.outcomes(request);
        return requests.parseOutcomes(
                callService(operation),
                answer -> Workflow.sideEffect(Boolean.class, () -> requests.hasValidSignature(answer, request)));
    }

    @Override
    public Cancellation cancel(String key) {
        return requests.cancel(
                key,
                (refund, signature) -> callService(
                        () -> service.cancel(RefundRuns.keyOnly(refund).signed(signature))));
    }

    @Override
    public Refund await(String key, Duration atMost) throws TimeoutException {
        long start = Workflow.currentTimeMillis();
        Duration left = atMost;
        do {
            StatusRequest request = newStatusRequest(key, left.toDays() > 0 ? MAX_AWAIT_MS : left.toMillis());
            Refund refund = readVerifiedStatus(request, () -> serviceForAwait.await(request))
                    .orElseThrow(() -> new NoSuchElementException("there is no refund " + key));
            if (refund.state().isClosed()) {
                return refund;
            }
            left = atMost.minusMillis(Workflow.currentTimeMillis() - start);
        } while (left.compareTo(Duration.ZERO) > 0);
        throw new TimeoutException("refund " + key + " is still open, and goes on");
    }

    private StatusRequest newStatusRequest(String key, long waitMs) {
        return requests.statusRequest(key, Workflow.randomUUID().toString(), waitMs);
    }

    /**
     * Runs a status or await operation and verifies the answer's signature. Tries once more after a wrong signature, which can occur if the
     * caller's secret is replaced during a wait.
     */
    private Optional<Refund> readVerifiedStatus(StatusRequest request, Supplier<@Nullable String> operation) {
        for (int tries = 0; tries < MAX_STATUS_TRIES; tries++) {
            String summary = callService(operation);
            // sideEffect records the check's result, so that a replay with a newer secret takes the same branch.
            if (summary == null
                    || Workflow.sideEffect(Boolean.class, () -> requests.hasValidSignature(summary, request))) {
                return requests.parseStatus(summary, RequestSigner::jsonOfSignedAnswer);
            }
        }
        throw new NoAnswerException("the status was not written by the refund service", null);
    }

    private static <T extends @Nullable Object> T callService(Supplier<T> operation) {
        try {
            return operation.get();
        } catch (NexusOperationFailure failed) {
            if (failed.getCause() instanceof CanceledFailure cancelled) {
                throw cancelled;
            }
            throw new NoAnswerException("the Nexus operation " + failed.getOperation() + " failed", failed);
        }
    }
}
