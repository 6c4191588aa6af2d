package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import org.jspecify.annotations.Nullable;

/**
 * The workflow of one refund (docs/how-to/start-a-workflow.md). Start it on the task queue {@link TaskQueues#REFUNDS}, with the id
 * {@link WorkflowIds#forRefund}. Cancelling the workflow cancels the refund if it cannot have been paid. Terminating it does not.
 */
@WorkflowInterface
public interface RefundWorkflow {

    /**
     * Stores the request, processes the refund and returns how it ended. A repeated request for a closed refund returns its outcome. If the
     * request is rejected, the run fails with an {@code ApplicationFailure} whose type is the error code, and whose message names the field
     * and the fix.
     */
    @WorkflowMethod
    RefundResult run(RefundRequest request);

    /**
     * Optional: send this as update-with-start to learn that the request is stored, without waiting for its outcome. Unlike a start, it
     * also reaches the database if a run is open already, so it reports a key that was reused for another amount.
     *
     * <p>Use a new update id each time. For a known id Temporal returns its recorded result.
     */
    @UpdateMethod(name = "accept", description = "Stores the request, or returns what was stored before.")
    AcceptResult accept(RefundRequest request);

    /** Makes a waiting run read its refund from the database again, because the refund has changed or its turn has come. */
    @SignalMethod(name = "wake", description = "Reads the refund from the database again. Harmless at any time.")
    void wake();

    /** The refund's status as this run last read it. */
    @QueryMethod(name = "status", description = "The refund's status, as this run last read it.")
    RefundView status();

    /**
     * The result of the update {@code accept}.
     *
     * @param answer {@code accepted}, {@code already_accepted}, {@code conflict} or {@code rejected}
     * @param state the refund's state; null unless it is stored
     * @param code the error code; null unless rejected or in conflict
     * @param message null unless rejected or in conflict
     * @param refundableMinor what was left of the payment, in minor units; null unless the code is {@code exceeds_refundable}
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record AcceptResult(
            String answer,
            @Nullable String state,
            @Nullable String code,
            @Nullable String message,
            @Nullable Long refundableMinor) {

        /** Stored by this request, or by an identical one at the same moment. */
        public static final String ACCEPTED = "accepted";

        /** The same request was stored before. */
        public static final String ALREADY_ACCEPTED = "already_accepted";

        /** The key was already used for a different request. */
        public static final String CONFLICT = "conflict";

        /** The request is rejected, and {@code code} says why. */
        public static final String REJECTED = "rejected";

        /** This result as given to a concurrent, identical request: "accepted" becomes "already_accepted". */
        AcceptResult asRepeat() {
            return answer.equals(ACCEPTED)
                    ? new AcceptResult(ALREADY_ACCEPTED, state, code, message, refundableMinor)
                    : this;
        }
    }
}
