package dev.refundfence.workflow;

import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import io.temporal.common.Priority;

/** Who goes before whom at a provider's gate. It changes who waits, and never what is done. */
final class GatePriority {

    /** A call may have been made and nobody knows what came of it: that is to be asked first. */
    private static final int LOST_HOLDER = 1;

    /** Something was done for it before, so it is older than what was never sent. */
    private static final int BEGUN = 2;

    /**
     * What was never sent, and what the provider has and takes its time for. The latter is asked about for days: before new refunds, a few
     * thousand of them would take the whole budget, and nothing would ever be sent again.
     */
    private static final int PATIENT = 3;

    private GatePriority() {}

    /** Callers take turns, so that one's backlog does not starve another. */
    static Priority of(RefundStatus status, String scope) {
        return Priority.newBuilder()
                .setPriorityKey(key(status))
                .setFairnessKey(scope)
                .build();
    }

    private static int key(RefundStatus status) {
        if (status.attempt().number() == 0) {
            return PATIENT;
        }
        if (status.state() == RefundState.RUNNING) {
            return LOST_HOLDER;
        }
        return status.providerRefundId() == null ? BEGUN : PATIENT;
    }
}
