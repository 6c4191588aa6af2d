package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import org.jspecify.annotations.Nullable;

/**
 * The input of a run for a refund that is already stored. The run reads it as a {@link RefundRequest#keyOnly}, so it cannot ask for money.
 * The other fields are for the person who opens the run in Temporal's UI.
 *
 * @param amount such as {@code 30.00 EUR}; null, like {@code ofPayment}, if the starter knows only the key
 * @param ofPayment the caller's own id of the payment
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record StoredRefundInput(
        String caller,
        String operationKey,
        @Nullable String amount,
        @Nullable String ofPayment) {

    public static StoredRefundInput of(RefundKey key) {
        return new StoredRefundInput(key.caller().value(), key.operationKey().value(), null, null);
    }

    public static StoredRefundInput of(RefundKey key, Money amount, String paymentId) {
        return new StoredRefundInput(key.caller().value(), key.operationKey().value(), amount.toString(), paymentId);
    }
}
