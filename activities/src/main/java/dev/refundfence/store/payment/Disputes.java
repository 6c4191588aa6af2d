package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.DISPUTE_REPORTS;
import static dev.refundfence.schema.Tables.OUTFLOWS;
import static dev.refundfence.store.payment.DisputeReports.deciding;
import static dev.refundfence.store.payment.DisputeReports.find;
import static dev.refundfence.store.payment.DisputeReports.is;
import static dev.refundfence.store.payment.DisputeReports.latestTime;
import static dev.refundfence.store.payment.DisputeReports.standing;
import static dev.refundfence.store.payment.DisputeReports.status;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Dispute.Status;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.rules.Outflow;
import dev.refundfence.rules.OutflowStatus;
import dev.refundfence.schema.tables.records.DisputeReportsRecord;
import dev.refundfence.schema.tables.records.OutflowsRecord;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.evidence.Origin;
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
 * Keeps a payment in line with the reports of its disputes, in whatever order the reports and the payment arrive
 * (docs/explanation/disputes.md). An open dispute sets {@code payments.dispute_open}, and a lost one is an outflow. Works in the
 * transaction of its caller, which then updates the payment's holds.
 */
public final class Disputes {

    private Disputes() {}

    /** The one definition of "disputed": the caller has marked the payment, or the provider reports a dispute as open. */
    public static boolean isDisputed(PaymentsRecord payment) {
        return payment.getMarkedDisputed() || payment.getDisputeOpen();
    }

