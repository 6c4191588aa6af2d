package dev.refundfence.store.job;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.Worded;
import dev.refundfence.schema.tables.records.RefundJobsRecord;

/**
 * The lanes of a provider's queue. Lanes that have due work share the rate limit by weight, so none starves. For example, behind 10,000
 * bulk refunds, single refunds get up to four of every five admissions.
 */
public enum Lane implements Worded {
    /** The workflow only has to read the row: a webhook has proven the outcome, or the refund was closed or held from outside. */
    NO_CALL(4),
    /** An urgent look-up: after a lost reply, a takeover or new evidence. Look-ups of outflows use this lane too. */
    LOOK_UP(4),
    /** A send after an unknown outcome. It must not wait behind a backlog, because its key expires. */
    RESEND(4),
    /** The send of a single refund. */
    SINGLE(4),
    /** The send of a batch's refund, or of one whose request said that it is bulk. */
    BULK(1),
    /** The poll of a refund that is pending at its provider. */
    POLL(1),
    /** Admitted, and not claimed yet. The refund is due again when its admission runs out. */
    ADMITTED(4);

    final int weight;

    Lane(int weight) {
        this.weight = weight;
    }

    /** Whether the lane's refunds wait for a send, so that a pause stops them. */
    public boolean sends() {
        return this == RESEND || this == SINGLE || this == BULK;
    }

    /** The lane for the refund's next claim. */
    static Lane next(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        if (Jobs.dueAt(row) == null || EvidenceApplier.hasUnreadProof(refund)) {
            return NO_CALL;
        }
        if (refund.currentFence() != null) {
            return LOOK_UP;
        }
        if (NextAction.of(row.getNextAction()) == NextAction.SEND) {
            if (refund.history().mayCurrentKeyHavePaid()) {
                return RESEND;
            }
            return row.getBulk() && !row.getCancelRequested() ? BULK : SINGLE;
        }
        return row.getProviderRefundId() != null && refund.history().unread().isEmpty() ? POLL : LOOK_UP;
    }
}
