package dev.refundfence.workflow.contract;

/** The name of the task queue that the refund workers serve. */
public final class TaskQueues {

    /** Workflows, calls and database steps. */
    public static final String REFUNDS = "refunds";

    private TaskQueues() {}
}
