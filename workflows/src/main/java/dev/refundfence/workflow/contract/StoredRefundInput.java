package dev.refundfence.workflow.contract;

import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;

/**
 * The input of a run that Refund Fence starts for an existing refund. The workflow reads it as a {@link RefundRequest} with only a key, so
 * it cannot create a refund. {@code note} is for operators who open the run in Temporal's UI.
 */
public record StoredRefundInput(String caller, String operationKey, String note) {

    /** Creates the input. The note explains that Terminate does not stop a refund, because this run may be replacing a terminated one. */
    public static StoredRefundInput of(RefundKey key, Money amount, String paymentId) {
        return withNote(
                key, amount + " for " + paymentId + ". Only Request Cancellation stops a refund; Terminate does not.");
    }

    static StoredRefundInput withNote(RefundKey key, String note) {
        return new StoredRefundInput(key.caller().value(), key.operationKey().value(), note);
    }
}
