package dev.refundfence.engine.model;

/** What a holder's write decides. */
public enum WriteDecision {
    COMPLETE("complete", "completed"),
    SEND_NEXT("reschedule send", "rescheduled"),
    LOOK_UP_NEXT("reschedule reconcile", "rescheduled"),
    FAIL("fail", "failed"),
    REVIEW("move to review", "review");

    static final WriteDecision[] ALL = values();

    final String description;
    /** As in {@code refund_attempts.ended_as}. */
    final String endedAs;

    WriteDecision(String description, String endedAs) {
        this.description = description;
        this.endedAs = endedAs;
    }
}
