package dev.refundfence.workflow.contract;

/** The names of the task queues. */
public final class TaskQueues {

    /** Workflows, calls and database steps. */
    public static final String REFUNDS = "refunds";

    private static final String GATE = "refunds-gate-";

    private TaskQueues() {}

    /** The provider's gate: an activity queue for claims, which the Temporal server limits to the provider's rate. */
    public static String gate(String provider) {
        return GATE + provider;
    }
}
