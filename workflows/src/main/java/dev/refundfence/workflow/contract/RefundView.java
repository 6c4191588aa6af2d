package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * The result of the query {@code status}: the refund as its workflow last read it from the database.
 *
 * @param state the state; {@code unknown} until the run has read the refund
 * @param nextAction {@code send} or {@code reconcile} (look up at the provider); null once the refund has ended
 * @param attempt how often workers have claimed the refund for a provider call
 * @param waitsFor the cause of its wait, as in {@link RefundSearchAttributes#WAITS_FOR}; null unless the refund is open
 * @param reason why it waits, is in review or failed; null if none
 * @param providerRefundId the provider's id; null while none is known
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record RefundView(
        String state,
        @Nullable String nextAction,
        long attempt,
        @Nullable String waitsFor,
        @Nullable String reason,
        @Nullable String providerRefundId) {

    /** The status of a run that has not read its refund yet, or that has failed. */
    public static final RefundView NOT_READ_YET = new RefundView("unknown", null, 0, null, null, null);
}