    /**
     * Stores a report for one id of a payment. Idempotent. Returns whether it is news about a registered payment.
     *
     * @param shown whether a read of the payment has just shown it; otherwise it is an event
     */
    public static boolean store(DSLContext sql, Payment.At at, Dispute dispute, boolean shown) {
        List<DisputeReportsRecord> earlier = DisputeReports.of(sql, at, dispute.id());
        boolean isSaved = DisputeReports.save(sql, at, dispute, shown, earlier);
        // Locked again, because a registration that began meanwhile may have missed this report.
        LockedPayment payment = LockedPayment.lock(sql, at);
        // Only one report of each status is kept, so the registration could not see that two amounts were reported.
        if (payment == null && isLossOfAnotherAmount(dispute, earlier)) {
            PaymentReads.requestOnceRegistered(sql, at);
        }
        if (!isSaved) {
            return payment != null && dispute.status() == Status.LOST && applyOldLoss(payment, dispute, earlier);
        }
        if (payment == null) {
            takeOffWrongPayment(sql, at, dispute);
        } else {
            apply(payment, dispute, earlier, shown);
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
     * A read may have shown this loss before its event came. The event may still be the newer of the two, so another amount
     * causes a read. It may also be a second loss, which operators did not see when they dismissed the first.
     */
    private static boolean applyOldLoss(LockedPayment payment, Dispute event, List<DisputeReportsRecord> reports) {
        boolean isNewEvent = event.reportedAt() != null
                && 1
                        == payment.sql
                                .update(DISPUTE_REPORTS)
                                .set(DISPUTE_REPORTS.EVENT_AT, event.reportedAt())
                                .where(DisputeReports.ofStatus(payment.at(), event.id(), Status.LOST))
                                .and(DISPUTE_REPORTS
                                        .EVENT_AT
                                        .isNull()
                                        .or(DISPUTE_REPORTS.EVENT_AT.lt(event.reportedAt())))
                                .execute();
        boolean booked = is(deciding(reports), Status.LOST) && book(payment, reports, isNewEvent);
        if (isLossOfAnotherAmount(event, reports)) {
            PaymentReads.request(payment);
        }
        return booked;
    }

    /**
     * Books a loss that the payment's caller reports. Returns whether the id is new or the amount is higher than before.
     * A repeat may be a second loss of the same dispute, so it puts a dismissed loss in doubt.
     */
    public static boolean storeCallersLoss(LockedPayment payment, String disputeId, Money lost) {
        PaymentsRecord row = payment.row;
        // A caller's ids are unique only within a payment. A provider's ids have no colon, so the two never meet.
        String reference = "caller:" + disputeId + "@" + row.getScope() + "/" + row.getPaymentId();
        Origin origin = payment.origin(Outflow.Source.CALLER, Origin.Grade.CURRENT, false);
        LockedOutflow outflow = LockedOutflow.lockOrAdd(payment.sql, origin, Outflow.Kind.DISPUTE, reference);
        Money booked = outflow.outflow().amount();
        if (booked == null) {
            var loss = new ReportedRefund(reference, List.of(row.getProviderPaymentId()), lost, Status.LOST.ofMoney());
            outflow.learn(loss, origin, null);
            outflow.save();
            if (hasProvidersResult(payment.sql, row)) {
                Outflows.doubtCallersLosses(payment);
            }
            return true;
        }
        boolean isHigher = booked.minor() < lost.minor();
        if (isHigher) {
            outflow.setAmount(lost);
        }
        if (!outflow.outflow().counts()) {
            outflow.hint(OutflowStatus.NONE.hinted(ReportedRefund.Status.SUCCEEDED, false, false, outflow.now()));
        }
        outflow.save();
        return isHigher;
    }

    /** Sets or clears the caller's mark. */
    public static void mark(LockedPayment payment, boolean disputed) {
        if (payment.row.getMarkedDisputed() && !disputed) {
            // The caller's dispute may be newer than a read that is under way, and open or lost.
            PaymentReads.outdate(payment);
        }
        payment.row.setMarkedDisputed(disputed);
    }

    /** Ends an open dispute on the word of two operators, until the provider reports it anew. Changes no outflow. */
    public static void close(LockedPayment payment, String disputeId) {
        payment.sql
                .update(DISPUTE_REPORTS)
                .set(DISPUTE_REPORTS.CLOSED, true)
                .where(DisputeReports.ofStatus(payment.at(), disputeId, Status.OPEN))
                .execute();
        updateOpen(payment);
    }

    /** Applies a file's chargeback, with the payment that the provider has named for that dispute if the file names none or another. */
    public static void learnLine(DSLContext sql, LockedOutflow outflow, Origin origin, ReportedRefund line) {
        List<String> ids =
                DisputeReports.paymentIds(sql, origin.provider(), origin.account(), line.providerRefundId()).stream()
                        .limit(2)
                        .toList();
        if (ids.isEmpty() || !differ(ids, line.providerPaymentIds())) {
            outflow.learn(line, origin, null);
            return;
        }
        outflow.learn(new ReportedRefund(line.providerRefundId(), ids, line.amount(), line.status()), origin, null);
        // The line's id may be the mistake, and its payment the truth.
        PaymentReads.requestIfPassedOver(sql, outflow.row(), line.providerPaymentIds());
    }

    /** A payment has at most two ids, and a line may have one of them beside the id of another payment. */
    private static boolean differ(List<String> providers, List<String> lines) {
        return Collections.disjoint(providers, lines) || (providers.size() == 2 && !providers.containsAll(lines));
    }

    /** If something else was reported or decided while the read was under way, only a new read can tell which is newer. */
    public static boolean readAgainIfOvertaken(DSLContext sql, Payment.At at, Dispute shown, Duration took) {
        LockedPayment payment = LockedPayment.lock(sql, at);
        Instant now = DatabaseClock.read(sql);
        Function<Field<Instant>, Condition> meanwhile =
                time -> time.gt(now.minus(took)).and(time.lt(now));
        Money amount = shown.amount();
        Condition otherReport = DisputeReports.ofDispute(at, shown.id())
                .and(DISPUTE_REPORTS
                        .STATUS
                        .ne(shown.status().word())
                        .or(amount == null ? DSL.falseCondition() : DISPUTE_REPORTS.AMOUNT_MINOR.ne(amount.minor())))
                .and(meanwhile.apply(DISPUTE_REPORTS.RECEIVED_AT));
        Condition confirmedAgainstAWin = Outflows.is(at.provider(), at.account(), Outflow.Kind.DISPUTE, shown.id())
                .and(OUTFLOWS.OVERRULED.isTrue())
                .and(meanwhile.apply(OUTFLOWS.CONFIRMED_AT));
        if (payment == null
                || !(sql.fetchExists(DISPUTE_REPORTS, otherReport)
                        || (shown.status() == Status.WON && sql.fetchExists(OUTFLOWS, confirmedAgainstAWin)))) {
            return false;
        }
        PaymentReads.request(payment);
        return true;
    }

    /** A file may have named another payment for this dispute. */
    private static void takeOffWrongPayment(DSLContext sql, Payment.At at, Dispute dispute) {
        OutflowsRecord row = sql.fetchOne(
                OUTFLOWS,
                Outflows.is(at.provider(), at.account(), Outflow.Kind.DISPUTE, dispute.id()),
                OUTFLOWS.PROVEN.isNull());
        List<String> named = row == null ? List.of() : Outflows.paymentIds(row);
        if (!named.isEmpty() && differ(dispute.providerPaymentIds(), named)) {
            var origin = new Origin(at.provider(), at.account(), Outflow.Source.EVENT, Origin.Grade.CURRENT, false);
            LockedOutflow outflow = LockedOutflow.lockOrAdd(sql, origin, Outflow.Kind.DISPUTE, dispute.id());
            outflow.learn(
                    new ReportedRefund(
                            dispute.id(),
                            dispute.providerPaymentIds(),
                            dispute.amount(),
                            dispute.status().ofMoney()),
                    origin,
                    null);
            outflow.save();
        }
    }

    /** {@code earlier}: the dispute's reports before this one. */
    private static void apply(
            LockedPayment payment, Dispute dispute, List<DisputeReportsRecord> earlier, boolean shown) {
        List<DisputeReportsRecord> reports = DisputeReports.of(payment.sql, payment.at(), dispute.id());
        Status status = standing(reports);
        boolean changed = earlier.isEmpty() || standing(earlier) != status;

        updateOpen(payment);

        boolean moved = false;
        if (is(deciding(reports), dispute.status())) {
            // Operators who confirm a won dispute say that it was lost again, so any later read of a win is news.
            boolean isNews = dispute.status() != Status.OPEN && (changed || !shown || status == Status.WON);
            moved = book(payment, reports, isNews);
        }
        boolean isWin = status == Status.WON && (changed || (dispute.status() == Status.WON && !shown));
        if (isWin) {
            Cases.reopen(payment);
            Outflows.doubtCallersLosses(payment);
        }
        // Events and reads are dated by two clocks, and a slow read can be older than an event that came meanwhile.
        boolean overturns = (changed || moved) && !earlier.isEmpty() && (shown || !is(deciding(earlier), Status.OPEN));
        // A late event or a slow read of a win may be older than a second chargeback that a file has shown.
        boolean freesMoney = moved && status == Status.WON;
        if (status != dispute.status() || overturns || freesMoney || (!shown && DisputeReports.isUnclear(reports))) {
            PaymentReads.request(payment);
        }
    }

    /** Whether the provider or one of its files has reported a win or a loss for this payment. */
    private static boolean hasProvidersResult(DSLContext sql, PaymentsRecord payment) {
        return DisputeReports.byDispute(sql, payment).stream().anyMatch(reports -> standing(reports) == Status.WON)
                || sql.fetchExists(
                        OUTFLOWS,
                        Outflows.ofPayment(payment.getScope(), payment.getPaymentId()),
                        OUTFLOWS.KIND.eq(Outflow.Kind.DISPUTE.word()),
                        OUTFLOWS.SOURCE.ne(Outflow.Source.CALLER.word()));
    }

    /** Applies earlier reports to a payment that this transaction has inserted. Returns whether there were any. */
    static boolean applyEarlier(DSLContext sql, Payment.At at) {
        Collection<Result<DisputeReportsRecord>> disputes = DisputeReports.awaited(
                        sql, Balances.is(DISPUTE_REPORTS, at))
                .intoGroups(DISPUTE_REPORTS.DISPUTE_ID)
                .values();
        if (!disputes.isEmpty()) {
            LockedPayment payment = Objects.requireNonNull(LockedPayment.lock(sql, at));
            updateOpen(payment);
            for (List<DisputeReportsRecord> reports : disputes) {
                boolean freesMoney = book(payment, reports, false) && is(deciding(reports), Status.WON);
                boolean overturns = find(reports, Status.WON) != null && find(reports, Status.LOST) != null;
                // The same reports are in doubt as for a registered payment. Any other old result is only checked.
                if (freesMoney || overturns || DisputeReports.isUnclear(reports)) {
                    PaymentReads.request(payment);
                } else if (!is(deciding(reports), Status.OPEN)) {
                    PaymentReads.schedule(payment);
                }
            }
        }
        return !disputes.isEmpty();
    }

    private static void updateOpen(LockedPayment payment) {
        payment.row.setDisputeOpen(
                !DisputeReports.open(payment.sql, payment.row).isEmpty());
    }

    /**
     * Confirms or reverses the outflow of one dispute, as its reports say. A dispute that was never lost has one only if a file shows it.
     * Returns whether that has changed.
     *
     * @param isNews whether a result has just been reported. A loss then beats any decision of operators, and a win an earlier one
     */
    private static boolean book(LockedPayment locked, List<DisputeReportsRecord> reports, boolean isNews) {
        DSLContext sql = locked.sql;
        PaymentsRecord payment = locked.row;
        DisputeReportsRecord deciding = deciding(reports);
        String reference = deciding.getDisputeId();
        Condition itsOutflow =
                Outflows.is(payment.getProvider(), payment.getProviderAccount(), Outflow.Kind.DISPUTE, reference);
        if (!is(deciding, Status.LOST) && !sql.fetchExists(OUTFLOWS, itsOutflow)) {
            return false;
        }
        Origin origin = locked.origin(Outflow.Source.EVENT, Origin.Grade.CURRENT, false);
        Money amount = DisputeReports.amount(deciding);
        LockedOutflow outflow = LockedOutflow.lockOrAdd(sql, origin, Outflow.Kind.DISPUTE, reference);
        Outflow was = outflow.outflow();
        Instant decidedAt = was.counts() ? was.confirmedAt() : outflow.row().getReversedAt();
        boolean isLater = decidedAt != null && latestTime(deciding).isAfter(decidedAt);
        boolean isOtherAmount = amount != null && !amount.equals(was.amount());
        if (was.status().overruled() && (is(deciding, Status.LOST) ? isNews || isOtherAmount : isNews && isLater)) {
            outflow.set(new OutflowStatus(
                    was.state(), was.status().proven(), false, was.status().doubt()));
        }
        outflow.learn(
                new ReportedRefund(
                        reference,
                        List.of(payment.getProviderPaymentId()),
                        amount,
                        status(deciding).ofMoney()),
                origin,
                null);
        boolean changed = outflow.save();

        if (!was.isConfirmed() && outflow.outflow().isConfirmed()) {
            Outflows.doubtCallersLosses(locked);
        }
        return changed;
    }
}
