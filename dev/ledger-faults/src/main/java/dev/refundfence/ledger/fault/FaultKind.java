package dev.refundfence.ledger.fault;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The faults that can be injected. {@code docs/reference/ledger.md} describes each. */
enum FaultKind {
    CUT_REPLY(InjectionPoint.BEFORE_REFUND_REPLY, InjectionPoint.BEFORE_LOOK_UP_REPLY),
    DELAY_AFTER(InjectionPoint.BEFORE_REFUND_REPLY, InjectionPoint.BEFORE_LOOK_UP_REPLY),
    ANSWER_500(InjectionPoint.BEFORE_REFUND_REPLY, InjectionPoint.BEFORE_LOOK_UP_REPLY),
    ANSWER_502(InjectionPoint.BEFORE_REFUND_REPLY, InjectionPoint.BEFORE_LOOK_UP_REPLY),
    WRONG_AMOUNT(InjectionPoint.REFUND_REPLY_BODY, InjectionPoint.LOOK_UP_REPLY_BODY),
    DELAY_BEFORE(InjectionPoint.REQUEST_RECEIVED, null),
    ANSWER_429(InjectionPoint.REQUEST_RECEIVED, InjectionPoint.BEFORE_LOOK_UP_REPLY),
    HIDE(InjectionPoint.BEFORE_EXECUTION, null),
    PEND(InjectionPoint.BEFORE_EXECUTION, null),
    WEBHOOK_FIRST(InjectionPoint.BEFORE_EXECUTION, null),
    WEBHOOK_TWICE(InjectionPoint.BEFORE_EXECUTION, null),
    WEBHOOK_LATE(InjectionPoint.BEFORE_EXECUTION, null),
    WEBHOOK_HELD(InjectionPoint.BEFORE_EXECUTION, null),
    WEBHOOK_NEVER(InjectionPoint.BEFORE_EXECUTION, null),
    RETURN(InjectionPoint.AFTER_EXECUTION, null),
    FORGET_KEY(InjectionPoint.AFTER_EXECUTION, null);

    /** The point in a request at which a fault is injected. */
    enum InjectionPoint {
        /** A refund request has arrived and nothing is executed yet. */
        REQUEST_RECEIVED,
        /** A refund request is about to be executed, because its idempotency key is new. */
        BEFORE_EXECUTION,
        /** A refund was executed by this request. */
        AFTER_EXECUTION,
        /** The reply to a refund request, new or replayed, is ready but not sent. */
        BEFORE_REFUND_REPLY,
        /** The reply to a refund request is being built, and its amounts can be changed. */
        REFUND_REPLY_BODY,
        /** The reply to a look-up is ready but not sent. */
        BEFORE_LOOK_UP_REPLY,
        /** The reply to a look-up is being built, and its amounts can be changed. Occurs once for each refund in the reply. */
        LOOK_UP_REPLY_BODY
    }

    final InjectionPoint refundInjectionPoint;

    /** The point at which this fault is injected into a look-up; null if it does not apply to look-ups. */
    final @Nullable InjectionPoint lookUpInjectionPoint;

    FaultKind(InjectionPoint inRefunds, @Nullable InjectionPoint inLookUps) {
        this.refundInjectionPoint = inRefunds;
        this.lookUpInjectionPoint = inLookUps;
    }

    static List<String> jsonNames() {
        return Arrays.stream(values()).map(FaultKind::jsonName).toList();
    }

    /** The fault's name in the JSON that configures faults, such as {@code cut_reply}. */
    String jsonName() {
        return name().toLowerCase(Locale.ROOT);
    }

    boolean needsDuration() {
        return this == DELAY_BEFORE || this == DELAY_AFTER || this == RETURN;
    }

    boolean allowsDuration() {
        return needsDuration() || this == HIDE || this == PEND || this == FORGET_KEY;
    }
}
