package dev.refundfence.engine.books;

import static dev.refundfence.engine.books.DisputeReports.currentStatus;
import static dev.refundfence.engine.books.DisputeReports.decidingReport;
import static dev.refundfence.engine.books.DisputeReports.find;
import static dev.refundfence.engine.books.DisputeReports.hasStatus;
import static dev.refundfence.engine.books.DisputeReports.reportedOrReceivedAt;
import static dev.refundfence.engine.schema.Tables.DISPUTE_REPORTS;
import static dev.refundfence.engine.schema.Tables.OUTFLOWS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.books.rules.OutflowStatus;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.schema.tables.records.DisputeReportsRecord;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Dispute.Status;
import dev.refundfence.provider.ReportedRefund;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Result;
import org.jooq.impl.DSL;

/**
 * Applies the reports of a payment's disputes to it, in whatever order the reports and the payment arrive (docs/explanation/disputes.md).
 * An open dispute sets {@code payments.dispute_open}. A lost one is an <em>outflow</em>: money that has left the payment, which lowers its
 * balance. To <em>read</em> a payment is to fetch its refunds and disputes from the provider; a requested read stops sends until it is
 * done. Runs in the current transaction.
 */
public final class Disputes {

    private Disputes() {}

    /** The one definition of "disputed": the caller has marked the payment, or the provider reports a dispute as open. */
    public static boolean isDisputed(PaymentsRecord payment) {
        return payment.getMarkedDisputed() || payment.getDisputeOpen();
    }

    /** The sum of the confirmed chargebacks whose disputes are open, or open again after a loss, so that the money may come back. */
    public static long openChargebacksMinor(DSLContext sql, PaymentsRecord payment, PaymentBooks books) {
        if (!payment.getDisputeOpen()) {
            return 0;
        }
        List<String> openIds = DisputeReports.openReports(sql, payment).stream()
                .map(DisputeReportsRecord::getDisputeId)
                .toList();
        return books.outflows().stream()
                .filter(outflow -> outflow.kind() == OutflowKind.DISPUTE && outflow.isConfirmed())
                .filter(chargeback -> openIds.contains(chargeback.reference()))
                .mapToLong(books::countedMinor)
                .sum();
    }

    /**
     * Stores a report of a dispute, and applies it to the payment if that is registered. Idempotent. Returns whether it was applied.
     *
     * @param fromRead true if the report comes from reading the payment at the provider; false for a webhook
     */
    public static boolean storeAndApplyReport(
            DSLContext sql, Payment.ProviderRef at, Dispute dispute, boolean fromRead) {
        List<DisputeReportsRecord> earlier = DisputeReports.findAll(sql, at, dispute.id());
        boolean isSaved = DisputeReports.saveIfNewest(sql, at, dispute, fromRead, earlier);
        // Look for the payment after saving, because a concurrent registration may have missed this report.
        LockedPayment payment = LockedPayment.lock(sql, at);
        // Two reports of this loss name different amounts, but only the newest is stored. So ask the provider once the
        // payment is registered.
        if (payment == null && isLossOfAnotherAmount(dispute, earlier)) {
            PaymentReads.requestOnceRegistered(sql, at);
        }
        if (!isSaved) {
            return payment != null && dispute.status() == Status.LOST && applyLateLossEvent(payment, dispute, earlier);
        }
        if (payment == null) {
            moveOutflowOffWrongPayment(sql, at, dispute);
        } else {
            applyNewReport(payment, dispute, earlier, fromRead);
        }
        return payment != null;
    }

    private static boolean isLossOfAnotherAmount(Dispute dispute, List<DisputeReportsRecord> earlier) {
        DisputeReportsRecord lost = find(earlier, Status.LOST);
        return dispute.status() == Status.LOST
                && lost != null
                && dispute.amount() != null
                && !dispute.amount().equals(DisputeReports.amount(lost));
    }

    /**
     * Applies the webhook of a loss for which a newer report is stored, as when we fetched the loss first. If it has another amount, the
     * provider is asked. If it is later than all earlier webhooks of the loss, it may be a second loss, which lowers the balance even if
     * operators dismissed the first. Returns whether the dispute's outflow has changed.
     */
    private static boolean applyLateLossEvent(
            LockedPayment payment, Dispute event, List<DisputeReportsRecord> reports) {
        boolean isNewEvent = event.reportedAt() != null
                && 1
                        == payment.sql
                                .update(DISPUTE_REPORTS)
                                .set(DISPUTE_REPORTS.EVENT_AT, event.reportedAt())
                                .where(DisputeReports.ofDisputeWithStatus(
                                        payment.providerRef(), event.id(), Status.LOST))
                                .and(DISPUTE_REPORTS
                                        .EVENT_AT
                                        .isNull()
                                        .or(DISPUTE_REPORTS.EVENT_AT.lt(event.reportedAt())))
                                .execute();
        boolean changed =
                hasStatus(decidingReport(reports), Status.LOST) && updateOutflow(payment, reports, isNewEvent);
        if (isLossOfAnotherAmount(event, reports)) {
            PaymentReads.requestAndStopSends(payment);
        }
        return changed;
    }

