package dev.refundfence.workflow;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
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
import dev.refundfence.workflow.contract.StoredRefundInput;
import io.temporal.common.SearchAttributeKey;
import io.temporal.common.SearchAttributeUpdate;
import io.temporal.workflow.SideEffectOptions;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What Temporal's UI and the query {@code status} show of a refund's workflow run (docs/how-to/temporal-ui.md). The UI's first screen has
 * only input, result and timeline, so all that an operator needs is in the timeline's labels. "Current details" can be read only while a
 * worker runs. Search attributes and the memo are written only when the refund waits or ends.
 */
final class OperatorView {
    private static final String NOTHING_YET = "nothing yet in this run";

    private final String caller;
    private RefundView current = new RefundView(RefundView.UNACCEPTED, null, 0, null, null, null);
    private @Nullable RefundStatus refund;
    private @Nullable RefundView viewInSearchAttributes;

    private @Nullable String deskUrl;
    private @Nullable String storedRefusal;
    private String title;
    private boolean workflowCancelRefused;
    private String lastCall = NOTHING_YET;
    private String lastOutcome = NOTHING_YET;
    private String lastDecision = NOTHING_YET;
    private String nextStepText = "read the database";

    OperatorView(RefundRequest request) {
        caller = request.caller();
        title = OperatorText.oneLine(RefundStarts.summary(request));
    }

    RefundView current() {
        return current;
    }

    void linkToDesk(@Nullable String url) {
        deskUrl = url;
    }

    // The timeline shows only the name of a local activity, but the whole summary of a side effect.
    private static void noteOnTimeline(String text) {
        var label = SideEffectOptions.newBuilder()
                .setSummary(OperatorText.oneLine(text))
                .build();
        var unused = Workflow.sideEffect(String.class, () -> text, label);
    }

    StoredRefundInput inputOfNextRun(RefundKey key) {
        return refund == null
                ? StoredRefundInput.of(key)
                : StoredRefundInput.of(key, refund.amount(), refund.paymentId());
    }

    /** Shows the answer to a request that is stored: as an open refund, or as one that has failed at once. */
    void showStored(AcceptAnswer answer) {
        storedRefusal = ClientResults.toClient(answer).message();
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
        // Temporal Cloud bills each note. A refund that is paid at once needs none, because its result says it all.
        if (current.attempt() > 1 || report.verdict() != CallReport.Verdict.COMPLETE) {
            noteOnTimeline(lastCall + ": " + lastOutcome);
        }
        setCurrentDetails();
        return "outcome of attempt " + current.attempt() + ": " + lastOutcome;
    }

    void showDecision(WriteAnswer written) {
        lastDecision = written.decision();
        if (written.refund() != null) {
            showStatus(written.refund(), "claim");
        }
    }

    /** Shows that the run waits, and returns the label of that wait: {@code WAITS (held_approval): it is sent when ...}. */
    String showWait(RefundStatus status) {
        showAndUpsertAttributes(status, OperatorText.oneLine(whatComesNext(status)));
        noteOnTimeline("desk: " + deskUrl + " (" + status.amount() + " of " + status.paymentId() + ")");
        return OperatorText.oneLine("WAITS (" + status.waitsFor() + "): " + nextStepText);
    }

    private static String whatComesNext(RefundStatus status) {
        Duration due = status.dueIn();
        if (status.state() == RefundState.MANUAL_REVIEW) {
            return "an operator must decide at the desk";
        }
        if (due == null) {
            return Objects.requireNonNullElse(status.reason(), "held");
        }
        if (RefundStatus.QUEUE.equals(status.waitsFor())) {
            return status.nextAction().word() + " when its turn comes in the queue for " + status.provider();
        }
        Instant at =
                Instant.ofEpochMilli(Workflow.currentTimeMillis()).plus(due).truncatedTo(ChronoUnit.SECONDS);
        String when = due.isZero()
                ? " as soon as that is allowed"
                : " at " + at + " (after " + OperatorText.formatDuration(due) + ")";
        return status.state() == RefundState.RUNNING
                ? "take over from the worker that has it" + when
                : status.nextAction().word() + when + (status.reason() == null ? "" : "; " + status.reason());
    }

    private void showAndUpsertAttributes(RefundStatus status, String nextStep) {
        showStatus(status, nextStep);

        upsertAttributesAndMemo();
    }

    /** Shows that the refund is closed, and returns the run's result. */
    RefundResult showEnd(RefundKey key, RefundStatus status) {
        showAndUpsertAttributes(status, "nothing: it is closed");
        return ClientResults.toResult(key, status, storedRefusal, deskUrl);
    }

    void showFailure(String code) {
        current = new RefundView(RefundView.REFUSED, null, 0, null, code, null);
        nextStepText = "nothing: this run has no refund";
        setCurrentDetails();
        upsertAttributesAndMemo();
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
                "- next: " + nextStepText,
                "",
                deskUrl == null ? "" : "[Open this refund at the desk](" + deskUrl + ")"));
    }

    private void upsertAttributesAndMemo() {
        if (!current.equals(viewInSearchAttributes)) {
            viewInSearchAttributes = current;

            List<SearchAttributeUpdate<?>> updates = new ArrayList<>(List.of(
                    RefundSearchAttributes.STATE.valueSet(current.state()),
                    RefundSearchAttributes.ATTEMPT.valueSet(current.attempt()),
                    setOrUnset(RefundSearchAttributes.NEXT_ACTION, current.nextAction()),
                    setOrUnset(RefundSearchAttributes.WAITS_FOR, current.waitsFor())));
            if (refund != null) {
                updates.add(RefundSearchAttributes.CALLER.valueSet(caller));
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
