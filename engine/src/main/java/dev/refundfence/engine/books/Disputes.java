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
import dev.refundfence.engine.db.Tx;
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
import org.jooq.Field;
import org.jooq.Result;
import org.jooq.impl.DSL;

/**
 * Applies dispute reports to a payment. The result is the same in whatever order the reports and the payment's registration arrive
 * (docs/explanation/outflows.md).
 *
 * <p>An open dispute sets {@code payments.dispute_open}, which puts the payment's refunds on hold. A lost dispute becomes an
 * {@link Outflow}, which lowers the refundable balance. When reports conflict, sends stop until we have fetched the payment from its
 * provider ({@link PaymentReads}).
 */
public final class Disputes {

    private Disputes() {}

    /** A payment is disputed if the caller has marked it as disputed, or if the provider reports an open dispute. */
    public static boolean isDisputed(PaymentsRecord payment) {
        return payment.getMarkedDisputed() || payment.getDisputeOpen();
    }

    /** Returns the sum of the confirmed chargebacks whose disputes are open or reopened. Winning those disputes would return this money. */
    public static long openChargebacksMinor(Tx tx, PaymentsRecord payment, PaymentBooks books) {
        if (!payment.getDisputeOpen()) {
            return 0;
        }
        List<String> openIds = DisputeReports.openReports(tx, payment).stream()
                .map(DisputeReportsRecord::getDisputeId)
                .toList();
        return books.outflows().stream()
                .filter(outflow -> outflow.kind() == OutflowKind.DISPUTE && outflow.isConfirmed())
                .filter(chargeback -> openIds.contains(chargeback.reference()))
                .mapToLong(books::countedMinor)
                .sum();
    }

