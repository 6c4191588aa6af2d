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
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.OutcomesWorkflow.OutcomesRequest;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.StatusWorkflow.StatusRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.common.converter.DefaultDataConverter;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RefundClient} through Temporal: a request starts the refund's workflow. It retries while Temporal is unavailable or busy, and
 * when a run closes during a request. It throws {@link NoAnswerException} after its time-out, or at once if Temporal refuses (unknown
 * namespace, no permission).
 *
 * <p><b>Results come from MySQL</b>, so they are available after Temporal has deleted a refund's runs. Each {@link #status} is a short run
 * of its own. Every request reaches the database, or joins an identical one of this client that is under way. So if a database restore has
 * lost a refund, repeating its request stores it again.
 *
 * <p><b>During a call to the provider</b>, a cancel or a repeated request for that refund may wait until the call ends.
 *
 * <p>Thread-safe. Uses the given client's connection and interceptors, but not its data converter, whose codec the refund workers lack.
 */
public final class TemporalRefundClient implements RefundClient {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    private final RefundRuns runs;
    private final CallerRequests requests;
    private final Map<String, CompletableFuture<AcceptResult>> requestsInFlight = new ConcurrentHashMap<>();

    /** Creates a client with a time-out of one minute for each call. */
    public TemporalRefundClient(WorkflowClient client, String caller, String secret) {
        this(client, caller, secret, DEFAULT_TIMEOUT);
    }

    /**
     * Creates a client that signs every request.
     *
     * @param client of the refund workers' namespace
     * @param caller the caller's name in the service's settings
     * @param secret one of {@code refunds.callers.<caller>.secrets}; it is never sent
     * @param timeout for one call, retries included
     * @throws IllegalArgumentException if the caller's name is malformed, or the secret has fewer than 32 bytes
     */
    public TemporalRefundClient(WorkflowClient client, String caller, String secret, Duration timeout) {
        WorkflowClientOptions given = client.getOptions();
        WorkflowClientOptions plainJson = WorkflowClientOptions.newBuilder()
                .setNamespace(given.getNamespace())
                .setIdentity(given.getIdentity())
                .setInterceptors(given.getInterceptors())
                .setDataConverter(DefaultDataConverter.STANDARD_INSTANCE)
                .build();
        this.runs = new RefundRuns(WorkflowClient.newInstance(client.getWorkflowServiceStubs(), plainJson), timeout);
        this.requests = new CallerRequests(caller, secret);
    }

    @Override
    public Registration register(NewPayment payment) {
        return requests.register(payment, runs::register);
    }

    @Override
    public Acceptance request(NewRefund refund) {
        return requests.request(refund, this::acceptOrJoinIdentical);
    }

    @Override
    public Optional<Refund> status(String key) {
        StatusRequest request = requests.statusRequest(key, UUID.randomUUID().toString());
        return requests.parseStatus(runs.status(request, requests.key(key)), request);
    }

    @Override
    public OutcomePage outcomes(@Nullable String cursor) {
        OutcomesRequest request =
                requests.outcomesRequest(cursor, UUID.randomUUID().toString());
        return requests.parseOutcomes(runs.outcomes(request), request);
    }

    /** Waits for the end of the refund's run, and starts one if it has none. */
    @Override
    public void awaitChange(String key, Duration waited, Duration atMost) {
        runs.startIfMissingAndAwaitEnd(requests.key(key), atMost);
    }

    @Override
    public Cancellation cancel(String key) {
        return requests.cancel(key, runs::cancel);
    }

    // Temporal allows ten updates at a time for one run, so identical requests that overlap share one update.
    private AcceptResult acceptOrJoinIdentical(RefundRequest refundRequest, ValidRefundRequest request) {
        // The signature covers every field, so only identical requests have the same one.
        String signature = Objects.requireNonNull(refundRequest.signature());
        var own = new CompletableFuture<AcceptResult>();
        CompletableFuture<AcceptResult> first = requestsInFlight.putIfAbsent(signature, own);
        if (first != null) {
            try {
                return first.join().asRepeat();
            } catch (CompletionException failed) {
                throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
            }
        }
        try {
            AcceptResult result = runs.accept(refundRequest, RefundStarts.options(request));
            requestsInFlight.remove(signature);
            own.complete(result);
            return result;
        } catch (RuntimeException | Error e) {
            requestsInFlight.remove(signature);
            own.completeExceptionally(e);
            throw e;
        }
    }
}
