package dev.refundfence.app.sweep;

import dev.refundfence.refund.RefundKey;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.store.operations.OverdueRefunds;
import dev.refundfence.store.operations.OverdueRefunds.Overdue;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.grpc.Status;
import io.temporal.api.enums.v1.PendingWorkflowTaskState;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionResponse;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.client.WorkflowServiceException;
import io.temporal.client.WorkflowTargetOptions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One pass of the sweep: wakes, or starts again, the workflows of overdue refunds and of contradicted ones. Two
 * instances that see the same refund do no harm: waking is idempotent and the fence decides who moves it.
 *
 * <p>A pass is one page, because most of what is overdue in a backlog waits at its provider's gate, and to wake it helps nobody. Only while pages
 * consist of refunds that had lost their run does the next one follow at once: then Temporal forgot them, or never knew them.
 */
public final class Sweep {

    private static final Logger LOG = LoggerFactory.getLogger(Sweep.class);

    // At one pass each five seconds, 20 wake-up calls a second and instance are the most that a backlog costs.
    private static final int PAGE = 100;

    // So that a pass ends some time, whatever the pages hold.
    private static final int MOST_PAGES = 100;

    // With these the server answers for everybody: the other refunds of the page would only wait for the same answer.
    private static final Set<Status.Code> AWAY = Set.of(
            Status.Code.UNAVAILABLE,
            Status.Code.DEADLINE_EXCEEDED,
            Status.Code.RESOURCE_EXHAUSTED,
            Status.Code.UNAUTHENTICATED,
            Status.Code.PERMISSION_DENIED,
            Status.Code.CANCELLED);

    private final Supplier<List<Overdue>> overdue;
    private final Predicate<Overdue> wake;
    private final Runnable match;

    /** Wakes refunds that have been due, or whose evidence has waited, for longer than {@code after}. */
    public Sweep(OverdueRefunds sweeps, WorkflowClient client, Duration after, Duration lease) {
        this(
                () -> page(sweeps, after),
                overdue -> {
                    if (overdue.unanswered().compareTo(lease) >= 0) {
                        RefundKey key = overdue.refund().key();
                        terminateIfStuck(client, key, () -> sweeps.hasBeenDueFor(key, lease));
                    }
                    boolean started = RefundStarts.startOrWake(client, overdue.refund());
                    if (started) {
                        sweeps.started();
                    }
                    return started;
                },
                () -> match(sweeps));
    }

    // A run stays with its worker, also with one that hangs, or lacks the database or the provider. A new run may get
    // another.
    private static void terminateIfStuck(WorkflowClient client, RefundKey key, BooleanSupplier stillOverdue) {
        try {
            var run = client.newUntypedWorkflowStub(WorkflowIds.of(key)).describe();
            // It may have got its turn since the page was read.
            if (!isQueued(run.getRawDescription()) && stillOverdue.getAsBoolean()) {
                client.newUntypedWorkflowStub(WorkflowTargetOptions.newBuilder()
                                .setWorkflowExecution(run.getExecution())
                                .build())
                        .terminate("its refund is overdue, and it did not answer the sweep");
                LOG.warn("the run of refund {} did not answer and is replaced", key);
            }
        } catch (WorkflowNotFoundException none) {
            LOG.debug("refund {} has no run to terminate", key);
        }
    }

    /** Whether it only waits for its turn, at a gate or for a free worker. */
    private static boolean isQueued(DescribeWorkflowExecutionResponse run) {
        var task = run.getPendingWorkflowTask();
        return run.getPendingActivitiesCount() > 0
                || (task.getAttempt() == 1
                        && task.getState() == PendingWorkflowTaskState.PENDING_WORKFLOW_TASK_STATE_SCHEDULED);
    }

    // What is overdue comes first, so that evidence never keeps a refund from being looked after.
    private static List<Overdue> page(OverdueRefunds sweeps, Duration after) {
        return Stream.concat(sweeps.overdue(PAGE, after).stream(), sweeps.contradicted(PAGE, after).stream())
                .toList();
    }

    private static void match(OverdueRefunds sweeps) {
        int matched = sweeps.matchLater(PAGE);
        if (matched > 0) {
            LOG.info("matched {} pieces of evidence that came before their refund was known", matched);
        }
    }

    /** {@code wake}: answers whether the refund had no run. {@code match}: what is done last, so that it keeps no refund waiting. */
    Sweep(Supplier<List<Overdue>> overdue, Predicate<Overdue> wake, Runnable match) {
        this.overdue = overdue;
        this.wake = wake;
        this.match = match;
    }

    /** One pass. While the database or Temporal is away it says so and leaves the rest to the next pass. */
    public void pass() {
        try {
            for (int pages = 0; pages < MOST_PAGES && hadLostTheirRuns(overdue.get()); pages++) {
                LOG.debug("most of that page had no run: the next one follows at once");
            }
            match.run();
        } catch (DatabaseFailedException | CommitUnknownException | WorkflowServiceException e) {
            LOG.warn("this pass of the sweep did not end, the next one goes on: {}", e.getMessage());
        }
    }

    /** Wakes them; answers whether most of them had none, so that there may be more. */
    private boolean hadLostTheirRuns(List<Overdue> page) {
        if (page.isEmpty()) {
            return false;
        }
        long started = page.stream().filter(this::isStarted).count();
        LOG.info("swept {} refunds: {} had no run and got one, the others were woken", page.size(), started);
        return started > page.size() / 2;
    }

    // One refund that cannot be woken (Temporal takes only so many signals a run) must not leave those after it asleep
    // in every pass.
    private boolean isStarted(Overdue overdue) {
        try {
            return wake.test(overdue);
        } catch (WorkflowServiceException e) {
            Status answer = Status.fromThrowable(e);
            if (AWAY.contains(answer.getCode())) {
                throw e;
            }
            LOG.warn("refund {} could not be woken: {}", overdue.refund().key(), answer);
            return false;
        }
    }
}
