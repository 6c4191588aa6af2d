package dev.refundfence.engine.situation.rules;

import static dev.refundfence.engine.types.Resolution.ALREADY_PAID;
import static dev.refundfence.engine.types.Resolution.BOTH_OWED;
import static dev.refundfence.engine.types.Resolution.CONFIRM_NOTHING_MOVED;
import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static dev.refundfence.engine.types.Resolution.LOOK_UP_AGAIN;
import static dev.refundfence.engine.types.Resolution.PAID_ANOTHER_WAY;
import static dev.refundfence.engine.types.Resolution.SEND_AGAIN;
import static dev.refundfence.engine.types.Resolution.SEND_WITHOUT_REVERSAL;

import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ReviewReason;
import java.util.List;

/** Says which decisions answer the question that a review asks. */
public final class Answers {

    private Answers() {}

    /** For example, {@code possible_duplicate} asks what the other money was for, so the answers are {@code already_paid} and {@code both_owed}. */
    public static List<Resolution> to(ReviewReason reason) {
        return switch (reason) {
            case PENDING_TOO_LONG, PROVIDER_APPROVAL ->
                List.of(LOOK_UP_AGAIN, CONFIRM_SUCCEEDED, CONFIRM_NOTHING_MOVED);
            case OUTCOME_UNKNOWN, DATA_LOSS -> List.of(SEND_AGAIN, CONFIRM_SUCCEEDED, CONFIRM_NOTHING_MOVED);
            case AMOUNT_MISMATCH -> List.of(CONFIRM_SUCCEEDED);
            case PAYMENT_DISPUTED,
                    NOT_CAPTURED,
                    CHECK_PAYMENT,
                    INSUFFICIENT_BALANCE,
                    SELLER_BALANCE_LOW,
                    SELLER_DISCONNECTED,
                    FIX_AND_RESEND,
                    DECLINE_UNCLEAR -> List.of(SEND_AGAIN, CONFIRM_NOTHING_MOVED);
            case REVERSAL_DECLINED -> List.of(SEND_WITHOUT_REVERSAL, CONFIRM_NOTHING_MOVED);
            case EXCEEDS_REFUNDABLE -> List.of(ALREADY_PAID, CONFIRM_NOTHING_MOVED);
            case POSSIBLE_DUPLICATE -> List.of(ALREADY_PAID, BOTH_OWED);
            case DECISION_UNAPPROVED -> List.of(SEND_AGAIN, CONFIRM_NOTHING_MOVED, PAID_ANOTHER_WAY);
        };
    }
}
