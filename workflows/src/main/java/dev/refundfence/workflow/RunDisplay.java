package dev.refundfence.workflow;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.OperatorText;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.workflow.contract.RefundSearchAttributes;
import dev.refundfence.workflow.contract.RefundView;
import io.temporal.common.SearchAttributeKey;
import io.temporal.common.SearchAttributeUpdate;
import io.temporal.workflow.Workflow;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Maintains what Temporal's UI and the {@code status} query show for a run (docs/how-to/temporal-ui.md). The UI's first screen shows only
 * the input, the result and the timeline. The summaries of activities and timers therefore say what was sent and what happens next.
 */
final class RunDisplay {
    private static final String CANCEL_PENDING = "Cancellation is pending, and will be retried before any send. ";

    private RefundView status = RefundView.NOT_READ_YET;
    private @Nullable RefundView statusInSearchAttributes;
    private @Nullable String lastCallOutcome;

    RefundView status() {
        return status;
    }

    /**
     * Shows that a provider call is in progress. Returns the activity's summary, such as
     * {@code 12.50 EUR for order-1001 at stripe, attempt 1}.
     */
    String showCall(RefundStatus claimed) {
        boolean isSend = claimed.nextAction() == NextAction.SEND;
        String summary = "%s for %s at %s, attempt %s"
                .formatted(claimed.amount(), claimed.paymentId(), claimed.provider(), claimed.attempt());
        status = ClientResults.toView(claimed);
        lastCallOutcome = null;
        Workflow.setCurrentDetails((isSend ? "Sending " : "Looking up ") + summary);
        return isSend ? summary + " (reconciled if there is no response)" : summary;
    }

    /**
     * Remembers the call's outcome. It is shown if the refund needs review, because the review reason does not include the provider's
     * response.
     */
    void rememberOutcome(CallReport report) {
        lastCallOutcome = report.outcome();
    }

    /** Shows that the refund is waiting. Returns the timer's summary, which says what happens next. */
    String showWait(RefundKey key, RefundStatus refund, @Nullable String deskUrl, boolean cancelPending) {
        String next = OperatorText.oneLine((cancelPending ? CANCEL_PENDING : "") + describeWait(refund, deskUrl));
        status = ClientResults.toView(refund);
        Workflow.setCurrentDetails(next + "\n\n[Open this refund in the desk](" + deskUrl + ")");
        upsertSearchAttributes(key, refund);
        return next;
    }

    /** Shows that the request is waiting for its provider, and is not stored yet. Returns the timer's summary. */
    String showWaitForProvider(RequestHandler.ProviderUnavailable outage, boolean cancelPending) {
        ValidRefundRequest request = outage.request();
        String waitsFor = RejectionCode.PROVIDER_UNAVAILABLE.word();
        String next = OperatorText.oneLine((cancelPending ? CANCEL_PENDING : "")
                + "Waiting for the provider, and retrying automatically: " + outage.why());
        if (statusInSearchAttributes == null) {
            Workflow.upsertTypedSearchAttributes(
                    RefundSearchAttributes.CALLER.valueSet(
                            request.key().caller().value()),
                    RefundSearchAttributes.PAYMENT_ID.valueSet(request.paymentId()),
                    RefundSearchAttributes.WAITS_FOR.valueSet(waitsFor));
        }
        status = new RefundView(RefundView.NOT_READ_YET.state(), null, 0, waitsFor, outage.why(), null);
        statusInSearchAttributes = status;
        Workflow.setCurrentDetails(next + "\n\nThe desk's inbox lists this request. To stop it, request cancellation.");
        return next;
    }

    void showClosed(RefundKey key, RefundStatus refund) {
        status = ClientResults.toView(refund);
        Workflow.setCurrentDetails("The refund is finished: " + refund.state().word());
        upsertSearchAttributes(key, refund);
    }

    private String describeWait(RefundStatus refund, @Nullable String deskUrl) {
        Duration dueIn = refund.dueIn();
        String action = refund.nextAction().word();
        if (refund.state() == RefundState.MANUAL_REVIEW) {
            String lastCall = lastCallOutcome == null ? "" : "Last call: " + lastCallOutcome + ". ";
            return "Needs review (" + refund.reason() + "). " + lastCall + "Decide at " + deskUrl;
        }
        if (RefundStatus.QUEUE.equals(refund.waitsFor())) {
            return "Queued: will " + action + " when the rate limit for " + refund.provider() + " allows";
        }
        if (dueIn == null) {
            return "Waiting to " + action + " (" + Objects.toString(refund.reason(), refund.waitsFor()) + ")";
        }
        Instant due =
                Instant.ofEpochMilli(Workflow.currentTimeMillis()).plus(dueIn).truncatedTo(ChronoUnit.SECONDS);
        if (refund.state() == RefundState.RUNNING) {
            return "Next: reconcile at " + due + ", when an earlier run's claim expires";
        }
        return "Next: " + action + " at " + due + (refund.reason() == null ? "" : " (" + refund.reason() + ")");
    }

    private void upsertSearchAttributes(RefundKey key, RefundStatus refund) {
        if (status.equals(statusInSearchAttributes)) {
            return;
        }
        statusInSearchAttributes = status;
        Workflow.upsertTypedSearchAttributes(
                RefundSearchAttributes.STATE.valueSet(status.state()),
                RefundSearchAttributes.ATTEMPT.valueSet(status.attempt()),
                RefundSearchAttributes.CALLER.valueSet(key.caller().value()),
                RefundSearchAttributes.PROVIDER.valueSet(refund.provider()),
                RefundSearchAttributes.PAYMENT_ID.valueSet(refund.paymentId()),
                RefundSearchAttributes.AMOUNT_MINOR.valueSet(refund.amount().minor()),
                setOrUnset(RefundSearchAttributes.NEXT_ACTION, status.nextAction()),
                setOrUnset(RefundSearchAttributes.WAITS_FOR, status.waitsFor()),
                setOrUnset(RefundSearchAttributes.BATCH, refund.batchId()));
    }

    private static <T> SearchAttributeUpdate<T> setOrUnset(SearchAttributeKey<T> key, @Nullable T value) {
        return value == null ? key.valueUnset() : key.valueSet(value);
    }
}