    /**
     * Lowers the balance by a lost dispute that the caller reports. Returns whether the dispute is new or its amount has risen. If
     * operators have dismissed the loss, a repeated report lowers the balance again, as unconfirmed: the same dispute may have been lost
     * again.
     */
    public static boolean storeCallerReportedChargeback(LockedPayment payment, String disputeId, Money lost) {
        PaymentsRecord row = payment.row;
        // A caller's dispute ids are unique only within a payment. The colon keeps them apart from providers' ids.
        String reference = "caller:" + disputeId + "@" + row.getCaller() + "/" + row.getPaymentId();
        Origin origin = payment.origin(ReportSource.CALLER, Origin.Grade.LATEST_PROOF, false);
        LockedOutflow outflow = LockedOutflow.lockOrAdd(payment.sql, origin, OutflowKind.DISPUTE, reference);
        Money booked = outflow.outflow().amount();
        if (booked == null) {
            var loss = new ReportedRefund(
                    reference, List.of(row.getProviderPaymentId()), lost, Status.LOST.toOutflowStatus());
            outflow.applyReport(loss, origin, null);
            outflow.save();
            if (hasWinOrLossFromProviderOrFile(payment.sql, row)) {
                Outflows.markCallerReportedChargebacksDoubtful(payment);
            }
            return true;
        }
        boolean isHigher = booked.minor() < lost.minor();
        if (isHigher) {
            outflow.setAmount(lost);
        }
        if (!outflow.outflow().lowersBalance()) {
            outflow.setStatusAfterHint(
                    OutflowStatus.NONE.afterHint(ReportedRefund.Status.SUCCEEDED, false, false, outflow.now()));
        }
        outflow.save();
        return isHigher;
    }

    public static void setDisputedByCaller(LockedPayment payment, boolean disputed) {
        if (payment.row.getMarkedDisputed() && !disputed) {
            // A call that is fetching the payment now may predate the dispute, so its answer must not allow a send.
            PaymentReads.invalidateRunningReads(payment);
        }
        payment.row.setMarkedDisputed(disputed);
    }

    /** Closes an open dispute by the decision of two operators, until the provider reports it again. Leaves the balance as it is. */
    public static void closeByOperatorDecision(LockedPayment payment, String disputeId) {
        payment.sql
                .update(DISPUTE_REPORTS)
                .set(DISPUTE_REPORTS.CLOSED, true)
                .where(DisputeReports.ofDisputeWithStatus(payment.providerRef(), disputeId, Status.OPEN))
                .execute();
        updateDisputeOpen(payment);
    }

    /** Applies a settlement file's chargeback line. If the provider has named another payment for that dispute, the provider wins. */
    public static void applySettlementLine(DSLContext sql, LockedOutflow outflow, Origin origin, ReportedRefund line) {
        List<String> ids =
                DisputeReports.paymentIds(sql, origin.provider(), origin.account(), line.providerRefundId()).stream()
                        .limit(2)
                        .toList();
        if (ids.isEmpty() || !nameDifferentPayments(ids, line.providerPaymentIds())) {
            outflow.applyReport(line, origin, null);
            return;
        }
        outflow.applyReport(
                new ReportedRefund(line.providerRefundId(), ids, line.amount(), line.status()), origin, null);
        // The line may have the right payment and a wrong dispute id, so read the line's payment too.
        PaymentReads.requestForOtherNamedPayments(sql, outflow.row(), line.providerPaymentIds());
    }

    /** A payment has at most two ids at its provider, so a third id in a settlement line means another payment, even if one id matches. */
    private static boolean nameDifferentPayments(List<String> providerIds, List<String> lineIds) {
        return Collections.disjoint(providerIds, lineIds)
                || (providerIds.size() == 2 && !providerIds.containsAll(lineIds));
    }

