package dev.refundfence.engine.evidence;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentLocks;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.OutcomeColumns;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ReviewReason;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a report about a refund means for its payment. It may show money that our records lack, so that the payment must be read. */
final class PaymentChecks {

    private PaymentChecks() {}

    static void after(Tx tx, Report report, Match match, OutflowRecorder.Applied applied) {
        switch (report) {
            case Report.CallResponse response -> afterResponse(response);
            case Report.Event(Origin origin, var _, ProviderEvent event) -> {
                // If a webhook only identifies a refund and we know that refund, its lookup will show what changed.
                boolean isLookedUp =
                        event.refund() == null && (match instanceof Match.Ours || applied.outflow() != null);
                PaymentHint hint = event.response().hint();
                if (hint != null && !isLookedUp) {
                    applyPaymentHint(tx, origin, hint);
                }
            }
            case Report.LookupResult found -> afterLookup(found, match, applied);
            case Report.ResponseOfLostRefund _, Report.Repeat _, Report.ListedExternalRefund _ -> {}
        }
    }

    private static void afterResponse(Report.CallResponse report) {
        LockedPayment payment = report.refund().payment;
        ProviderOutcome outcome = report.call().outcome();
        PaymentHint hint = Objects.requireNonNull(report.call().response()).hint();
        Money total = hint == null ? null : hint.refunded();
        if (total != null && (outcome instanceof Succeeded || outcome instanceof ProviderOutcome.Pending)) {
            Outflows.escalateUnexplainedTotal(payment, report.origin(), total);
        } else if (hint != null) {
            Outflows.applyPaymentHint(payment, report.origin(), hint);
        } else if (report.contract() != null && mayMeanRefundedAlready(outcome, report.contract())) {
            PaymentReads.scheduleInBackground(payment);
        }
    }

    /**
     * Whether the payment should be read after this outcome, whatever the provider's error message says. For example, support refunds all
     * 100.00 just before our send, and the provider responds "That amount cannot be refunded". The read does not block any send, and opens
     * no case if it finds nothing.
     */
    private static boolean mayMeanRefundedAlready(ProviderOutcome outcome, ProviderContract contract) {
        ReviewReason reason = OutcomeColumns.reviewReason(outcome);
        boolean isUnclear = reason == ReviewReason.DECLINE_UNCLEAR;
        boolean isFinal = reason == null && outcome instanceof ProviderOutcome.Declined;
        return contract.capabilities().readsPayment() && (isUnclear || isFinal);
    }

    private static void afterLookup(Report.LookupResult report, Match match, OutflowRecorder.Applied applied) {
        LockedOutflow outflow = applied.outflow();
        if (outflow == null || !report.claim().contract().capabilities().readsPayment()) {
            return;
        }
        PaymentHint hint = report.shown().response().hint();
        Report.Event news = applied.news();
        LockedPayment payment = outflow.payment();
        if (payment != null) {
            requestReadIfMoneyMayBeHidden(
                    payment, outflow.outflow().id(), news != null && match instanceof Match.None, hint);
        }
        boolean hasFailed = Objects.requireNonNull(report.shown().refund()).status() == Status.FAILED;
        if (news != null && hasFailed && match instanceof Match.Ours(LockedRefund refund)) {
            // Somebody may now pay the customer another way. First fetch the payment from the provider, because the
            // refund may have failed because another refund or a chargeback has already paid the customer.
            var unknown = new PaymentHint(List.of(), new Money(0, refund.row().currency()));
            Outflows.applyPaymentHint(refund.payment, news.origin(), Objects.requireNonNullElse(hint, unknown));
        }
    }

    /**
     * Requests a read of the payment if the lookup has seen a refunded total that differs from our records, or a change to an external
     * refund. For example, one refund of 30.00 fails and somebody makes another: the total stays the same, and only a read shows both.
     */
    private static void requestReadIfMoneyMayBeHidden(
            LockedPayment payment, long outflowId, boolean externalRefundChanged, @Nullable PaymentHint seen) {
        Money total = seen == null ? null : seen.refunded();
        if (total == null && !externalRefundChanged) {
            return;
        }
        PaymentBooks books = payment.allBooks();
        boolean mayReplaceAnother = externalRefundChanged
                && books.outflows().stream()
                        .anyMatch(other -> other.id() == outflowId
                                ? !other.lowersBalance()
                                : other.kind() == OutflowKind.REFUND && other.isConfirmed());
        if (mayReplaceAnother
                || (total != null
                        && (total.minor() < books.confirmedRefundedMinor()
                                || books.unexplainedMinor(total.minor()) > 0))) {
            PaymentReads.requestAndStopSends(payment);
        }
    }

    /**
     * Applies the hint to the payments that it identifies, or schedules a read for when they are registered. Returns whether any is
     * registered.
     */
    static boolean applyPaymentHint(Tx tx, Origin origin, PaymentHint hint) {
        List<LockedPayment> payments =
                PaymentLocks.lock(tx, origin.provider(), origin.account(), hint.providerPaymentIds());
        for (LockedPayment payment : payments) {
            Outflows.applyPaymentHint(payment, origin, hint);
        }
        // The payment is not registered yet. Usually it is fetched from the provider before its first refund is sent,
        // which shows the money reported here. But that fetch may be skipped for a provider whose webhooks are trusted,
        // and a dispute must never be missed. So have the payment fetched once it is registered.
        if (payments.isEmpty() && (origin.isProof() || hint.disputeId() != null)) {
            hint.providerPaymentIds()
                    .forEach(id -> PaymentReads.requestOnceRegistered(
                            tx, new Payment.ProviderRef(origin.provider(), origin.account(), id)));
        }
        return !payments.isEmpty();
    }
}
