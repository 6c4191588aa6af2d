package dev.refundfence.app.desk;

import dev.refundfence.app.operator.ApprovalService.LineResult;

/** The refusals of a request for a refund, as people read them. */
final class Asking {

    private Asking() {}

    static boolean isRefused(LineResult result) {
        return result.status().equals("refused");
    }

    /** Why a line is refused, and what to do. */
    static String refusal(LineResult result) {
        return switch (String.valueOf(result.code())) {
            case "payment_unknown" -> "This shop has no payment with this id.";
            case "exceeds_refundable" -> "This is more than is left of the payment.";
            case "payment_disputed" -> "The payment is disputed, and accepts no refund until that ends.";
            case "operation_key_conflict" ->
                "Its key was already used for a different refund. A new refund needs a new key.";
            case "balance_undecided" ->
                "This is more than is left of the payment for now: another refund awaits its approval or is being looked up.";
            case "daily_limit_exceeded" -> "This is more than the shop may refund in a whole day.";
            default -> ErrorPages.sentence(String.valueOf(result.detail()));
        };
    }
}
