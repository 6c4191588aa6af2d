package dev.refundfence.store.inbox;

import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.OutflowStatus;
import dev.refundfence.store.job.EvidenceRule;
import dev.refundfence.store.payment.Disputes;
import dev.refundfence.store.payment.LockedOutflow;
import dev.refundfence.store.payment.LockedPayment;
import dev.refundfence.store.payment.Origin;
import dev.refundfence.store.payment.Outflows;
import dev.refundfence.store.payment.PaymentReads;
import org.jooq.DSLContext;

/** Applies a settlement file's line about a dispute, in the caller's transaction. */
final class Chargebacks {

    private Chargebacks() {}

    /** Returns whether our records have changed. */
    static boolean store(DSLContext sql, Origin origin, ReportedRefund chargeback) {
        LockedPayment.lock(sql, origin.provider(), origin.account(), chargeback.providerPaymentIds());
        LockedOutflow outflow =
                LockedOutflow.lockOrAdd(sql, origin, Outflow.Kind.DISPUTE, chargeback.providerRefundId());
        // The comparison hands over no line that the dismissal has answered, so this is a further chargeback.
        if (outflow.row().getOverruled()
                && !outflow.outflow().counts()
                && chargeback.status() != ReportedRefund.Status.FAILED) {
            outflow.set(OutflowStatus.NONE);
        }
        Disputes.learnLine(sql, outflow, origin, chargeback);
        outflow.hint(outflow.outflow().status().chargedBackAgain(outflow.now()));
        boolean saved = EvidenceRule.save(sql, null, outflow, "failed");
        LockedPayment payment = outflow.payment();
        if ((saved || chargeback.status() == ReportedRefund.Status.FAILED) && payment != null) {
            Outflows.doubtCallersLosses(payment);
            // A reversal of a dispute that does not count may be for a part of a loss that we missed, or have a wrong
            // id.
            if (chargeback.status() == ReportedRefund.Status.FAILED
                    && !outflow.outflow().counts()) {
                PaymentReads.request(payment);
            }
        }
        return saved;
    }
}
