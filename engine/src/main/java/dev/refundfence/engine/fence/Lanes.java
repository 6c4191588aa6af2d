package dev.refundfence.engine.fence;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Lane;

/** Chooses the queue in which a refund waits for the dispatcher. */
final class Lanes {
    private Lanes() {}

    static Lane forNextStep(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        if (Jobs.dueAt(row) == null || EvidenceApplier.hasUnevaluatedFinalOutcome(refund.history())) {
            return Lane.NO_CALL;
        }
        if (refund.currentFence() != null) {
            return Lane.LOOKUP;
        }
        if (row.getNextAction() == NextAction.SEND) {
            if (refund.history().mayCurrentKeyHavePaid()) {
                return Lane.RESEND;
            }
            return row.getBulk() ? Lane.BULK : Lane.SINGLE;
        }
        return row.getProviderRefundId() != null && refund.history().unread().isEmpty() ? Lane.POLL : Lane.LOOKUP;
    }
}
