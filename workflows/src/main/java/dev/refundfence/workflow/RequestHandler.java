package dev.refundfence.workflow;

import static java.util.Objects.requireNonNull;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.IntakeResult.Rejected;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Async;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Stores the refund requests that a run receives, either as its input or through the {@code accept} update. A request that is rejected
 * here is listed in the inbox, like one that the {@code accept} activity rejects.
 */
final class RequestHandler {
    // Update-with-start delivers the same request twice, as the input and as the update. Both share one activity call.
    private final Map<RefundRequest, Promise<IntakeResult>> inProgress = new HashMap<>();
    private @Nullable AcceptResult rejection;
    // The run's input, while it waits for the provider.
    private @Nullable ValidRefundRequest waiting;

    /** What became of the run's input, unless it was rejected. */
    sealed interface InputResult {}

    /**
     * @param mayHaveEarlierRun whether a caller started this run for an unfinished refund that was already stored. For a new refund, the
     *     {@code accept} activity has looked at the earlier runs
     */
    record Stored(RefundKey key, boolean mayHaveEarlierRun) implements InputResult {}

    /** The request is valid and authentic, but cannot be stored until its payment has been read from the provider. */
    record ProviderUnavailable(RefundRequest input, ValidRefundRequest request, String why) implements InputResult {}

    /**
     * Tries once to store the run's input as a refund, unless the input is only the key of an existing refund. Throws a failure from
     * {@link RunFailures} if the request is rejected.
     */
    InputResult acceptInput(Input input) {
        try {
            return acceptOrThrow(decodedOrThrow(input));
        } catch (ApplicationFailure rejected) {
            waiting = null;
            // Let an update that arrived with the input return its result before the run fails.
            Workflow.await(Workflow::isEveryHandlerFinished);
            throw rejected;
        }
    }

    private InputResult acceptOrThrow(RefundRequest input) {
        // The key is null if it is malformed. The activity then rejects the request, as it does for any other malformed
        // field.
        RefundKey key = RefundRequestValidator.keyIfValid(input);
        if (key != null) {
            rejectIfPresent(input, RunFailures.checkStart(key));
            if (input.isKeyOnly()) {
                // A StoredRefundInput has a note. Whoever started such a run has already looked at the earlier ones.
                return new Stored(key, input.note() == null);
            }
        }
        // If another request has taken the key, its refund needs this workflow ID, so this run must stop waiting.
        boolean isKeyTaken = waiting != null && ActivityStubs.databaseSteps().isStored(waiting.key());
        IntakeResult intake = accept(input);
        if (!isKeyTaken
                && intake instanceof Rejected rejected
                && rejected.code() == RejectionCode.PROVIDER_UNAVAILABLE
                && Changes.WAIT_FOR_PROVIDER.appliesToThisRun()) {
            waiting = requireNonNull(parseOrNull(input));
            return new ProviderUnavailable(input, waiting, rejected.message());
        }
        waiting = null;
        if (key == null && intake instanceof Rejected malformedKey && hasKeyInWorkflowId()) {
            listInInbox(input, malformedKey);
        }
        AcceptResult result = ClientResults.toAcceptResult(intake);
        if (!ClientResults.isStored(intake)) {
            throw RunFailures.rejection(requireNonNull(result.code()), requireNonNull(result.message()));
        }
        rejection = intake instanceof Rejected ? result : null;
        return new Stored(
                requireNonNull(key),
                intake instanceof IntakeResult.AlreadyAccepted repeat
                        && !repeat.refund().state().isClosed());
    }

    /** Stores the update's request. A rejection is returned in the result, and does not fail the run. */
    AcceptResult acceptUpdate(Input input) {
        RefundRequest request = decodedOrThrow(input);
        RefundKey key = RefundRequestValidator.keyIfValid(request);
        if (key != null) {
            rejectIfPresent(request, RunFailures.checkUpdate(key));
        }
        IntakeResult.Conflict conflict = findConflictWithWaitingInput(request);
        if (conflict != null) {
            return recordConflict(request, conflict);
        }
        IntakeResult intake = accept(request);
        // The input may have begun to wait meanwhile.
        conflict = ClientResults.isStored(intake) ? null : findConflictWithWaitingInput(request);
        return conflict == null
                ? ClientResults.toAcceptResult(withAdviceOnWaiting(intake))
                : recordConflict(request, conflict);
    }

    private static AcceptResult recordConflict(RefundRequest request, IntakeResult.Conflict conflict) {
        ActivityStubs.acceptStep().recordConflict(request, conflict);
        return ClientResults.toAcceptResult(conflict);
    }

    // The rejection says that nothing was stored. The caller must not conclude that nothing will be paid.
    private static IntakeResult withAdviceOnWaiting(IntakeResult intake) {
        return intake instanceof Rejected rejected && rejected.code() == RejectionCode.PROVIDER_UNAVAILABLE
                ? new Rejected(
                        rejected.code(),
                        rejected.message()
                                + ". The workflow keeps retrying until you cancel it, so do not use a new key")
                : intake;
    }

    /** The database has no refund for a waiting input, so only this run knows that the key is in use. */
    private IntakeResult.@Nullable Conflict findConflictWithWaitingInput(RefundRequest request) {
        ValidRefundRequest first = waiting;
        ValidRefundRequest second = first == null ? null : parseOrNull(request);
        if (first == null
                || second == null
                || !second.key().equals(first.key())
                || second.hash().equals(first.hash())) {
            return null;
        }
        return new IntakeResult.Conflict("operation_key: already used for a request to refund " + first.describeAmount()
                + " of payment " + first.paymentId() + ", which is waiting for the provider."
                + " A new key would create a second refund");
    }

    /**
     * Returns the rejection if the input was stored as a failed refund, for example because it exceeds the refundable balance. Otherwise
     * null.
     */
    @Nullable
    AcceptResult rejection() {
        return rejection;
    }

    private IntakeResult accept(RefundRequest request) {
        Promise<IntakeResult> result =
                inProgress.computeIfAbsent(request, first -> Async.function(ActivityStubs.acceptStep()::accept, first));
        try {
            return result.get();
        } finally {
            inProgress.remove(request, result);
        }
    }

    private static RefundRequest decodedOrThrow(Input input) {
        if (input instanceof Input.Undecodable undecodable) {
            var rejected = new Rejected(RejectionCode.BODY_INVALID, undecodable.problem());
            if (Changes.RECORD_INVALID_START.appliesToThisRun()) {
                ActivityStubs.acceptStep().recordUndecodable(undecodable.json(), rejected);
            }
            throw RunFailures.rejection(rejected);
        }
        return ((Input.Decoded) input).request();
    }

    private static void rejectIfPresent(RefundRequest request, @Nullable Rejected rejected) {
        if (rejected != null) {
            listInInbox(request, rejected);
            throw RunFailures.rejection(rejected);
        }
    }

    private static void listInInbox(RefundRequest request, Rejected rejected) {
        // An input with only a key asks for no money.
        if (!request.isKeyOnly() && Changes.RECORD_INVALID_START.appliesToThisRun()) {
            ActivityStubs.acceptStep().recordRejection(request, rejected);
        }
    }

    private static boolean hasKeyInWorkflowId() {
        return WorkflowIds.keyOf(Workflow.getInfo().getWorkflowId()).isPresent();
    }

    private static @Nullable ValidRefundRequest parseOrNull(RefundRequest request) {
        return RefundRequestValidator.parse(request) instanceof RefundRequestValidator.Parsed parsed
                ? parsed.request()
                : null;
    }
}
