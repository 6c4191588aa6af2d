package dev.refundfence.workflow;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.workflow.contract.RefundActivities;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import dev.refundfence.workflow.contract.RefundStarts;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.failure.ApplicationFailure;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Fake activities that keep one refund in memory. By default the refund is due, and its send succeeds. A test changes that behavior with
 * {@link #store}, {@link #returnOnce} and {@link #during}.
 */
final class FakeActivities implements RefundActivities {
    static final String DESK_URL = "https://desk.example/refund";

    private static final Map<String, FakeActivities> BY_OPERATION_KEY = new ConcurrentHashMap<>();

    /** The names of the activities that have started, in order. */
    final List<String> calls = new CopyOnWriteArrayList<>();
    /** The fences that those activities were given. */
    final List<Fence> fences = new CopyOnWriteArrayList<>();
    /** The requests that {@code accept} has stored. */
    final List<RefundRequest> requests = new CopyOnWriteArrayList<>();

    volatile Duration lease = Duration.ofMinutes(1);
    volatile boolean recoveryMode;
    volatile boolean isProviderDown;

    private final Map<String, Object> results = new ConcurrentHashMap<>();
    private final Map<String, Runnable> actions = new ConcurrentHashMap<>();
    private final AtomicInteger endedClaims = new AtomicInteger();
    private volatile RefundStatus row = Statuses.due(NextAction.SEND);
    private volatile boolean sent;

    /** Returns the activities to register with a worker. They route each call to the fake for the workflow's operation key. */
    static RefundActivities router() {
        InvocationHandler route = (proxy, method, arguments) -> {
            String workflowId = Activity.getExecutionContext().getInfo().getWorkflowId();
            return BY_OPERATION_KEY
                    .get(workflowId.substring(workflowId.lastIndexOf('/') + 1))
                    .call(method, arguments);
        };
        return (RefundActivities) Proxy.newProxyInstance(
                RefundActivities.class.getClassLoader(), new Class<?>[] {RefundActivities.class}, route);
    }

    void registerFor(String operationKey) {
        BY_OPERATION_KEY.put(operationKey, this);
    }

    /** Changes the stored refund without signaling the workflow. */
    void store(RefundStatus status) {
        row = status;
    }

    /** The next call of {@code activity} returns {@code result}, and changes nothing. */
    void returnOnce(String activity, Object result) {
        results.put(activity, result);
    }

    /** The next call of {@code activity} first runs {@code action}, which may block or throw. */
    void during(String activity, Runnable action) {
        actions.put(activity, action);
    }

    /** Returns a failure that is retried after a durable timer. The run handles pending signals and cancellations during that delay. */
    static ApplicationFailure databaseOutage() {
        return ApplicationFailure.newFailureWithCauseAndDelay(
                "no connection", "DatabaseUnavailable", null, Duration.ofMillis(600));
    }

    static ClaimResult notClaimed(RefundStatus status) {
        return new ClaimResult(
                status.state().isClosed() ? ClaimResult.Status.CLOSED : ClaimResult.Status.NOT_DUE,
                status,
                null,
                null,
                DESK_URL);
    }

    private Object call(Method activity, Object[] arguments) throws ReflectiveOperationException {
        String name = activity.getName();
        calls.add(name);
        if (arguments[0] instanceof Fence fence) {
            fences.add(fence);
        }
        Runnable action = actions.remove(name);
        if (action != null) {
            action.run();
        }
        Object result = results.remove(name);
        return result != null ? result : activity.invoke(this, arguments);
    }

    @Override
    public IntakeResult accept(RefundRequest request) {
        if (RefundRequestValidator.parse(request) instanceof RefundRequestValidator.Rejected invalid) {
            return new IntakeResult.Rejected(invalid.code(), invalid.message());
        }
        if (isProviderDown) {
            return new IntakeResult.Rejected(RejectionCode.PROVIDER_UNAVAILABLE, "the provider is down");
        }
        requests.add(request);
        return requests.size() == 1
                ? new IntakeResult.Accepted(row, "key-1", Instant.EPOCH)
                : new IntakeResult.AlreadyAccepted(row);
    }

    @Override
    public void recordRejection(RefundRequest request, IntakeResult.Rejected rejection) {}

    @Override
    public void recordUndecodable(String json, IntakeResult.Rejected rejection) {}

    @Override
    public void recordConflict(RefundRequest request, IntakeResult.Conflict conflict) {}

    @Override
    public boolean isStored(RefundKey key) {
        return !requests.isEmpty();
    }

    @Override
    public CancelResult cancelRequest(RefundKey key) {
        return cancel(key);
    }

    @Override
    public void applyDiscardedCancel(RefundKey key) {}

    @Override
    public CancelResult cancel(RefundKey key) {
        if (recoveryMode) {
            return CancelResult.TRY_LATER;
        }
        if (sent) {
            return CancelResult.TOO_LATE;
        }
        row = Statuses.closed(RefundState.CANCELLED);
        return CancelResult.CANCELLED;
    }

    @Override
    public void replaceRun(RefundKey key) {
        ActivityExecutionContext context = Activity.getExecutionContext();
        RefundStarts.replaceCancelledRun(
                context.getWorkflowClient(), key, context.getInfo().getWorkflowRunId());
    }

    @Override
    public ClaimResult claim(RefundKey key, UUID claimId) {
        if (!Duration.ZERO.equals(row.dueIn())) {
            return notClaimed(row);
        }
        RefundStatus claimed = Statuses.running(row.nextAction(), endedClaims.get() + 1, lease);
        return new ClaimResult(
                ClaimResult.Status.CLAIMED,
                claimed,
                new Fence(claimed.jobId(), claimed.attempt(), claimId),
                new Permits("ledger", 1),
                DESK_URL);
    }

    @Override
    public CallReport send(Fence fence, Permits permits) {
        sent = true;
        return new CallReport(Verdict.COMPLETE, "succeeded as re_1");
    }

    @Override
    public CallReport reconcile(Fence fence, Permits permits) {
        return new CallReport(Verdict.COMPLETE, "succeeded as re_1");
    }

    @Override
    public WriteResult complete(Fence fence) {
        return write(Statuses.succeeded(Statuses.AMOUNT));
    }

    /** Schedules a lookup in 100 ms. The next claim finds it due. */
    @Override
    public WriteResult reschedule(Fence fence) {
        WriteResult written = write(Statuses.ready(NextAction.RECONCILE, Duration.ofMillis(100)));
        row = Statuses.due(NextAction.RECONCILE);
        return written;
    }

    @Override
    public WriteResult fail(Fence fence) {
        return write(Statuses.closed(RefundState.FAILED, "card_closed"));
    }

    @Override
    public WriteResult closeAsPaidAnotherWay(Fence fence) {
        return write(Statuses.closed(RefundState.PAID_ANOTHER_WAY, "dispute_lost"));
    }

    @Override
    public WriteResult manualReview(Fence fence) {
        return write(Statuses.inReview());
    }

    private WriteResult write(RefundStatus status) {
        row = status;
        endedClaims.incrementAndGet();
        return new WriteResult(
                WriteResult.Status.APPLIED, status, status.state().word(), null);
    }
}
