package dev.refundfence.workflow.contract;

import dev.refundfence.refund.OperationKey;
import dev.refundfence.refund.PaymentRefusal;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.refund.Scope;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowServiceException;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * How an order service asks for refunds.
 *
 * <p><b>The operation key</b> names one decision to refund. Make it when the refund is decided, store it with that decision, and only then
 * call: a repeat after any crash then asks for the same refund, and nothing is paid twice. A key that is made anew for each try is a new
 * refund for each try.
 *
 * <p><b>Every call may be repeated</b>, and repeating it with the same arguments is the answer to every {@link WorkflowException}. What is
 * likely to pass is repeated here already: a Temporal server that is away, restarting or busy, and a run that closes while it is asked. After a minute without
 * an answer, or at once where Temporal refuses (no such namespace, no permission), a {@link WorkflowServiceException} comes. What was asked
 * for may come true all the same.
 *
 * <p><b>MySQL answers</b>, not Temporal's memory: also of a refund that closed years ago, and whose runs Temporal has forgotten. Such a
 * question is a short run of its own, so that it needs a worker.
 *
 * <p><b>While a refund's provider is being called</b>, its run hears nothing: a status, a cancel or a request that arrives then
 * may wait until the call ends. The request that started the run, and its repeats, do not.
 *
 * <p>Thread-safe. Works with Temporal's default data converter. Scopes and keys that no refund can have are refused with an
 * {@link IllegalArgumentException}, except in orders: there they are an answer.
 */
public final class RefundClient {

    private static final System.Logger LOG = System.getLogger(RefundClient.class.getName());
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Duration BETWEEN_RUNS = Duration.ofSeconds(1);

    private static final Duration AT_A_TIME = Duration.ofDays(1);

    // How runs end that were started for an order that came to nothing. They say nothing of the refund itself.
    private static final Set<String> ABOUT_AN_ORDER =
            Set.of(RefundResult.REFUSED, RefundResult.CONFLICT, RefundResult.NOT_FOUND);

    private final RefundRuns runs;
    private final @Nullable OrderSigner signer;

    /**
     * Asks through {@code client}, whose namespace must be the one that the refund workers serve, and signs every order.
     *
     * @param secret one of {@code refunds.clients.<scope>.secrets}; it is never sent
     * @throws IllegalArgumentException if the secret has fewer than 32 bytes
     */
    public RefundClient(WorkflowClient client, String secret) {
        this(client, new OrderSigner(secret), PATIENCE);
    }

    /** Signs nothing, and leaves reason and metadata out. It can look, wait and pass on signed orders; unsigned ones need {@code refunds.allow-unsigned-orders}. */
    public RefundClient(WorkflowClient client) {
        this(client, null, PATIENCE);
    }

    /** For tests, which have no minute. */
    RefundClient(WorkflowClient client, @Nullable OrderSigner signer, Duration patience) {
        this.runs = new RefundRuns(client, patience);
        this.signer = signer;
    }

    /**
     * Makes a captured payment known, so that it can be refunded. Once is enough; again is harmless.
     */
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

    /**
     * Asks for a refund and waits until it is stored or refused, not until it is carried out. A malformed order is refused without a call.
     */
    public Acceptance request(RefundOrder order) {
        return switch (RefundOrders.parse(order)) {
            case RefundOrders.Refused r -> new Acceptance.Refused(r.code(), r.message());
            case RefundOrders.Parsed p ->
                freshAnswer(signer == null ? withoutText(order) : signer.protect(order, p.request()), p.request());
        };
    }

    /**
     * Waits until the refund is closed, however long that takes: in review it takes as long as a person takes.
     *
     * @return how it ended; {@link RefundResult#NOT_FOUND} at once if this caller has no such refund
     */
    public RefundResult await(String scope, String operationKey) {
        while (true) {
            try {
                return await(scope, operationKey, AT_A_TIME);
            } catch (TimeoutException stillOpen) {
                // Wait on.
            }
        }
    }

