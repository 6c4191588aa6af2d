package dev.refundfence.store.payment;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Dispute.Status;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.OutflowStatus;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.store.database.Transactions;
import java.util.List;
import java.util.Objects;
import org.jooq.DSLContext;

/** The lost disputes that a payment's caller reports, where the provider does not. */
final class CallersLosses {

    private CallersLosses() {}

    /**
     * Stores a loss that the payment's caller reports. A repeat may be a second loss of the same dispute, so it is a hint. It may also
     * be late and find the flag of a newer dispute, so only the first report, or one of a higher amount, clears that.
     */
    static void store(Transactions transactions, Payment payment, String disputeId, Money lost, boolean clearsFlag) {
        Payment.At at = payment.at();
        String id = Disputes.OF_CALLER + disputeId;
        var loss = new Dispute(id, List.of(at.providerPaymentId()), Status.LOST, lost, null);
        try {
            transactions.write(sql -> {
                Disputes.insert(sql, at, loss, false);
                return clearsFlag && clearFlag(sql, at);
            });
        } catch (DuplicateKeyException repeated) {
            repeat(transactions, payment, id, lost, clearsFlag);
        }
    }

    private static boolean clearFlag(DSLContext sql, Payment.At at) {
        Objects.requireNonNull(LockedPayment.lock(sql, at)).row.setDisputed(false);
        return true;
    }

    private static void repeat(Transactions transactions, Payment payment, String id, Money lost, boolean clearsFlag) {
        Payment.At at = payment.at();
        var origin = new Origin(at.provider(), at.account(), Outflow.Source.CALLER, Origin.Grade.HINT, false);
        transactions.write(sql -> {
            LockedPayment.lock(sql, at);
            LockedOutflow outflow = LockedOutflow.lockOrAdd(
                    sql,
                    origin,
                    Outflow.Kind.DISPUTE,
                    Disputes.reference(id, payment.scope().value(), payment.paymentId()));
            Money booked = outflow.outflow().amount();
            if (booked != null && booked.minor() < lost.minor()) {
                outflow.setAmount(lost);
                if (clearsFlag) {
                    clearFlag(sql, at);
                }
            }
            if (!outflow.outflow().counts()) {
                outflow.hint(OutflowStatus.NONE.hinted(ReportedRefund.Status.SUCCEEDED, false, false, outflow.now()));
            }
            return outflow.save();
        });
    }
}
