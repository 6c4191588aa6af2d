package dev.refundfence.engine.evidence;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.books.Cases;
import dev.refundfence.engine.books.DisputeReports;
import dev.refundfence.engine.books.LockedOutflow;
import dev.refundfence.engine.books.LockedPayment;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.ClaimedRefund;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.ObservationLog;
import dev.refundfence.engine.refund.OutcomeColumns;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.StaleFenceException;
import dev.refundfence.engine.refund.Transitions;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Observation;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Json;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

/** What a report about a refund means for its payment. It may show money that our records lack, so that the payment must be read. */
final class PaymentChecks {

private PaymentChecks() {}

static void after(Tx tx, Report report, Match match, OutflowRecorder.Applied applied) {
switch (report) {
case Report.CallResponse response -> afterResponse(response);
case Report.Event(Origin origin, _, ProviderEvent event) -> {
// If a webhook only identifies a refund and we know that refund, its lookup will show what changed.
boolean isLookedUp = event.refund() == null && (match instanceof Match.Ours || applied.outflow() != null);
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
requestReadIfMoneyMayBeHidden(payment, outflow.outflow().id(), news != null && match instanceof Match.None, hint);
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
                LockedPayment.lock(tx, origin.provider(), origin.account(), hint.providerPaymentIds());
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
