package dev.refundfence.workflow.contract;

/** The task queue that the refund workers poll. */
public final class TaskQueues {

    /** The Temporal task queue for all refund workflows and activities. */
    public static final String REFUNDS = "refunds";

    private TaskQueues() {}
}
