package dev.refundfence.engine.situation.rules;

import dev.refundfence.core.LowerCaseEnum;
import org.jspecify.annotations.Nullable;

/** What staff should do next about a refund. */
public enum NextStep implements LowerCaseEnum {
    NONE(null),
    WAIT(null),
    /** The refund is retried automatically, and enters the inbox if the problem lasts. */
    WAIT_FOR_RETRY(null),
    /** The refund is about to be stopped as a possible duplicate. */
    WAIT_FOR_OTHER_MONEY(null),
    REMIND_CUSTOMER(null),
    ASK_SELLER(null),
    /** The refund's batch can retry its line, or mark it as handled. */
    SEE_BATCH(null),
    END_RECOVERY_MODE(null),
    CONFIGURE_PROVIDER(null),
    /** The refund had provider fields, which a refund at the desk cannot repeat. */
    ASK_SHOP_TO_REFUND(null),
    /** The refund ended unpaid, but its payment has no balance for a new one. */
    NOTHING_LEFT(Action.OPEN_PAYMENT),
    AWAIT_DISPUTE(Action.OPEN_PAYMENT),
    RESUME_SENDS(Action.OPEN_PROVIDERS),
    ADD_FUNDS(Action.OPEN_PROVIDERS),
    APPROVE_REFUND(Action.APPROVE_REFUND),
    APPROVE_DECISION(Action.APPROVE_DECISION),
    REJECT_OUTDATED(Action.REJECT_DECISION),
    /** Choose one of the decisions that answer the review's question. */
    DECIDE(Action.DECIDE),
    /** Every answer to the review's question would be rejected now, for example because our request may still reach the provider. */
    DECIDE_LATER(Action.DECIDE),
    /** The provider has paid the refund, and our records do not say so yet. */
    RECORD_AS_REFUNDED(Action.DECIDE),
    /** A confirmed manual payout has paid the refund, and our records do not say so yet. */
    RECORD_AS_PAID_OUT(Action.DECIDE),
    /** The money that closed the refund is gone. Say whether other money has taken its place, or else mark the refund as failed. */
    DECIDE_AGAIN(Action.DECIDE),
    /** Find out whether the refund's manual payout was made, and confirm or dismiss it. */
    SETTLE_PAYOUT(Action.OPEN_PAYMENT),
    CONFIRM_OTHER_MONEY(Action.OPEN_PAYMENT),
    CHECK_OTHER_MONEY(Action.OPEN_PAYMENT),
    RESOLVE_CASE(Action.OPEN_PAYMENT),
    REFUND_ANEW(Action.NEW_REFUND),
    REFUND_AFTER_RETURN(Action.NEW_REFUND),
    REFUND_AFTER_DISPUTE(Action.NEW_REFUND),
    REFUND_DIFFERENCE(Action.NEW_REFUND),
    REFUND_REST(Action.NEW_REFUND),
    SEE_NEW_REFUND(Action.OPEN_NEW_REFUND);

    private final @Nullable Action action;

    NextStep(@Nullable Action action) {
        this.action = action;
    }

    /** How the step is taken; null if it needs nothing on the refund's page. */
    public @Nullable Action action() {
        return action;
    }
}
