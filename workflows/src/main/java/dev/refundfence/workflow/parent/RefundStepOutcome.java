package dev.refundfence.workflow.parent;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.refundfence.core.Money;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@link RefundStep#run}. Switch over it without a {@code default}, so that the compiler finds a missing case. With
 * Temporal's default data converter, you can also pass it to an activity or return it from a workflow.
 *
 * <p>A stored refund's outcome can change later, for example if the bank returns the money (docs/how-to/events.md).
 */
// With a property that Jackson adds itself, the elements of a List<RefundStepOutcome> would lose their types.
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.EXISTING_PROPERTY, property = "outcome")
@JsonSubTypes({
    @JsonSubTypes.Type(name = "Succeeded", value = RefundStepOutcome.Succeeded.class),
    @JsonSubTypes.Type(name = "PaidAnotherWay", value = RefundStepOutcome.PaidAnotherWay.class),
    @JsonSubTypes.Type(name = "Failed", value = RefundStepOutcome.Failed.class),
    @JsonSubTypes.Type(name = "Returned", value = RefundStepOutcome.Returned.class),
    @JsonSubTypes.Type(name = "Cancelled", value = RefundStepOutcome.Cancelled.class),
    @JsonSubTypes.Type(name = "TakenOver", value = RefundStepOutcome.TakenOver.class),
    @JsonSubTypes.Type(name = "Rejected", value = RefundStepOutcome.Rejected.class),
    @JsonSubTypes.Type(name = "KeyReused", value = RefundStepOutcome.KeyReused.class),
    @JsonSubTypes.Type(name = "Lost", value = RefundStepOutcome.Lost.class)
})
@JsonIgnoreProperties(ignoreUnknown = true)
public sealed interface RefundStepOutcome {

    /** The name of this outcome's type, such as {@code Succeeded}. */
    @JsonProperty("outcome")
    default String name() {
        return getClass().getSimpleName();
    }

    /**
     * The provider has paid the refund.
     *
     * @param paid what the customer received. It differs from the request if the provider paid another amount and operators accepted that
     * @param providerRefundId the provider's refund ID; null if it is unknown
     */
    record Succeeded(Money paid, @Nullable String providerRefundId) implements RefundStepOutcome {}

    /**
     * The customer already received the money, so do not refund again.
     *
     * @param code {@code already_paid}, {@code manual_payout} or {@code dispute_lost}; null if no reason was recorded
     */
    record PaidAnotherWay(@Nullable String code) implements RefundStepOutcome {}

    /**
     * The refund paid nothing, and its key cannot be used again.
     *
     * @param code our code or the provider's code, such as {@code exceeds_refundable}; null if no reason was recorded
     * @param refundable the payment's refundable balance at the time; null unless the code is {@code exceeds_refundable}
     */
    record Failed(@Nullable String code, @Nullable Money refundable) implements RefundStepOutcome {}

    /** The provider paid the refund, but the customer's bank sent the money back. */
    record Returned() implements RefundStepOutcome {}

    /** The workflow, your service or an operator cancelled the refund before it was paid. */
    record Cancelled() implements RefundStepOutcome {}

    /**
     * Operators took the request over before it was accepted. Its key will never be paid, but they may have refunded the customer under
     * another key. Ask them before you pay, or tell the customer anything.
     */
    record TakenOver() implements RefundStepOutcome {}

    /**
     * The request is invalid, and no refund was stored. Correct it, and run the step again with the same key.
     *
     * @param code a stable error code, such as {@code currency_mismatch} (docs/reference/errors.md)
     * @param message what is wrong and how to fix it, in English
     */
    record Rejected(String code, String message) implements RefundStepOutcome {}

    /**
     * The key belongs to a different refund, which indicates a bug in the caller. This request paid nothing, and did not change the other
     * refund.
     *
     * @param message describes the other refund, in English
     */
    record KeyReused(String message) implements RefundStepOutcome {}

    /**
     * The refund was accepted, but a database restore has lost it. It may have been paid or cancelled. Ask an operator, and do not request
     * it again on your own (docs/how-to/restore.md).
     *
     * @param message the same advice, in English
     */
    record Lost(String message) implements RefundStepOutcome {}
}
