package dev.refundfence.workflow;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import java.time.Duration;

/** Builds the statuses that the activities would report for a refund of 12.50 EUR. */
final class Statuses {
    static final Money AMOUNT = new Money(1250, "EUR");

    private Statuses() {}

    static RefundStatus ready(NextAction action, Duration dueIn) {
        return status(RefundState.READY, action, 0, dueIn, "provider", null);
    }

    static RefundStatus due(NextAction action) {
        return ready(action, Duration.ZERO);
    }

    static RefundStatus queued() {
        return due(NextAction.SEND).waitingFor(RefundStatus.QUEUE, null);
    }

    static RefundStatus running(NextAction action, long attempt, Duration lease) {
        return status(RefundState.RUNNING, action, attempt, lease, "provider", null);
    }

    static RefundStatus inReview() {
        return status(
                RefundState.MANUAL_REVIEW, NextAction.RECONCILE, 1, null, "review_outcome_unknown", "outcome_unknown");
    }

    static RefundStatus closed(RefundState state) {
        return closed(state, null);
    }

    static RefundStatus closed(RefundState state, String reason) {
        return status(state, NextAction.RECONCILE, 1, null, null, reason);
    }

    static RefundStatus succeeded(Money moved) {
        return new RefundStatus(
                7,
                "ledger",
                "pay-1",
                AMOUNT,
                RefundState.SUCCEEDED,
                NextAction.RECONCILE,
                new Attempt(1),
                null,
                null,
                null,
                "re_1",
                moved,
                null);
    }

    private static RefundStatus status(
            RefundState state, NextAction action, long attempt, Duration dueIn, String waitsFor, String reason) {
        return new RefundStatus(
                7,
                "ledger",
                "pay-1",
                AMOUNT,
                state,
                action,
                new Attempt(attempt),
                dueIn,
                waitsFor,
                reason,
                null,
                null,
                null);
    }
}
