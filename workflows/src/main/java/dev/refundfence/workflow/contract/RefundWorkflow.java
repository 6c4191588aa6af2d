package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import org.jspecify.annotations.Nullable;

/** The workflow of one refund, with the id {@link WorkflowIds#forRefund}. A run that starts for a closed refund returns the stored result. */
@WorkflowInterface
public interface RefundWorkflow {

    /**
     * Stores the request, processes the refund and returns how it ended. If the request is not stored, the run fails with an
     * {@code ApplicationFailure} whose type is the error code, and whose message names the field and the fix.
     *
     * <p>Start it together with the update {@link #accept}. Where Temporal may store in MySQL, it otherwise fails as {@code accept_missing}.
     */
    @WorkflowMethod
    RefundResult run(RefundRequest request);

    /**
     * Stores the refund request, or returns what is already stored. Sent as update-with-start, with a new update id
     * each time: for a known id Temporal returns its recorded result, although the database may have lost the refund
     * since.
     *
     * @param request may differ from the request that started the run
     */
    @UpdateMethod(name = "accept", description = "Stores the request, or answers what was stored before.")
    AcceptResult accept(RefundRequest request);

    /**
     * Cancels a refund that cannot have been paid, exactly as the HTTP API does. Send it as update-with-start: if the request has not
     * arrived yet, the key is cancelled in advance, and that request will end as {@code cancelled}.
     * In recovery mode the update waits, and is applied when that ends.
     *
     * @param signature see {@link RequestSigner#signCancel}; null if unsigned
     * @param operationKey the refund's key; null means that of the run's input
     */
    @UpdateMethod(name = "cancel", description = "Cancels the refund if it cannot have been paid.")
    CancelResult cancel(@Nullable String signature, @Nullable String operationKey);

    /** Makes a waiting run read its refund from the database again, because the refund may have changed or become due. */
    @SignalMethod(name = "wake", description = "Stop waiting and look at the row. Harmless at any time.")
    void wake();

    /** The refund's status as this run last read it. */
    @QueryMethod(name = "status", description = "Where the refund stands, as far as this run knows.")
    RefundView status();

    /**
     * The result of the update {@code accept}, in plain fields that any data converter can read. {@link TemporalRefundClient} converts it to
     * an {@code Acceptance}.
     *
     * @param answer {@code accepted}, {@code already_accepted}, {@code conflict} or {@code refused}
     * @param state the refund's state; null unless it is stored
     * @param code the error code; null unless refused or in conflict
     * @param message null unless refused or in conflict
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record AcceptResult(
            String answer,
            @Nullable String state,
            @Nullable String code,
            @Nullable String message) {

        /** Stored by this request. */
        public static final String ACCEPTED = "accepted";

        /** The same request was stored before. */
        public static final String ALREADY_ACCEPTED = "already_accepted";

        /** The key was already used for a different request. */
        public static final String CONFLICT = "conflict";

        /** The request is refused, and {@code code} says why. */
        public static final String REFUSED = "refused";

        /** This result as given to a concurrent, identical request: "accepted" becomes "already_accepted". */
        AcceptResult asRepeat() {
            return answer.equals(ACCEPTED) ? new AcceptResult(ALREADY_ACCEPTED, state, code, message) : this;
        }
    }

    /**
     * The result of the update {@code cancel}, in plain fields that any data converter can read. {@link TemporalRefundClient} converts it to
     * a {@code Cancellation}.
     *
     * @param answer {@code cancelled}, {@code already_begun}, {@code in_progress}, {@code closed}, {@code not_found} or
     *     {@code signature_invalid}
     * @param state the refund's state; null unless it is known
     * @param retryAfterMs how long to wait before trying again, in milliseconds; zero unless in progress
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record CancelResult(String answer, @Nullable String state, long retryAfterMs) {

        /** Nothing was or will be paid under this key, even if its request has not arrived yet. */
        public static final String CANCELLED = "cancelled";

        /** Too late: a request to pay the refund may have reached the provider. */
        public static final String ALREADY_BEGUN = "already_begun";

        /** A worker is processing the refund, or it may be paid already. Try again later. */
        public static final String IN_PROGRESS = "in_progress";

        /** The refund has already ended, and not by a cancellation. */
        public static final String CLOSED = "closed";

        /** The caller's name or the operation key is malformed, so no refund can have it. */
        public static final String NOT_FOUND = "not_found";

        /** The caller's signature is missing or wrong. */
        public static final String SIGNATURE_INVALID = "signature_invalid";
    }
}