    /**
     * Stores a dispute report and, if the payment is registered, applies the report to it. Returns whether the report was applied.
     * Idempotent.
     *
     * @param fromRead true if the report comes from reading the payment at the provider; false for a webhook
     */
    public static boolean storeAndApplyReport(Tx tx, Payment.ProviderRef at, Dispute dispute, boolean fromRead) {
        List<DisputeReportsRecord> earlier = DisputeReports.findAll(tx, at, dispute.id());
        boolean isSaved = DisputeReports.saveIfNewest(tx, at, dispute, fromRead, earlier);
        // Look for the payment after saving, because a concurrent registration may have missed this report.
        LockedPayment payment = PaymentLocks.lock(tx, at);
        // Two reports of this loss have different amounts, and we store only the newest. Check with the provider once
        // the payment is registered.
        if (payment == null && isLossOfAnotherAmount(dispute, earlier)) {
            PaymentReads.requestOnceRegistered(tx, at);
        }
        if (!isSaved) {
            return payment != null && dispute.status() == Status.LOST && applyLateLossEvent(payment, dispute, earlier);
        }
        if (payment == null) {
            moveOutflowOffWrongPayment(tx, at, dispute);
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
                && (lost.getCurrency() == null
                        || lost.getCurrency().equals(dispute.amount().currency()))
                && !dispute.amount().equals(DisputeReports.amount(lost));
    }

    /**
     * Applies a "dispute lost" webhook that is older than the stored report, for example because we fetched the loss before the webhook
     * arrived. Returns whether the dispute's outflow changed.
     *
     * <p>If the webhook has a different amount, we check with the provider. If it is newer than every earlier webhook about the loss, the
     * dispute may have been lost a second time. The loss then lowers the balance even if operators dismissed the first one.
     */
    private static boolean applyLateLossEvent(
            LockedPayment payment, Dispute event, List<DisputeReportsRecord> reports) {
        boolean isNewEvent = event.reportedAt() != null
                && 1
                        == payment.tx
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

    public static void setDisputedByCaller(LockedPayment payment, boolean disputed) {
        if (payment.row.getMarkedDisputed() && !disputed) {
            // A read that is in progress may have started before the dispute, so its result must not allow a send.
            PaymentReads.invalidateRunningReads(payment);
        }
        payment.row.setMarkedDisputed(disputed);
    }

    /** Closes an open dispute after two operators decided to. A new report from the provider reopens it. The balance does not change. */
    public static void closeByOperatorDecision(LockedPayment payment, String disputeId) {
        payment.tx
                .update(DISPUTE_REPORTS)
                .set(DISPUTE_REPORTS.CLOSED, true)
                .where(DisputeReports.ofDisputeWithStatus(payment.providerRef(), disputeId, Status.OPEN))
                .execute();
        updateDisputeOpen(payment);
    }

    /** Applies a chargeback line from a settlement file. If the line and the provider disagree about the payment, the provider wins. */
    public static void applySettlementLine(Tx tx, LockedOutflow outflow, Origin origin, ReportedRefund line) {
        List<String> ids =
                DisputeReports.paymentIds(tx, origin.provider(), origin.account(), line.providerRefundId()).stream()
                        .limit(2)
                        .toList();
        if (ids.isEmpty() || !identifyDifferentPayments(ids, line.providerPaymentIds())) {
            outflow.applyReport(line, origin, null);
            return;
        }
        outflow.applyReport(
                new ReportedRefund(line.providerRefundId(), ids, line.amount(), line.status()), origin, null);
        // The line may have the right payment and a wrong dispute ID, so read the line's payment too.
        PaymentReads.requestForOtherReportedPayments(tx, outflow.row(), line.providerPaymentIds());
    }

    /**
     * A payment has at most two IDs at its provider. A third ID in a settlement line therefore means a different payment, even if another
     * ID matches.
     */
    private static boolean identifyDifferentPayments(List<String> providerIds, List<String> lineIds) {
        return Collections.disjoint(providerIds, lineIds)
                || (providerIds.size() == 2 && !providerIds.containsAll(lineIds));
    }

    /**
     * Requests another read and returns true if the read that just finished may be stale. A read is stale if a different report of the
     * dispute arrived while it was running, or if it shows a win and operators confirmed the loss while it was running.
     *
     * @param took how long the read took
     */
    public static boolean readAgainIfOutdated(Tx tx, Payment.ProviderRef at, Dispute shown, Duration took) {
        LockedPayment payment = PaymentLocks.lock(tx, at);
        Instant now = DatabaseClock.read(tx);
        Function<Field<Instant>, Condition> duringRead =
                time -> time.gt(now.minus(took)).and(time.lt(now));
        Money amount = shown.amount();
        Condition otherReport = DisputeReports.ofDispute(at, shown.id())
                .and(DISPUTE_REPORTS
                        .STATUS
                        .ne(shown.status())
                        .or(amount == null ? DSL.falseCondition() : DISPUTE_REPORTS.AMOUNT_MINOR.ne(amount.minor())))
                .and(duringRead.apply(DISPUTE_REPORTS.RECEIVED_AT));
        Condition confirmedAgainstAWin = Outflows.hasReference(
                        at.provider(), at.account(), OutflowKind.DISPUTE, shown.id())
                .and(OUTFLOWS.OVERRULED.isTrue())
                .and(duringRead.apply(OUTFLOWS.CONFIRMED_AT));
        if (payment == null
                || !(tx.fetchExists(DISPUTE_REPORTS, otherReport)
                        || (shown.status() == Status.WON && tx.fetchExists(OUTFLOWS, confirmedAgainstAWin)))) {
            return false;
        }
        PaymentReads.requestAndStopSends(payment);
        return true;
    }

    /** Moves an unconfirmed chargeback from the payment given in a settlement file to the payment that the provider now reports. */
    private static void moveOutflowOffWrongPayment(Tx tx, Payment.ProviderRef at, Dispute dispute) {
        OutflowsRecord row = tx.fetchOne(
                OUTFLOWS,
                Outflows.hasReference(at.provider(), at.account(), OutflowKind.DISPUTE, dispute.id()),
                OUTFLOWS.PROVEN.isNull());
        List<String> storedIds = row == null ? List.of() : Outflows.paymentIds(row);
        if (!storedIds.isEmpty() && identifyDifferentPayments(dispute.providerPaymentIds(), storedIds)) {
            var origin = new Origin(at.provider(), at.account(), ReportSource.EVENT, Origin.Grade.LATEST_PROOF, false);
            LockedOutflow outflow = LockedOutflow.lockOrAdd(tx, origin, OutflowKind.DISPUTE, dispute.id());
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

    /** Updates the payment after a new report was saved. {@code earlier} holds the dispute's previous reports. */
    private static void applyNewReport(
            LockedPayment payment, Dispute dispute, List<DisputeReportsRecord> earlier, boolean fromRead) {
        List<DisputeReportsRecord> reports = DisputeReports.findAll(payment.tx, payment.providerRef(), dispute.id());
        Status status = currentStatus(reports);
        boolean changed = earlier.isEmpty() || currentStatus(earlier) != status;

        updateDisputeOpen(payment);
        if (changed && !fromRead && status != Status.WON) {
            Outflows.reversePlaceholderDispute(payment);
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
            Cases.reopenAccepted(payment.tx, payment.row);
            CallerChargebacks.compareWithOtherReports(payment);
        }
        // If a win or a loss has changed, check with the provider, because we cannot be sure of the order of reports.
        // Webhooks and our own calls are dated by different clocks, and a slow response can be older than a webhook.
        boolean changesResult = (changed || outflowChanged)
                && !earlier.isEmpty()
                && (fromRead || !hasStatus(decidingReport(earlier), Status.OPEN));
        // Also check after a win that raises the balance. The win may be older than a second chargeback in a settlement
        // file.
        boolean raisesBalance = outflowChanged && status == Status.WON;
        if (status != dispute.status()
                || changesResult
                || raisesBalance
                || (!fromRead && DisputeReports.isResultAmbiguous(reports))) {
            PaymentReads.requestAndStopSends(payment);
        }
    }

    /** Applies the reports that arrived before this transaction registered the payment. Returns whether there were any. */
    static boolean applyEarlierReports(Tx tx, Payment.ProviderRef at) {
        Collection<Result<DisputeReportsRecord>> disputes = DisputeReports.fetchWithSharedLock(
                        tx, PaymentTables.isPayment(DISPUTE_REPORTS, at))
                .intoGroups(DISPUTE_REPORTS.DISPUTE_ID)
                .values();
        if (!disputes.isEmpty()) {
            LockedPayment payment = Objects.requireNonNull(PaymentLocks.lock(tx, at));
            updateDisputeOpen(payment);
            for (List<DisputeReportsRecord> reports : disputes) {
                boolean raisesBalance =
                        updateOutflow(payment, reports, false) && hasStatus(decidingReport(reports), Status.WON);
                boolean changesResult = find(reports, Status.WON) != null && find(reports, Status.LOST) != null;
                // Verify every win or loss with the provider. If the result raises the balance or the reports conflict,
                // stop sends until then.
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
                !DisputeReports.openReports(payment.tx, payment.row).isEmpty());
    }

    /**
     * Confirms the dispute's outflow if the dispute is lost, and reverses the outflow if it is won. A dispute that was never lost has an
     * outflow only if a settlement file shows a chargeback. Returns whether the outflow changed.
     *
     * @param isFreshReport whether the win or loss has just been reported. A fresh loss overrides any decision that operators made about
     *     the outflow. A fresh win overrides only decisions made before the win
     */
    private static boolean updateOutflow(
            LockedPayment locked, List<DisputeReportsRecord> reports, boolean isFreshReport) {
        Tx tx = locked.tx;
        PaymentsRecord payment = locked.row;
        DisputeReportsRecord deciding = decidingReport(reports);
        String reference = deciding.getDisputeId();
        Condition disputeOutflow = Outflows.hasReference(
                payment.getProvider(), payment.getProviderAccount(), OutflowKind.DISPUTE, reference);
        if (!hasStatus(deciding, Status.LOST) && !tx.fetchExists(OUTFLOWS, disputeOutflow)) {
            return false;
        }
        Origin origin = locked.origin(ReportSource.EVENT, Origin.Grade.LATEST_PROOF, false);
        Money amount = DisputeReports.amountIn(payment.getCurrency(), deciding, reports);
        LockedOutflow outflow = LockedOutflow.lockOrAdd(tx, origin, OutflowKind.DISPUTE, reference);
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
            CallerChargebacks.compareWithOtherReports(locked);
        }
        return changed;
    }
}
