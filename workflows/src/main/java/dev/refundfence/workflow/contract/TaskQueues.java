package dev.refundfence.workflow.contract;

/** The name of the task queue that the refund workers serve. */
public final class TaskQueues {

    /** The one Temporal task queue of all refund workflows and activities. */
    public static final String REFUNDS = "refunds";

    private TaskQueues() {}
}
