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

/** Stores the requests that reach a run: its input, and those of the update {@code accept}. */
final class RequestHandler {
    // An update-with-start delivers one request twice, as the input and as the update. Both share one activity.
    private final Map<RefundRequest, Promise<IntakeResult>> inProgress = new HashMap<>();
    private @Nullable AcceptResult rejection;

    /** Stores the run's input, unless that only names a stored refund. Throws one of {@link RunFailures} if the request is rejected. */
    RefundKey acceptInput(RefundRequest input) {
        try {
            return acceptOrThrow(input);
        } catch (ApplicationFailure rejected) {
            // An update that came with the input gets its response first.
            Workflow.await(Workflow::isEveryHandlerFinished);
            throw rejected;
        }
    }

    private RefundKey acceptOrThrow(RefundRequest input) {
        // A malformed key is null here. The activity rejects it, as it does every other malformed field.
        RefundKey key = RefundRequestValidator.keyIfValid(input);
        if (key != null) {
            RunFailures.requireValidStart(key);
            if (input.isKeyOnly()) {
                return key;
            }
        }
        IntakeResult answer = accept(input);
        AcceptResult result = ClientResults.toAcceptResult(answer);
        if (!ClientResults.isStored(answer)) {
            throw RunFailures.rejection(requireNonNull(result.code()), requireNonNull(result.message()));
        }
        rejection = answer instanceof IntakeResult.Rejected ? result : null;
        return requireNonNull(key);
    }

    /** Stores the update's request. A rejection is part of the result, and does not affect the run. */
    AcceptResult acceptUpdate(RefundRequest request) {
        RefundKey key = RefundRequestValidator.keyIfValid(request);
        if (key != null) {
            RunFailures.requireValidUpdate(key);
        }
        return ClientResults.toAcceptResult(accept(request));
    }

    /** Why the input was stored as a failed refund, for example because it exceeds what is left; otherwise null. */
    @Nullable
    AcceptResult rejection() {
        return rejection;
    }

    private IntakeResult accept(RefundRequest request) {
        Promise<IntakeResult> answer =
                inProgress.computeIfAbsent(request, first -> Async.function(ActivityStubs.acceptStep()::accept, first));
        try {
            return answer.get();
        } finally {
            inProgress.remove(request, answer);
        }
    }
}
