package dev.refundfence.model;

/** What a holder's write decides. */
public enum WriteDecision {
    COMPLETE("complete", "completed"),
    SEND_NEXT("reschedule send", "rescheduled"),
    LOOK_UP_NEXT("reschedule reconcile", "rescheduled"),
    FAIL("fail", "failed"),
    REVIEW("move to review", "review"),
    // The rest are for closed refunds.
    RETURN("mark returned", "returned"),
    AGREE("the look-up agrees with the books", "refuted"),
    ALERT("raise the alert succeeded_after_failed", "confirmed"),
    PAID_TWICE("raise the alert paid_twice", "paid_twice"),
    ASK_LATER("look up again later", "unconfirmed"),
    GIVE_UP("raise the alert late_evidence_unconfirmed", "late_evidence_unconfirmed");

    static final WriteDecision[] ALL = values();

    final String description;
    /** As in {@code refund_attempts.ended_as}. */
    final String endedAs;

    WriteDecision(String description, String endedAs) {
        this.description = description;
        this.endedAs = endedAs;
    }
}
