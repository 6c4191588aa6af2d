package dev.refundfence.workflow;

import static java.util.Objects.requireNonNull;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Async;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Stores the refund requests that a run receives, either as its input or through the {@code accept} update. */
final class RequestHandler {
    // Update-with-start delivers the same request twice, as the input and as the update. Both share one activity call.
    private final Map<RefundRequest, Promise<IntakeResult>> inProgress = new HashMap<>();
    private @Nullable AcceptResult rejection;

    /**
     * Stores the run's input as a refund, unless the input is only the key of an existing refund. Throws a failure from {@link RunFailures}
     * if the request is rejected.
     */
    RefundKey acceptInput(RefundRequest input) {
        try {
            return acceptOrThrow(input);
        } catch (ApplicationFailure rejected) {
            // Let an update that arrived with the input return its result before the run fails.
            Workflow.await(Workflow::isEveryHandlerFinished);
            throw rejected;
        }
    }

    private RefundKey acceptOrThrow(RefundRequest input) {
        // The key is null if it is malformed. The activity then rejects the request, as it does for any other malformed
        // field.
        RefundKey key = RefundRequestValidator.keyIfValid(input);
        if (key != null) {
            RunFailures.requireValidStart(key);
            if (input.isKeyOnly()) {
                return key;
            }
        }
        IntakeResult intake = accept(input);
        AcceptResult result = ClientResults.toAcceptResult(intake);
        if (!ClientResults.isStored(intake)) {
            throw RunFailures.rejection(requireNonNull(result.code()), requireNonNull(result.message()));
        }
        rejection = intake instanceof IntakeResult.Rejected ? result : null;
        return requireNonNull(key);
    }

    /** Stores the update's request. A rejection is returned in the result, and does not fail the run. */
    AcceptResult acceptUpdate(RefundRequest request) {
        RefundKey key = RefundRequestValidator.keyIfValid(request);
        if (key != null) {
            RunFailures.requireValidUpdate(key);
        }
        return ClientResults.toAcceptResult(accept(request));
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
}