    /**
     * Requests another read, and returns true, if the result of a read that lasted {@code took} may be outdated. That is so if a different
     * report of the dispute arrived meanwhile, or if the read shows a win and operators confirmed the loss meanwhile.
     */
    public static boolean readAgainIfOutdated(DSLContext sql, Payment.ProviderRef at, Dispute shown, Duration took) {
        LockedPayment payment = LockedPayment.lock(sql, at);
        Instant now = DatabaseClock.read(sql);
        Function<Field<Instant>, Condition> meanwhile =
                time -> time.gt(now.minus(took)).and(time.lt(now));
        Money amount = shown.amount();
        Condition otherReport = DisputeReports.ofDispute(at, shown.id())
                .and(DISPUTE_REPORTS
                        .STATUS
                        .ne(shown.status())
                        .or(amount == null ? DSL.falseCondition() : DISPUTE_REPORTS.AMOUNT_MINOR.ne(amount.minor())))
                .and(meanwhile.apply(DISPUTE_REPORTS.RECEIVED_AT));
        Condition confirmedAgainstAWin = Outflows.hasReference(
                        at.provider(), at.account(), OutflowKind.DISPUTE, shown.id())
                .and(OUTFLOWS.OVERRULED.isTrue())
                .and(meanwhile.apply(OUTFLOWS.CONFIRMED_AT));
        if (payment == null
                || !(sql.fetchExists(DISPUTE_REPORTS, otherReport)
                        || (shown.status() == Status.WON && sql.fetchExists(OUTFLOWS, confirmedAgainstAWin)))) {
            return false;
        }
        PaymentReads.requestAndStopSends(payment);
        return true;
    }

    /** Moves an unconfirmed chargeback from the payment that a settlement file named to the one that the provider now names. */
    private static void moveOutflowOffWrongPayment(DSLContext sql, Payment.ProviderRef at, Dispute dispute) {
        OutflowsRecord row = sql.fetchOne(
                OUTFLOWS,
                Outflows.hasReference(at.provider(), at.account(), OutflowKind.DISPUTE, dispute.id()),
                OUTFLOWS.PROVEN.isNull());
        List<String> named = row == null ? List.of() : Outflows.paymentIds(row);
        if (!named.isEmpty() && nameDifferentPayments(dispute.providerPaymentIds(), named)) {
            var origin = new Origin(at.provider(), at.account(), ReportSource.EVENT, Origin.Grade.LATEST_PROOF, false);
            LockedOutflow outflow = LockedOutflow.lockOrAdd(sql, origin, OutflowKind.DISPUTE, dispute.id());
            outflow.applyReport(
                    new ReportedRefund(
                            dispute.id(),
                            dispute.providerPaymentIds(),
                            dispute.amount(),
                            dispute.status().toOutflowStatus()),
                    origin,
                    null);
            outflow.save();
        }
    }

    /** Updates the payment after a new report was saved. {@code earlier}: the dispute's reports before that one. */
    private static void applyNewReport(
            LockedPayment payment, Dispute dispute, List<DisputeReportsRecord> earlier, boolean fromRead) {
        List<DisputeReportsRecord> reports = DisputeReports.findAll(payment.sql, payment.providerRef(), dispute.id());
        Status status = currentStatus(reports);
        boolean changed = earlier.isEmpty() || currentStatus(earlier) != status;

        updateDisputeOpen(payment);
        if (changed && !fromRead && status != Status.WON) {
            Outflows.explainUnnamedDispute(payment);
        }

        boolean outflowChanged = false;
        if (hasStatus(decidingReport(reports), dispute.status())) {
            // Operators may have confirmed a loss although the provider reported a win. So a fetched win is applied
            // again, even if the stored status is "won" already.
            boolean isFreshReport = dispute.status() != Status.OPEN && (changed || !fromRead || status == Status.WON);
            outflowChanged = updateOutflow(payment, reports, isFreshReport);
        }
        boolean isWin = status == Status.WON && (changed || (dispute.status() == Status.WON && !fromRead));
        if (isWin) {
            Cases.reopenAccepted(payment.sql, payment.row);
            Outflows.markCallerReportedChargebacksDoubtful(payment);
        }
        // If a win or a loss has changed, ask the provider again, because the order of reports is uncertain: webhooks
        // and our calls are dated by different clocks, and a slow response can be older than a webhook.
        boolean changesResult = (changed || outflowChanged)
                && !earlier.isEmpty()
                && (fromRead || !hasStatus(decidingReport(earlier), Status.OPEN));
        // Ask again after a win that raises the balance, too: the win may be older than a second chargeback in a
        // settlement file.
        boolean raisesBalance = outflowChanged && status == Status.WON;
        if (status != dispute.status()
                || changesResult
                || raisesBalance
                || (!fromRead && DisputeReports.isResultAmbiguous(reports))) {
            PaymentReads.requestAndStopSends(payment);
        }
    }

