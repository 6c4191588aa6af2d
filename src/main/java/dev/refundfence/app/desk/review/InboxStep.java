package dev.refundfence.app.desk.review;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.situation.rules.InboxCause;
import dev.refundfence.engine.situation.rules.NextStep;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.provider.ReviewReason;

/** The badge with which the inbox says what an entry needs. Templates call the public methods. */
public enum InboxStep implements LowerCaseEnum {
    DECIDE("warn"),
    APPROVE("busy"),
    WAIT(""),
    CONTACT("bad"),
    CHECK("bad"),
    CHECK_FIRST("warn"),
    HELD(""),
    TOP_UP("bad"),
    ASK_SELLER("bad");

    private final String tone;

    InboxStep(String tone) {
        this.tone = tone;
    }

    /** The badge's CSS class. */
    public String tone() {
        return tone;
    }

    static InboxStep of(NextStep next) {
        return switch (next) {
            case DECIDE, DECIDE_AGAIN, DECIDE_LATER, RECORD_AS_REFUNDED, RECORD_AS_PAID_OUT, REJECT_OUTDATED -> DECIDE;
            case APPROVE_REFUND, APPROVE_DECISION -> APPROVE;
            case NONE, WAIT, WAIT_FOR_RETRY, WAIT_FOR_OTHER_MONEY, END_RECOVERY_MODE, RESUME_SENDS -> WAIT;
            case REFUND_ANEW,
                    REFUND_AFTER_RETURN,
                    REFUND_AFTER_DISPUTE,
                    REFUND_DIFFERENCE,
                    REFUND_REST,
                    REMIND_CUSTOMER,
                    ASK_SHOP_TO_REFUND -> CONTACT;
            case RESOLVE_CASE, SETTLE_PAYOUT, NOTHING_LEFT, CONFIGURE_PROVIDER, SEE_NEW_REFUND, SEE_BATCH -> CHECK;
            case CHECK_OTHER_MONEY, CONFIRM_OTHER_MONEY -> CHECK_FIRST;
            case AWAIT_DISPUTE -> HELD;
            case ADD_FUNDS -> TOP_UP;
            case ASK_SELLER -> ASK_SELLER;
        };
    }

    /** For a whole group of entries, and for an entry about a payment, which has no situation. */
    public static InboxStep of(InboxCause cause) {
        return switch (cause) {
            case InboxCause.Proposed _ -> APPROVE;
            case InboxCause.Held(HoldReason reason) -> reason == HoldReason.APPROVAL ? APPROVE : HELD;
            case InboxCause.OpenCase _ -> CHECK;
            case InboxCause.FollowUp followUp ->
                switch (followUp) {
                    case RETURNED, UNPAID -> CONTACT;
                    case REOPENED, BALANCE_CHANGED -> CHECK_FIRST;
                };
            case InboxCause.Review(ReviewReason reason) ->
                reason == ReviewReason.INSUFFICIENT_BALANCE || reason == ReviewReason.SELLER_BALANCE_LOW
                        ? TOP_UP
                        : DECIDE;
        };
    }

    /** What this user sees. {@code isOwn}: whether they have proposed the entry, and so may not approve it. */
    public InboxStep seenBy(CurrentUser user, boolean isOwn) {
        return this == APPROVE && (isOwn || !user.canAct("approver")) ? WAIT : this;
    }
}
