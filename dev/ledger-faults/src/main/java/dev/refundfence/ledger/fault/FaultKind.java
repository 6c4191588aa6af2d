package dev.refundfence.ledger.fault;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The faults that can be injected. {@code docs/reference/ledger.md} describes each. */
enum FaultKind {
    CUT_RESPONSE(InjectionPoint.BEFORE_REFUND_RESPONSE, InjectionPoint.BEFORE_LOOKUP_RESPONSE),
    DELAY_AFTER(InjectionPoint.BEFORE_REFUND_RESPONSE, InjectionPoint.BEFORE_LOOKUP_RESPONSE),
    ANSWER_500(InjectionPoint.BEFORE_REFUND_RESPONSE, InjectionPoint.BEFORE_LOOKUP_RESPONSE),
    ANSWER_502(InjectionPoint.BEFORE_REFUND_RESPONSE, InjectionPoint.BEFORE_LOOKUP_RESPONSE),
    WRONG_AMOUNT(InjectionPoint.REFUND_RESPONSE_BODY, InjectionPoint.LOOKUP_RESPONSE_BODY),
    DELAY_BEFORE(InjectionPoint.REQUEST_RECEIVED, null),
    ANSWER_429(InjectionPoint.REQUEST_RECEIVED, InjectionPoint.BEFORE_LOOKUP_RESPONSE),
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
        /** The response to a refund request, new or replayed, is ready but not sent. */
        BEFORE_REFUND_RESPONSE,
        /** The response to a refund request is being built, and its amounts can be changed. */
        REFUND_RESPONSE_BODY,
        /** The response to a lookup is ready but not sent. */
        BEFORE_LOOKUP_RESPONSE,
        /** The response to a lookup is being built, and its amounts can be changed. Occurs once for each refund in the response. */
        LOOKUP_RESPONSE_BODY
    }

    final InjectionPoint refundInjectionPoint;

    /** The point at which this fault is injected into a lookup; null if it does not apply to lookups. */
    final @Nullable InjectionPoint lookupInjectionPoint;

    FaultKind(InjectionPoint inRefunds, @Nullable InjectionPoint inLookups) {
        this.refundInjectionPoint = inRefunds;
        this.lookupInjectionPoint = inLookups;
    }

    static List<String> jsonNames() {
        return Arrays.stream(values()).map(FaultKind::jsonName).toList();
    }

    /** The fault's name in the JSON that configures faults, such as {@code cut_response}. */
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
