package dev.refundfence.workflow.contract;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.refund.PaymentRefusal;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.PaymentWorkflow.RegisterResult;
import dev.refundfence.workflow.contract.RefundRuns.Deadline;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.RefundWorkflow.CancelResult;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowServiceException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The client with which an order service requests refunds.
 *
 * <p><b>The operation key</b> is the idempotency key of one refund. Create it when the refund is decided, store it with that
 * decision, and only then call this client. A retry after a crash then requests the same refund. A new key on each retry would
 * create a new refund each time.
 *
 * <p><b>Every method may be repeated</b>: after a {@link WorkflowException}, call it again with the same arguments. The client
 * already retries while Temporal is unavailable or busy, and when a run closes during a request. It throws
 * {@link WorkflowServiceException} after a minute without a response, or at once if Temporal refuses (unknown namespace, no
 * permission). The request may still take effect.
 *
 * <p><b>Results come from MySQL</b>, so they are available after Temporal has deleted a refund's runs. Reading such a refund
 * starts a short run, which needs a worker. Every request reaches the database, or joins an identical one of this client that is under way. So a repeat stores a refund that a failover has
 * lost. {@link #status} and {@link #await} report what an open run last read: if its wake-up was lost, they are behind until its
 * next timer, which is an hour in review or on hold.
 *
 * <p><b>During a call to the provider</b>, a status, cancel or request for that refund may wait until the call ends. The request
 * that started the run does not wait.
 *
 * <p>Thread-safe. Works with Temporal's default data converter. A malformed scope or key throws {@link IllegalArgumentException},
 * except in an order, where it gives a refusal.
 */
public final class RefundClient {

    private static final System.Logger LOG = System.getLogger(RefundClient.class.getName());
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final Duration BETWEEN_RUNS = Duration.ofSeconds(1);

    private static final Duration AWAIT_INTERVAL = Duration.ofDays(1);

    // Results of runs whose order was not stored. They say nothing about the refund with that key.
    private static final Set<String> ORDER_NOT_STORED =
            Set.of(RefundResult.REFUSED, RefundResult.CONFLICT, RefundResult.NOT_FOUND);

    private final RefundRuns runs;
    private final Map<List<Object>, CompletableFuture<AcceptResult>> requesting = new ConcurrentHashMap<>();
    private final @Nullable OrderSigner signer;

    /**
     * Creates a client that signs every order. {@code client} must use the refund workers' namespace.
     *
     * @param secret one of {@code refunds.clients.<scope>.secrets}; it is never sent
     * @throws IllegalArgumentException if the secret has fewer than 32 bytes
     */
    public RefundClient(WorkflowClient client, String secret) {
        this(client, new OrderSigner(secret), TIMEOUT);
    }

    /**
     * Creates a client that signs nothing and omits reason and metadata. It can read, wait and forward signed orders; unsigned
     * orders need {@code refunds.allow-unsigned-orders}.
     */
    public RefundClient(WorkflowClient client) {
        this(client, null, TIMEOUT);
    }

    /** For tests, which need a shorter time-out. */
    RefundClient(WorkflowClient client, @Nullable OrderSigner signer, Duration timeout) {
        this.runs = new RefundRuns(client, timeout);
        this.signer = signer;
    }

    /** Registers a captured payment, so that it can be refunded. Safe to repeat. */
    public Registration register(PaymentOrder payment) {
        return switch (PaymentOrders.parse(payment)) {
            case PaymentOrders.Refused r -> new Registration.Refused(r.code(), r.message());
            case PaymentOrders.Parsed p ->
                registration(
                        runs.register(
                                signer == null ? payment : payment.signed(signer.payment(p.request())), p.request()),
                        payment);
        };
    }

    /** Requests a refund and waits until it is stored or refused, not until it is paid. A malformed order is refused locally. */
    public Acceptance request(RefundOrder order) {
        return switch (RefundOrders.parse(order)) {
            case RefundOrders.Refused r -> new Acceptance.Refused(r.code(), r.message());
            case RefundOrders.Parsed p ->
                accept(signer == null ? withoutText(order) : signer.protect(order, p.request()), p.request());
        };
    }

    /**
     * Waits without a time-out until the refund is closed. That includes any time in review.
     *
     * @return how it ended; {@link RefundResult#NOT_FOUND} at once if this caller has no such refund
     */
    public RefundResult await(String scope, String operationKey) {
        while (true) {
            try {
                return await(scope, operationKey, AWAIT_INTERVAL);
            } catch (TimeoutException stillOpen) {
                // Keep waiting.
            }
        }
    }

    /**
     * Waits until the refund is closed, or {@code atMost} has passed.
     *
     * @param atMost how long to wait; more than zero
     * @return how it ended; {@link RefundResult#NOT_FOUND} at once if this caller has no such refund
     * @throws TimeoutException if the refund is still open; its processing continues
     */
    public RefundResult await(String scope, String operationKey, Duration atMost) throws TimeoutException {
        RefundKey key = key(scope, operationKey);
        Deadline deadline = Deadline.of(atMost);
        while (true) {
            RefundResult result = runs.result(key, deadline);
            if (result != null && !ORDER_NOT_STORED.contains(result.state())) {
                return result;
            }
            if (isNotFound(runs.readStored(key))) {
                return new RefundResult(RefundResult.NOT_FOUND, null, null);
            }
            deadline.pause(BETWEEN_RUNS);
        }
    }

    /** The refund's current status. Its state is {@link RefundResult#NOT_FOUND} if this caller has no refund with that key. */
    public RefundView status(String scope, String operationKey) {
        RefundKey key = key(scope, operationKey);
        RefundView open = runs.openView(key);
        if (open != null && !open.state().equals(RefundView.UNACCEPTED)) {
            return open;
        }
        // Use the update's result: a query after it would wait for the new run's provider call.
        AcceptResult stored = runs.readStored(key);
        if (stored.refund() != null) {
            return stored.refund();
        }
        return isNotFound(stored)
                ? new RefundView(RefundResult.NOT_FOUND, null, 0, null, null)
                : new RefundView(String.valueOf(stored.state()), null, 0, stored.code(), null);
    }

    /** Cancels a refund. This succeeds only before its first send has begun. */
    public Cancellation cancel(String scope, String operationKey) {
        RefundKey key = key(scope, operationKey);
        CancelResult result = runs.cancel(key, signer == null ? null : signer.cancel(key));
        return switch (result.answer()) {
            case CancelResult.CANCELLED -> new Cancellation.Cancelled();
            case CancelResult.ALREADY_BEGUN -> new Cancellation.AlreadyBegun(String.valueOf(result.state()));
            case CancelResult.IN_PROGRESS -> new Cancellation.InProgress(Duration.ofMillis(result.retryAfterMs()));
            case CancelResult.CLOSED -> new Cancellation.Closed(String.valueOf(result.state()));
            case CancelResult.NOT_FOUND -> new Cancellation.NotFound();
            case CancelResult.SIGNATURE_INVALID -> new Cancellation.SignatureInvalid();
            default -> throw unknownResult(result.answer(), key);
        };
    }

    private static RefundOrder withoutText(RefundOrder order) {
        if (!order.hasText()) {
            return order;
        }
        LOG.log(
                System.Logger.Level.WARNING,
                "reason and metadata of refund {0} are left out: give RefundClient a secret to encrypt them with",
                order.operationKey());
        return order.withText(null, null, order.encryptedText());
    }

    // Temporal admits ten updates at a time for one run, so identical requests that overlap share one.
    private AcceptResult acceptOnce(RefundOrder order, RefundRequest request) {
        List<Object> same = List.of(request.key(), request.hash());
        var own = new CompletableFuture<AcceptResult>();
        CompletableFuture<AcceptResult> first = requesting.putIfAbsent(same, own);
        if (first != null) {
            try {
                return first.join().asRepeat();
            } catch (CompletionException failed) {
                throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
            }
        }
        try {
            AcceptResult result = runs.accept(order, RefundStarts.options(request));
            requesting.remove(same);
            own.complete(result);
            return result;
        } catch (RuntimeException | Error e) {
            requesting.remove(same);
            own.completeExceptionally(e);
            throw e;
        }
    }

    private Acceptance accept(RefundOrder order, RefundRequest request) {
        AcceptResult result = acceptOnce(order, request);
        return switch (result.answer()) {
            case AcceptResult.ACCEPTED -> new Acceptance.Accepted();
            case AcceptResult.ALREADY_ACCEPTED -> new Acceptance.AlreadyAccepted(String.valueOf(result.state()));
            case AcceptResult.CONFLICT -> new Acceptance.Conflict(String.valueOf(result.message()));
            case AcceptResult.REFUSED ->
                new Acceptance.Refused(RefusalCode.of(String.valueOf(result.code())), String.valueOf(result.message()));
            default -> throw unknownResult(result.answer(), request.key());
        };
    }

    private static boolean isNotFound(AcceptResult result) {
        return RefusalCode.NOT_FOUND.word().equals(result.code());
    }

    private static Registration registration(RegisterResult result, PaymentOrder payment) {
        return switch (result.answer()) {
            case RegisterResult.REGISTERED -> new Registration.Registered();
            case RegisterResult.SAME -> new Registration.Same();
            case RegisterResult.REFUSED ->
                refused(PaymentRefusal.of(String.valueOf(result.code())), String.valueOf(result.message()));
            default -> throw unknownResult(result.answer(), "payment " + payment.scope() + "/" + payment.paymentId());
        };
    }

    private static Registration refused(PaymentRefusal code, String message) {
        return code == PaymentRefusal.PAYMENT_CONFLICT
                ? new Registration.Conflict(message)
                : new Registration.Refused(code, message);
    }

    private static IllegalStateException unknownResult(String answer, Object about) {
        return new IllegalStateException(
                "the refund workers answered " + answer + ", which this client is too old to know; " + about);
    }

    private static RefundKey key(String scope, String operationKey) {
        return new RefundKey(new Scope(scope), new OperationKey(operationKey));
    }
}
