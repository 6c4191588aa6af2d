package dev.refundfence.workflow;

import static dev.refundfence.workflow.RefundSteps.acceptStep;
import static dev.refundfence.workflow.RefundSteps.localStep;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.RefusalCode;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundRequestValidator;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.workflow.CompletablePromise;
import io.temporal.workflow.Workflow;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Handles the updates and signals (accept, cancel, wake) of a refund's workflow run, and tracks whether the run must read the refund again.
 * The run does that by its next claim: the step that takes the refund for one provider call.
 */
final class RunMessages {
    private static final RefundRequest UNREADABLE_REQUEST = RefundRequest.keyOnly("", "");

    private final RefundRequest input;
    // Null if the input has no valid key.
    private final @Nullable RefundKey key;
    private final OperatorView view;
    // The result of storing the request that started this run. Null if the run got only the key of a stored refund.
    private final @Nullable CompletablePromise<AcceptAnswer> inputAcceptance;

    private boolean woken;
    private boolean callerAwaitsResponse;
    // Several updates may wait for inputAcceptance. Only the first is told "accepted", the others "already accepted".
    private boolean isAcceptedAnswerGiven;
    private int acceptsInProgress;
    // An update-with-start clears this in time, because the SDK runs the first task's update handlers before the run.
    private boolean isPlainStart = true;

    RunMessages(RefundRequest input, OperatorView view) {
        this.input = input;
        this.key = RefundRequestValidator.keyIfValid(input);
        this.view = view;
        this.inputAcceptance = RefundRequestValidator.keyIfKeyOnly(input) == null ? Workflow.newPromise() : null;
    }

    /**
     * Replaces null (missing or malformed input) by a request that is refused. Throwing would block the run for ever.
     */
    static RefundRequest replaceIfUnreadable(@Nullable RefundRequest request) {
        return Objects.requireNonNullElse(request, UNREADABLE_REQUEST);
    }

    /** Stores the request that started the run, if any, and returns the refund to process. Throws one of {@link RunFailures} if there is none. */
    RefundKey acceptRunInput() {
        if (key != null) {
            RunFailures.requireRunOf(key);
        }
        if (inputAcceptance == null) {
            return Objects.requireNonNull(key);
        }
        inputAcceptance.complete(runAcceptActivity(input, isPlainStart));
        // Storing a request under this key sets woken. So even if the run's own request was refused, the run goes on if
        // an update or an HTTP request has stored another one meanwhile.
        if (awaitHandlersAndCheckNotWoken() || key == null) {
            AcceptResult refusal = ClientResults.toClient(inputAcceptance.get());
            throw RunFailures.refusal(
                    Objects.requireNonNull(refusal.code()), Objects.requireNonNull(refusal.message()));
        }
        return key;
    }

    /** Fails an update that has reached the wrong run. {@link WorkflowIds#forRefund} says why its key may differ from the run's in case. */
    private void requireUpdateBelongsHere(@Nullable RefundKey updated) {
        if (key != null) {
            RunFailures.requireRunOf(key);
        } else if (updated != null) {
            throw RunFailures.refusal(
                    RefusalCode.BODY_INVALID.word(), "input: give the workflow the same request as its update");
        }
        if (updated != null
                && !WorkflowIds.forRefund(updated)
                        .equalsIgnoreCase(Workflow.getInfo().getWorkflowId())) {
            throw RunFailures.wrongId(updated);
        }
    }

    private boolean isOfThisRun(RefundRequest request) {
        return key != null && key.equals(RefundRequestValidator.keyIfValid(request));
    }

    AcceptAnswer accept(RefundRequest request) {
        requireUpdateBelongsHere(RefundRequestValidator.keyIfValid(request));
        isPlainStart = false;
        AcceptAnswer shared = awaitAnswerToSameInput(request);
        AcceptAnswer answer = shared == null ? runAcceptActivity(request, false) : reportAcceptedOnlyOnce(shared);
        callerAwaitsResponse |= ClientResults.providerCallMayFollow(answer);
        return answer;
    }

    /**
     * An update that equals the run's input reuses the input's result, but only while that is still being stored. Later, it must ask the
     * database again: a restore may have lost the row. Null if there is no result to reuse.
     */
    private @Nullable AcceptAnswer awaitAnswerToSameInput(RefundRequest request) {
        if (inputAcceptance == null || inputAcceptance.isCompleted() || !request.equals(input)) {
            return null;
        }
        AcceptAnswer answer = inputAcceptance.get();
        // Update-with-start is not atomic, so the update that the run has missed may be this one.
        return answer instanceof AcceptAnswer.Refused refused && refused.code() == RefusalCode.ACCEPT_MISSING
                ? null
                : answer;
    }

    private AcceptAnswer reportAcceptedOnlyOnce(AcceptAnswer answer) {
        if (isAcceptedAnswerGiven && answer instanceof AcceptAnswer.Accepted first) {
            return new AcceptAnswer.AlreadyAccepted(first.refund());
        }
        isAcceptedAnswerGiven = true;
        return answer;
    }

    private AcceptAnswer runAcceptActivity(RefundRequest request, boolean withoutUpdate) {
        if (request.equals(UNREADABLE_REQUEST)) {
            return new AcceptAnswer.Refused(
                    RefusalCode.BODY_INVALID,
                    "the input must be one JSON object with the texts caller, operationKey, paymentId, currency and signature,"
                            + " and with amountMinor as a whole number, such as 3000 for 30.00 EUR (docs/how-to/start-a-workflow.md)");
        }
        acceptsInProgress++;
        try {
            AcceptAnswer answer = acceptStep("accept " + RefundRequestValidator.describe(request))
                    .accept(request, withoutUpdate);
            if (isOfThisRun(request) && ClientResults.isRequestStoredAsRefund(answer)) {
                woken = true;
                view.showStored(answer);
            }
            return answer;
        } finally {
            acceptsInProgress--;
        }
    }

    CancelAnswer cancel(@Nullable String signature, @Nullable String operationKey) {
        RefundRequest refund =
                RefundRequest.keyOnly(input.caller(), operationKey == null ? input.operationKey() : operationKey);
        requireUpdateBelongsHere(RefundRequestValidator.keyIfValid(refund));
        // Wait for requests that are still being stored, so that a request and its cancel keep their order.
        Workflow.await(() -> acceptsInProgress == 0 && (inputAcceptance == null || inputAcceptance.isCompleted()));
        CancelAnswer answer =
                localStep("cancel " + RefundRequestValidator.describe(refund)).cancel(refund.signed(signature));
        if (isOfThisRun(refund) && answer instanceof CancelAnswer.Cancelled done) {
            view.showStatus(done.status(), "claim");
            woken = true;
        }
        callerAwaitsResponse = ClientResults.providerCallMayFollow(answer);
        return answer;
    }

    void wake() {
        woken = true;
    }

    boolean isWoken() {
        return woken;
    }

    /** Waits for all updates to finish. Returns true if no update or signal has reported a change since the last claim. */
    boolean awaitHandlersAndCheckNotWoken() {
        Workflow.await(Workflow::isEveryHandlerFinished);
        return !woken;
    }

    /**
     * Waits for all updates to finish, so that the claim sees their effects, and clears the wake-up flag. Returns whether a caller awaits
     * an update's response, which Temporal delivers only when this workflow task ends.
     */
    boolean resetForClaimAndTellIfCallerWaits() {
        Workflow.await(Workflow::isEveryHandlerFinished);
        boolean waits = callerAwaitsResponse;
        callerAwaitsResponse = false;
        woken = false;
        return waits;
    }
}