    /**
     * Waits until the refund is closed, but not for ever.
     *
     * @param atMost how long to wait; more than zero
     * @return how it ended; {@link RefundResult#NOT_FOUND} at once if this caller has no such refund
     * @throws TimeoutException when the refund is still open then; it goes on all the same
     */
    public RefundResult await(String scope, String operationKey, Duration atMost) throws TimeoutException {
        RefundKey key = key(scope, operationKey);
        TimeLimit limit = TimeLimit.of(atMost);
        while (true) {
            RefundResult result = runs.result(key, limit);
            if (result != null && !ABOUT_AN_ORDER.contains(result.state())) {
                return result;
            }
            if (isNotFound(runs.recall(key))) {
                return new RefundResult(RefundResult.NOT_FOUND, null, null);
            }
            limit.pause(BETWEEN_RUNS);
        }
    }

    /** Where a refund stands; {@link RefundResult#NOT_FOUND} as its state if this caller has none of that key. */
    public RefundView status(String scope, String operationKey) {
        RefundKey key = key(scope, operationKey);
        RefundView open = runs.openView(key);
        if (open != null && !open.state().equals(RefundView.UNACCEPTED)) {
            return open;
        }
        // From the update's answer: a query after it would wait for the call that the new run goes on to.
        AcceptResult stored = runs.recall(key);
        if (stored.refund() != null) {
            return stored.refund();
        }
        return isNotFound(stored)
                ? new RefundView(RefundResult.NOT_FOUND, null, 0, null, null)
                : new RefundView(String.valueOf(stored.state()), null, 0, stored.code(), null);
    }

    /** Takes a refund back, which works as long as nothing of it was ever sent to the provider. */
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
            default -> throw tooOld(result.answer(), key);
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

    private Acceptance freshAnswer(RefundOrder order, RefundRequest request) {
        // Anybody can compute the hash, and could leave the answer to another question under it beforehand.
        Acceptance answer = ask(order, request, Objects.requireNonNullElse(order.signature(), request.hash()));
        // To an update id that it has seen, Temporal repeats its old answer even after the run has closed. A refusal
        // that was not stored may be out of date by now (the payment may have become known), so that it is asked for
        // under an id of its own.
        boolean mayBeOld = answer instanceof Acceptance.Refused r && !r.code().isStored();
        return mayBeOld ? ask(order, request, request.hash() + "/" + RefundRuns.freshId()) : answer;
    }

    private Acceptance ask(RefundOrder order, RefundRequest request, String updateId) {
        AcceptResult result = runs.accept(order, RefundStarts.options(request), updateId);
        return switch (result.answer()) {
            case AcceptResult.ACCEPTED -> new Acceptance.Accepted();
            case AcceptResult.ALREADY_ACCEPTED -> new Acceptance.AlreadyAccepted(String.valueOf(result.state()));
            case AcceptResult.CONFLICT -> new Acceptance.Conflict(String.valueOf(result.message()));
            case AcceptResult.REFUSED ->
                new Acceptance.Refused(RefusalCode.of(String.valueOf(result.code())), String.valueOf(result.message()));
            default -> throw tooOld(result.answer(), request.key());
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
            default -> throw tooOld(result.answer(), "payment " + payment.scope() + "/" + payment.paymentId());
        };
    }

    private static Registration refused(PaymentRefusal code, String message) {
        return code == PaymentRefusal.PAYMENT_CONFLICT
                ? new Registration.Conflict(message)
                : new Registration.Refused(code, message);
    }

    private static IllegalStateException tooOld(String answer, Object about) {
        return new IllegalStateException(
                "the refund workers answered " + answer + ", which this client is too old to know; " + about);
    }

    private static RefundKey key(String scope, String operationKey) {
        return new RefundKey(new Scope(scope), new OperationKey(operationKey));
    }
}
