package dev.refundfence.workflow.contract;

import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import org.jspecify.annotations.Nullable;

/**
 * One refund, from its acceptance to its end. The workflow id is {@link WorkflowIds#of the operation key's}; a run that starts on a
 * closed refund returns the stored outcome.
 */
@WorkflowInterface
public interface RefundWorkflow {

    /** Carries the refund out and returns how it ended. */
    @WorkflowMethod
    RefundResult run(RefundOrder order);

    /**
     * Stores the order, or answers what was stored before. Sent together with the start, under the order's signature (unsigned: its hash) as update id.
     *
     * @param order judged for itself: it may differ from the one that the run was started with
     * @param ticket a name that no other question has, which the answer repeats; null for none
     */
    @UpdateMethod(name = "accept", description = "Stores the order, or answers what was stored before.")
    AcceptResult accept(RefundOrder order, @Nullable String ticket);

    /**
     * Takes the refund back if no send of it was ever begun: the same fenced write as over HTTP. May be sent together with the start, so that
     * it needs no run that is still there.
     *
     * @param signature see {@link OrderSigner#cancel}; null if unsigned
     */
    @UpdateMethod(name = "cancel", description = "Takes the refund back if no send of it was ever begun.")
    CancelResult cancel(@Nullable String signature);

    /** Says that the row may have changed or may be due: stop waiting and look. */
    @SignalMethod(name = "wake", description = "Stop waiting and look at the row. Harmless at any time.")
    void wake();

    /** Where the refund stands, as far as this run knows. */
    @QueryMethod(name = "status", description = "Where the refund stands, as far as this run knows.")
    RefundView status();
}