    private static boolean hasWinOrLossFromProviderOrFile(DSLContext sql, PaymentsRecord payment) {
        return DisputeReports.findGroupedByDispute(sql, payment).stream()
                        .anyMatch(reports -> currentStatus(reports) == Status.WON)
                || sql.fetchExists(
                        OUTFLOWS,
                        Outflows.ofPayment(payment.getCaller(), payment.getPaymentId()),
                        OUTFLOWS.KIND.eq(OutflowKind.DISPUTE),
                        OUTFLOWS.SOURCE.ne(ReportSource.CALLER));
    }

    /** Applies the reports that arrived before this transaction registered the payment. Returns whether there were any. */
    static boolean applyEarlierReports(DSLContext sql, Payment.ProviderRef at) {
        Collection<Result<DisputeReportsRecord>> disputes = DisputeReports.fetchWithSharedLock(
                        sql, PaymentTables.isPayment(DISPUTE_REPORTS, at))
                .intoGroups(DISPUTE_REPORTS.DISPUTE_ID)
                .values();
        if (!disputes.isEmpty()) {
            LockedPayment payment = Objects.requireNonNull(LockedPayment.lock(sql, at));
            updateDisputeOpen(payment);
            for (List<DisputeReportsRecord> reports : disputes) {
                boolean raisesBalance =
                        updateOutflow(payment, reports, false) && hasStatus(decidingReport(reports), Status.WON);
                boolean changesResult = find(reports, Status.WON) != null && find(reports, Status.LOST) != null;
                // Ask the provider about every win or loss. If it raises the balance or reports conflict, sends stop
                // meanwhile.
                if (raisesBalance || changesResult || DisputeReports.isResultAmbiguous(reports)) {
                    PaymentReads.requestAndStopSends(payment);
                } else if (!hasStatus(decidingReport(reports), Status.OPEN)) {
                    PaymentReads.scheduleInBackground(payment);
                }
            }
        }
        return !disputes.isEmpty();
    }

    private static void updateDisputeOpen(LockedPayment payment) {
        payment.row.setDisputeOpen(
                !DisputeReports.openReports(payment.sql, payment.row).isEmpty());
    }

    /**
     * Confirms the dispute's outflow if the dispute is lost, and reverses it if it is won. A dispute that was never lost has an outflow
     * only if a settlement file shows a chargeback. Returns whether the outflow has changed.
     *
     * @param isFreshReport whether the win or loss has just been reported. A loss then overrides any decision of operators about the
     *     outflow, and a win overrides a decision that is older than the win
     */
    private static boolean updateOutflow(
            LockedPayment locked, List<DisputeReportsRecord> reports, boolean isFreshReport) {
        DSLContext sql = locked.sql;
        PaymentsRecord payment = locked.row;
        DisputeReportsRecord deciding = decidingReport(reports);
        String reference = deciding.getDisputeId();
        Condition disputeOutflow = Outflows.hasReference(
                payment.getProvider(), payment.getProviderAccount(), OutflowKind.DISPUTE, reference);
        if (!hasStatus(deciding, Status.LOST) && !sql.fetchExists(OUTFLOWS, disputeOutflow)) {
            return false;
        }
        Origin origin = locked.origin(ReportSource.EVENT, Origin.Grade.LATEST_PROOF, false);
        Money amount = DisputeReports.amount(deciding);
        LockedOutflow outflow = LockedOutflow.lockOrAdd(sql, origin, OutflowKind.DISPUTE, reference);
        Outflow was = outflow.outflow();
        Instant decidedAt =
                was.lowersBalance() ? was.confirmedAt() : outflow.row().getReversedAt();
        boolean isAfterDecision =
                decidedAt != null && reportedOrReceivedAt(deciding).isAfter(decidedAt);
        boolean isOtherAmount = amount != null && !amount.equals(was.amount());
        if (was.status().overruled()
                && (hasStatus(deciding, Status.LOST)
                        ? isFreshReport || isOtherAmount
                        : isFreshReport && isAfterDecision)) {
            outflow.setStatus(new OutflowStatus(
                    was.state(), was.status().proven(), false, was.status().openHint()));
        }
        outflow.applyReport(
                new ReportedRefund(
                        reference,
                        List.of(payment.getProviderPaymentId()),
                        amount,
                        deciding.getStatus().toOutflowStatus()),
                origin,
                null);
        boolean changed = outflow.save();

        if (!was.isConfirmed() && outflow.outflow().isConfirmed()) {
            Outflows.markCallerReportedChargebacksDoubtful(locked);
        }
        return changed;
    }
}
