package dev.refundfence.workflow.contract;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.CredentialsRejectedException;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.client.OutcomePage;
import dev.refundfence.client.Refund;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.Registration;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidPaymentRequest;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.common.converter.DefaultDataConverter;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RefundClient} that requests a refund by starting its workflow with the {@code accept} update. Registration, status, outcomes and
 * cancellation use the HTTP API.
 *
 * <p>A request is retried while Temporal is unavailable or busy. The client throws {@link NoResponseException} after its timeout, or
 * immediately if Temporal rejects the call (unknown namespace, no permission). Every request reaches the database, so repeating a request
 * stores a refund again if a database restore lost it.
 *
 * <p>After {@link Acceptance.Deferred} with the code {@code provider_unavailable}, the workflow keeps retrying the request. If you no longer
 * want that refund, {@linkplain #cancel cancel} its key.
 *
 * <p>Thread-safe. Uses the connection and interceptors of the given Temporal client. It does not use that client's data converter, because
 * the refund workers do not have your payload codec.
 */
public final class TemporalRefundClient implements RefundClient {

    private static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    private final Caller caller;
    private final RequestSigner signer;
    private final AcceptUpdates updates;
    private final ConnectionProblems problems;
    private final RefundClient http;
    private final Map<String, CompletableFuture<AcceptResult>> requestsInFlight = new ConcurrentHashMap<>();

    /** Creates a client with a timeout of one minute for each call. */
    public TemporalRefundClient(WorkflowClient temporal, URI address, String caller, String secret) {
        this(temporal, address, caller, secret, DEFAULT_TIMEOUT, HttpClient.newHttpClient());
    }

    /**
     * Creates a client that signs every request.
     *
     * @param temporal a Temporal client for the namespace of the refund workers
     * @param address the HTTP address of Refund Fence, such as {@code https://refunds.example}
     * @param caller the caller's name in Refund Fence's settings
     * @param secret one of {@code refunds.callers.<caller>.secrets}; it is never sent
     * @param timeout the time limit for one call, including retries
     * @throws IllegalArgumentException if the address or the caller's name is malformed, or the secret has fewer than 32 bytes
     */
    public TemporalRefundClient(
            WorkflowClient temporal, URI address, String caller, String secret, Duration timeout, HttpClient http) {
        WorkflowClientOptions given = temporal.getOptions();
        WorkflowClientOptions plainJson = WorkflowClientOptions.newBuilder()
                .setNamespace(given.getNamespace())
                .setIdentity(given.getIdentity())
                .setInterceptors(given.getInterceptors())
                .setDataConverter(DefaultDataConverter.STANDARD_INSTANCE)
                .build();
        this.caller = new Caller(caller);
        this.signer = new RequestSigner(secret);
        this.updates =
                new AcceptUpdates(WorkflowClient.newInstance(temporal.getWorkflowServiceStubs(), plainJson), timeout);
        this.problems = new ConnectionProblems(temporal);
        this.http = new HttpRefundClient(address, caller, secret, timeout, http);
    }

    /**
     * Checks whether Refund Fence has run in this client's namespace, so that an application can report a wrong namespace at startup. Takes
     * up to ten seconds, and does not start a workflow.
     *
     * @return a description of the problem and its fix; empty if there is no problem, or if Temporal is unreachable or denies the query
     */
    public Optional<String> checkNamespace() {
        return problems.checkNamespace();
    }

    @Override
    public Acceptance request(NewRefund refund) {
        AcceptResult result = acceptOrJoinIdentical(toRequest(refund));
        String code = String.valueOf(result.code());
        Long refundableMinor = result.refundableMinor();
        if (code.startsWith("signature_")) {
            throw new CredentialsRejectedException(caller.value(), code);
        }
        if (code.equals(RejectionCode.OPERATION_KEY_CANCELLED.word())) {
            // Any user of the namespace can forge a workflow result. After this code, the caller may refund the
            // customer another way, so confirm the result over HTTP.
            return http.request(refund);
        }
        return switch (result.status()) {
            case AcceptResult.ACCEPTED -> new Acceptance.Accepted();
            case AcceptResult.ALREADY_ACCEPTED -> new Acceptance.AlreadyAccepted();
            case AcceptResult.CONFLICT, AcceptResult.REJECTED ->
                Acceptance.fromErrorCode(
                        code,
                        String.valueOf(result.message()),
                        refundableMinor == null
                                ? null
                                : new Money(refundableMinor, refund.amount().currency()));
            default ->
                throw new NoResponseException(
                        "the workers returned " + result.status() + ", which this client version does not support",
                        null);
        };
    }

    @Override
    public Registration register(NewPayment payment) {
        return http.register(payment);
    }

    @Override
    public Optional<Refund> status(String key) {
        return http.status(key);
    }

    @Override
    public OutcomePage outcomes(@Nullable String cursor) {
        return http.outcomes(cursor);
    }

    @Override
    public Cancellation cancel(String key) {
        return http.cancel(key);
    }

    private ValidRefundRequest toRequest(NewRefund refund) {
        return new ValidRefundRequest(
                new RefundKey(caller, new OperationKey(refund.key())),
                refund.paymentId(),
                refund.amount(),
                new ValidRefundRequest.Extras(
                        refund.reason(), refund.metadata(), refund.bulk(), refund.providerFields()),
                refund.payment() == null ? null : toRequest(refund.payment()),
                refund.all(),
                refund.seenRefundableMinor());
    }

    private ValidPaymentRequest toRequest(NewPayment payment) {
        return new ValidPaymentRequest(
                caller,
                payment.paymentId(),
                new ValidPaymentRequest.ProviderRef(
                        payment.provider(), payment.providerAccount(), payment.providerPaymentId(), payment.seller()),
                payment.captured(),
                payment.earlierRefunds());
    }

    // Temporal allows only ten concurrent updates per run, so identical concurrent requests share one update.
    private AcceptResult acceptOrJoinIdentical(ValidRefundRequest request) {
        RefundRequest signed = signer.sign(RefundRequestValidator.toWireForm(request));
        // The signature covers every field, so only identical requests have the same one.
        String signature = Objects.requireNonNull(signed.signature());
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
            AcceptResult result = updates.send(signed, RefundStarts.options(request));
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
