package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * The result of the {@code status} query: the refund as its workflow last read it from the database.
 *
 * @param state the refund's state; {@code unknown} until the request is stored and the run has read the refund
 * @param nextAction {@code send}, or {@code reconcile} for a lookup at the provider; null in a final state
 * @param attempt the number of times that the refund has been claimed for a provider call
 * @param waitsFor what the refund is waiting for (see {@link RefundSearchAttributes#WAITS_FOR}); null in a final state
 * @param reason why the refund is waiting, in review or failed; null if there is no reason
 * @param providerRefundId the provider's refund ID; null until it is known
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
