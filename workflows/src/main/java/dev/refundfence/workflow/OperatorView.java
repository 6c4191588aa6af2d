package dev.refundfence.workflow;

import dev.refundfence.core.NextAction;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.WriteAnswer;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundResult;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.RefundView;
import io.temporal.common.SearchAttributeKey;
import io.temporal.common.SearchAttributeUpdate;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What the Temporal UI and the query {@code status} show of a refund's workflow run. Temporal's "current details" add no history
 * events, but can be read only while a worker runs. Search attributes and the memo add history events, so they are
 * written only when the refund waits or ends.
 */
final class OperatorView {
    private static final String NOTHING_YET = "nothing yet in this run";

    private RefundView current = new RefundView(RefundView.UNACCEPTED, null, 0, null, null);
    private @Nullable RefundStatus refund;
    private @Nullable RefundView viewInSearchAttributes;

    private String title;
    private boolean workflowCancelRefused;
    private String lastCall = NOTHING_YET;
    private String lastOutcome = NOTHING_YET;
    private String lastDecision = NOTHING_YET;
    private String nextStepText = "read the database";

    OperatorView(RefundRequest request) {
        title = OperatorText.oneLine(RefundStarts.summary(request));
    }

    RefundView current() {
        return current;
    }

    void showAccepted(AcceptAnswer answer) {
        RefundStatus accepted = ClientResults.acceptedRefund(answer);
        if (accepted != null && refund == null) {
            showStatus(accepted, "claim");
        }
    }

    /** Shows that a provider call begins, and returns its label for the UI: {@code send attempt 1 to ledger, 12.50 EUR}. */
    String showCall(RefundStatus claimed) {
        lastCall = claimed.nextAction().word() + " attempt " + claimed.attempt()
                + (claimed.nextAction() == NextAction.SEND ? " to " : " with ") + claimed.provider() + ", "
                + claimed.amount()
                + (claimed.state().isClosed()
                        ? ", evidence contradicts " + claimed.state().word()
                        : "");
        lastOutcome = "no answer yet";
        lastDecision = "nothing yet";
        showStatus(claimed, "write, when the answer is there or its time is over");
        return lastCall;
    }

    /** Shows the call's outcome, and returns the UI label of the step that writes the decision. */
    String showOutcome(CallReport report) {
        lastOutcome = report.outcome();
        setCurrentDetails();
        return "outcome of attempt " + current.attempt() + ": " + lastOutcome;
    }

    void showDecision(WriteAnswer written) {
        lastDecision = written.decision();
        if (written.refund() != null) {
            showStatus(written.refund(), "claim");
        }
    }

    void showWait(RefundStatus status) {
        Duration due = status.dueIn();
        if (due == null) {
            boolean held = status.state() == RefundState.READY;
            showAndUpsertAttributes(
                    status, held ? "send, when it is no longer held" : "a person's resolution, or new evidence");
            return;
        }
        String nextStep = status.state() == RefundState.RUNNING
                ? "take over from the claim that holds it"
                : status.nextAction().word()
                        + (status.reason() == null ? "" : " (" + OperatorText.oneLine(status.reason()) + ")");
        Instant at =
                Instant.ofEpochMilli(Workflow.currentTimeMillis()).plus(due).truncatedTo(ChronoUnit.SECONDS);
        String when = due.isZero()
                ? "when the dispatcher admits it"
                : "at " + at + " (in " + OperatorText.formatDuration(due) + ")";
        showAndUpsertAttributes(status, nextStep + ", " + when);
    }

    private void showAndUpsertAttributes(RefundStatus status, String nextStep) {
        showStatus(status, nextStep);
        upsertAttributesAndMemo();
    }

    /** Shows that the run ends, and returns its result. {@code status} is null if there is no such refund. */
    RefundResult showEnd(@Nullable RefundStatus status) {
        if (status == null) {
            return showRefusal(new RefundResult(RefundResult.NOT_FOUND, null, RefundResult.NOT_FOUND));
        }
        showAndUpsertAttributes(status, "nothing: it is closed");
        return ClientResults.toResult(status);
    }

    RefundResult showRefusal(RefundResult result) {
        current = new RefundView(result.state(), null, 0, result.code(), null);
        nextStepText = "nothing: it was refused";
        setCurrentDetails();
        upsertAttributesAndMemo();
        return result;
    }

    void showWorkflowCancelRefused() {
        workflowCancelRefused = true;
        setCurrentDetails();
        upsertAttributesAndMemo();
    }

    /** The run's memo. Continue-as-new must pass it on, because Temporal carries over only search attributes. */
    Map<String, Object> memo() {
        String line = current.state() + ", attempt " + current.attempt() + "; last call: " + lastCall + "; outcome: "
                + lastOutcome + "; decision: " + lastDecision + "; next: " + nextStepText;
        return RefundStarts.memo(
                title, workflowCancelRefused ? RefundStarts.CANCEL_REFUSED_MESSAGE + " Now " + line : line);
    }

    void showStatus(RefundStatus status, String nextStep) {
        refund = status;
        nextStepText = nextStep;
        title = "REFUND " + status.amount() + " of " + status.paymentId();
        current = ClientResults.toView(status);
        setCurrentDetails();
    }

    private void setCurrentDetails() {
        Workflow.setCurrentDetails(String.join(
                "\n",
                workflowCancelRefused ? "**" + RefundStarts.CANCEL_REFUSED_MESSAGE + "**\n\n" + title : title,
                "",
                "**" + current.state() + "**, attempt " + current.attempt()
                        + (refund == null ? "" : ", " + refund.provider()),
                "",
                "- last call: " + lastCall,
                "- outcome: " + lastOutcome,
                "- decision: " + lastDecision,
                "- reason: " + (current.reason() == null ? "-" : OperatorText.oneLine(current.reason())),
                "- next: " + nextStepText));
    }

    private void upsertAttributesAndMemo() {
        if (!current.equals(viewInSearchAttributes)) {
            viewInSearchAttributes = current;
            boolean inReview = current.state().equals(RefundState.MANUAL_REVIEW.word());
            List<SearchAttributeUpdate<?>> updates = new ArrayList<>(List.of(
                    RefundSearchAttributes.STATE.valueSet(current.state()),
                    RefundSearchAttributes.ATTEMPT.valueSet(current.attempt()),
                    setOrUnset(RefundSearchAttributes.NEXT_ACTION, current.nextAction()),
                    setOrUnset(RefundSearchAttributes.REVIEW_REASON, inReview ? current.reason() : null)));
            if (refund != null) {
                updates.add(RefundSearchAttributes.PROVIDER.valueSet(refund.provider()));
                updates.add(RefundSearchAttributes.PAYMENT_ID.valueSet(refund.paymentId()));
                updates.add(RefundSearchAttributes.AMOUNT_MINOR.valueSet(
                        refund.amount().minor()));
            }
            if (refund != null && refund.batchId() != null) {
                updates.add(RefundSearchAttributes.BATCH.valueSet(refund.batchId()));
            }
            Workflow.upsertTypedSearchAttributes(updates.toArray(SearchAttributeUpdate[]::new));
        }
        // Write the memo even if it is unchanged. If this command depended on the text, a new wording would break the
        // replay of old histories.
        Workflow.upsertMemo(memo());
    }

    private static SearchAttributeUpdate<String> setOrUnset(SearchAttributeKey<String> key, @Nullable String value) {
        return value == null ? key.valueUnset() : key.valueSet(value);
    }
}
