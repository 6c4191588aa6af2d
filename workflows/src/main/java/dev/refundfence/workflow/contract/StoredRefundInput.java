package dev.refundfence.workflow.contract;

import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;

/**
 * The input of a run that Refund Fence starts for a stored refund. The run reads it as a {@link RefundRequest} with only a key, so it cannot
 * request money. {@code note} is for the person who opens the run in Temporal's UI.
 */
public record StoredRefundInput(String caller, String operationKey, String note) {

    /** The run may replace a terminated one, so its note says what Terminate does. */
    public static StoredRefundInput of(RefundKey key, Money amount, String paymentId) {
        return withNote(
                key, amount + " of " + paymentId + ". Only Request Cancellation stops a refund; Terminate does not.");
    }

    static StoredRefundInput withNote(RefundKey key, String note) {
        return new StoredRefundInput(key.caller().value(), key.operationKey().value(), note);
    }
}
