package dev.refundfence.engine.situation.rules;

/** What a refund's page lets staff do. */
public enum Action {
    /** Choose one of the {@link Situation#decisions}. */
    DECIDE,
    APPROVE_REFUND,
    APPROVE_DECISION,
    REJECT_DECISION,
    CANCEL,
    /** Request a new refund of {@link Situation#owed}. */
    NEW_REFUND,
    MARK_HANDLED,
    /** Go to the payment's page, which lists, confirms and dismisses its refunds, chargebacks and manual payouts. */
    OPEN_PAYMENT,
    /** Go to the page on which sends are resumed, and top-ups are reported. */
    OPEN_PROVIDERS,
    /** Go to the refund {@link Situation#replacedBy}. */
    OPEN_NEW_REFUND;

    boolean isPossibleInRecoveryMode() {
        return switch (this) {
            case DECIDE, APPROVE_REFUND, APPROVE_DECISION, REJECT_DECISION, CANCEL, NEW_REFUND -> false;
            case MARK_HANDLED, OPEN_PAYMENT, OPEN_PROVIDERS, OPEN_NEW_REFUND -> true;
        };
    }
}
