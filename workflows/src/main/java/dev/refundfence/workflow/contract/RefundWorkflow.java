package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import org.jspecify.annotations.Nullable;

/**
 * The workflow that processes one refund (docs/how-to/start-a-workflow.md). Start it on the task queue {@link TaskQueues#REFUNDS}, with the
 * workflow ID from {@link WorkflowIds#forRefund}.
 *
 * <p>Cancelling the workflow cancels the refund, if it is certain that nothing was paid. Terminating the workflow does not stop the refund.
 */
@WorkflowInterface
public interface RefundWorkflow {

    /**
     * Stores the request, processes the refund and returns its final outcome. Repeating the request for a finished refund returns the
     * stored outcome. If the payment must be read from a provider that is unavailable, the run waits until that succeeds.
     *
     * <p>If the request is rejected without being stored, the run fails with an {@code ApplicationFailure}. The failure's type is the error
     * code, and its message says which field is wrong and how to fix it.
     */
    @WorkflowMethod
    RefundResult run(RefundRequest request);

    /**
     * Stores the request and returns without waiting for the refund's outcome. This update is optional, and is meant for update-with-start.
     * Unlike a plain start, it checks the database even if a run is already open, so it detects a key that was reused with a different
     * amount.
     *
     * <p>If the provider is unavailable, the update returns {@code provider_unavailable} at once. The run still waits for the provider and
     * then makes the refund, unless you cancel it.
     *
     * <p>Use a new update ID for each call. For a repeated ID, Temporal returns the recorded result.
     */
    @UpdateMethod(name = "accept", description = "Stores the request, or returns the state of the existing refund.")
    AcceptResult accept(RefundRequest request);

    /**
     * Makes a waiting run read its refund from the database again. Sent when the refund has changed or has reached the front of its queue.
     */
    @SignalMethod(name = "wake", description = "Reads the refund from the database again. Safe to send at any time.")
    void wake();

    /** The refund's status as this run last read it. */
    @QueryMethod(name = "status", description = "The refund's status, as this run last read it.")
    RefundView status();

    /**
     * The result of the {@code accept} update.
     *
     * @param status {@code accepted}, {@code already_accepted}, {@code conflict} or {@code rejected}
     * @param state the refund's state; null if no refund is stored
     * @param code the error code; null unless the status is {@code rejected} or {@code conflict}
     * @param message what is wrong and how to fix it; null unless the status is {@code rejected} or {@code conflict}
     * @param refundableMinor the payment's refundable balance in minor units; null unless the code is {@code exceeds_refundable}
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record AcceptResult(
            String status,
            @Nullable String state,
            @Nullable String code,
            @Nullable String message,
            @Nullable Long refundableMinor) {

        /** The refund was stored by this request, or by an identical concurrent request. */
        public static final String ACCEPTED = "accepted";

        /** The same request was stored before. */
        public static final String ALREADY_ACCEPTED = "already_accepted";

        /** The key was already used for a different request. */
        public static final String CONFLICT = "conflict";

        /** The request is rejected, and {@code code} says why. */
        public static final String REJECTED = "rejected";

        /** Returns the result for an identical concurrent request, in which "accepted" becomes "already_accepted". */
        AcceptResult asRepeat() {
            return status.equals(ACCEPTED)
                    ? new AcceptResult(ALREADY_ACCEPTED, state, code, message, refundableMinor)
                    : this;
        }
    }
}
