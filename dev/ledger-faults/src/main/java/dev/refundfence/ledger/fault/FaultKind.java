package dev.refundfence.ledger.fault;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The faults that can be injected. {@code docs/reference/ledger.md} describes each. */
enum FaultKind {
    CUT_REPLY(Moment.REPLY, Moment.LOOK_UP),
    DELAY_AFTER(Moment.REPLY, Moment.LOOK_UP),
    ANSWER_500(Moment.REPLY, Moment.LOOK_UP),
    ANSWER_502(Moment.REPLY, Moment.LOOK_UP),
    WRONG_AMOUNT(Moment.REPLY_TEXT, Moment.LOOK_UP_TEXT),
    DELAY_BEFORE(Moment.REQUEST, null),
    ANSWER_429(Moment.REQUEST, Moment.LOOK_UP),
    HIDE(Moment.EXECUTION, null),
    PEND(Moment.EXECUTION, null),
    WEBHOOK_FIRST(Moment.EXECUTION, null),
    WEBHOOK_TWICE(Moment.EXECUTION, null),
    WEBHOOK_LATE(Moment.EXECUTION, null),
    WEBHOOK_NEVER(Moment.EXECUTION, null),
    RETURN(Moment.EXECUTED, null),
    FORGET_KEY(Moment.EXECUTED, null);

    /** The point in a request at which a fault is injected. */
    enum Moment {
        /** A refund request has arrived and nothing is executed yet. */
        REQUEST,
        /** A refund request is about to be executed, because its idempotency key is new. */
        EXECUTION,
        /** A refund was executed by this request. */
        EXECUTED,
        /** The reply to a refund request, new or replayed, is ready but not sent. */
        REPLY,
        /** The reply to a refund request is being built, and its amounts can be changed. */
        REPLY_TEXT,
        /** The reply to a look-up is ready but not sent. */
        LOOK_UP,
        /** The reply to a look-up is being built, and its amounts can be changed. Occurs once for each refund in the reply. */
        LOOK_UP_TEXT
    }

    /** The point at which this fault is injected into a refund request. */
    final Moment inRefunds;

    /** The point at which this fault is injected into a look-up; null if it does not apply to look-ups. */
    final @Nullable Moment inLookUps;

    FaultKind(Moment inRefunds, @Nullable Moment inLookUps) {
        this.inRefunds = inRefunds;
        this.inLookUps = inLookUps;
    }

    static List<String> jsonNames() {
        return Arrays.stream(values()).map(FaultKind::jsonName).toList();
    }

    /** The fault's name in the JSON that configures faults, such as {@code cut_reply}. */
    String jsonName() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean needsMs() {
        return this == DELAY_BEFORE || this == DELAY_AFTER || this == RETURN;
    }

    boolean allowsMs() {
        return needsMs() || this == HIDE || this == PEND || this == FORGET_KEY;
    }
}
