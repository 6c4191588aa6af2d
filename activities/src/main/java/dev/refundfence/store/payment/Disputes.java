package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.DISPUTE_REPORTS;
import static dev.refundfence.schema.Tables.OUTFLOWS;
import static dev.refundfence.store.payment.DisputeReports.after;
import static dev.refundfence.store.payment.DisputeReports.deciding;
import static dev.refundfence.store.payment.DisputeReports.find;
import static dev.refundfence.store.payment.DisputeReports.is;
import static dev.refundfence.store.payment.DisputeReports.latestTime;
import static dev.refundfence.store.payment.DisputeReports.ofPayment;
import static dev.refundfence.store.payment.DisputeReports.reports;
import static dev.refundfence.store.payment.DisputeReports.sameStatus;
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
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Result;
import org.jooq.impl.DSL;

/**
 * Keeps a payment in line with its provider's reports of disputes, in whatever order they and the payment arrive. An open
 * dispute sets {@code payments.disputed}; a lost one is an outflow.
 */
public final class Disputes {
    // Keeps a caller from taking the place of a provider's report, whose ids have no colon.
    static final String OF_CALLER = "caller:";

    private Disputes() {}

    /** Stores the report of an event or a caller. Idempotent. Returns whether it is news about a registered payment. */
    public static boolean store(Transactions transactions, Payment.At payment, Dispute dispute) {
        try {
            return transactions.write(sql -> insert(sql, payment, dispute, false));
        } catch (DuplicateKeyException duplicate) {
            return dispute.status() == Status.LOST && transactions.write(sql -> storeOvertaken(sql, payment, dispute));
        }
    }

    /**
     * A read may have shown this loss before its event came. The event may still be the newer of the two, so another amount
     * causes a read. It may also be a second loss, which operators did not see when they dismissed the first.
     */
    private static boolean storeOvertaken(DSLContext sql, Payment.At at, Dispute event) {
        LockedPayment payment = LockedPayment.lock(sql, at);
        if (payment == null) {
            return false;
        }
        List<DisputeReportsRecord> reports =
                Objects.requireNonNull(reports(sql, at).get(event.id()));
        boolean isNews = event.reportedAt() != null
                && 1
                        == sql.update(DISPUTE_REPORTS)
                                .set(DISPUTE_REPORTS.EVENT_AT, event.reportedAt())
                                .where(sameStatus(at, event))
                                .and(DISPUTE_REPORTS
                                        .EVENT_AT
                                        .isNull()
                                        .or(DISPUTE_REPORTS.EVENT_AT.lt(event.reportedAt())))
                                .execute();
        boolean booked = is(deciding(reports), Status.LOST) && book(sql, payment, reports, isNews);
        Long storedMinor = Objects.requireNonNull(find(reports, event.status())).getAmountMinor();
        if (event.amount() != null
                && !Objects.equals(storedMinor, event.amount().minor())) {
            PaymentReads.request(payment);
        }
        return booked;
    }

    /** Applies a file's chargeback, with the payment that the provider has named for that dispute if the file names none or another. */
    public static void learnLine(DSLContext sql, LockedOutflow outflow, Origin origin, ReportedRefund line) {
        List<String> ids = sql.selectDistinct(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID)
                .from(DISPUTE_REPORTS)
                .where(DISPUTE_REPORTS.PROVIDER.eq(origin.provider()))
                .and(DISPUTE_REPORTS.PROVIDER_ACCOUNT.eq(origin.account()))
                .and(DISPUTE_REPORTS.DISPUTE_ID.eq(line.providerRefundId()))
                .and(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID.ne(UnplacedDisputes.NO_PAYMENT))
                .limit(2)
                .fetch(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID);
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

    /** A caller's ids are unique only within a payment. */
    static String reference(String disputeId, String scope, String paymentId) {
        return disputeId.startsWith(OF_CALLER) ? disputeId + "@" + scope + "/" + paymentId : disputeId;
    }

    /** Stores what a read of the payment has just shown, as the newest report. Returns whether that was applied to a registered payment. */
    public static boolean storeShown(Transactions transactions, Payment.At payment, Dispute dispute, Duration took) {
        try {
            return transactions.write(
                    sql -> !readAgainIfOvertaken(sql, payment, dispute, took) && insert(sql, payment, dispute, true));
        } catch (DuplicateKeyException raced) {
            // An id that is not registered has no row to lock. The second try renews the report that won.
            return transactions.write(sql -> insert(sql, payment, dispute, true));
        }
    }

    /** If something else was reported or decided while the read was under way, only a new read can tell which is newer. */
    private static boolean readAgainIfOvertaken(DSLContext sql, Payment.At at, Dispute shown, Duration took) {
        LockedPayment payment = LockedPayment.lock(sql, at);
        Instant now = DatabaseClock.read(sql);
        Function<Field<Instant>, Condition> meanwhile =
                time -> time.gt(now.minus(took)).and(time.lt(now));
        Money amount = shown.amount();
        Condition otherReport = ofPayment(at)
                .and(DISPUTE_REPORTS.DISPUTE_ID.eq(shown.id()))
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

    static boolean insert(DSLContext sql, Payment.At at, Dispute dispute, boolean shown) {
        LockedPayment.lock(sql, at);
        List<DisputeReportsRecord> earlier =
                sql.fetch(DISPUTE_REPORTS, ofPayment(at), DISPUTE_REPORTS.DISPUTE_ID.eq(dispute.id()));
        Instant reportedAt = shown ? after(earlier, DatabaseClock.read(sql)) : dispute.reportedAt();
        DisputeReportsRecord report = DisputeReports.renewable(dispute, reportedAt);
        if (!shown) {
            report.setEventAt(reportedAt);
        }
        // A dispute can be lost, won and lost again, so each status keeps its newest report.
        int renewed = sql.update(DISPUTE_REPORTS)
                .set(report)
                .set(DISPUTE_REPORTS.RECEIVED_AT, DatabaseClock.NOW)
                .where(sameStatus(at, dispute))
                .and(shown ? DSL.noCondition() : DISPUTE_REPORTS.REPORTED_AT.lt(reportedAt))
                .execute();
        if (renewed == 0) {
            sql.insertInto(DISPUTE_REPORTS)
                    .set(report)
                    .set(DISPUTE_REPORTS.PROVIDER, at.provider())
                    .set(DISPUTE_REPORTS.PROVIDER_ACCOUNT, at.account())
                    .set(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID, at.providerPaymentId())
                    .set(DISPUTE_REPORTS.DISPUTE_ID, dispute.id())
                    .set(DISPUTE_REPORTS.STATUS, dispute.status().word())
                    .set(DISPUTE_REPORTS.RECEIVED_AT, DatabaseClock.NOW)
                    .execute();
        }
        // Again, because a registration that began meanwhile may have missed this report.
        LockedPayment payment = LockedPayment.lock(sql, at);
        if (payment != null) {
            apply(sql, payment, dispute, earlier, shown);
        } else {
            takeOffWrongPayment(sql, at, dispute);
        }
        return payment != null;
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
            DSLContext sql, LockedPayment payment, Dispute dispute, List<DisputeReportsRecord> earlier, boolean shown) {
        Map<String, Result<DisputeReportsRecord>> disputes = reports(sql, Balances.at(payment.row));
        List<DisputeReportsRecord> reports = Objects.requireNonNull(disputes.get(dispute.id()));
        Status status = standing(reports);
        boolean changed = earlier.isEmpty() || standing(earlier) != status;
        boolean isResult = dispute.status() != Status.OPEN && !dispute.id().startsWith(OF_CALLER);
        if (changed || status == Status.OPEN) {
            flag(payment.row, disputes.values(), isResult);
        }
        // The others are booked already, and booking them again would hold the lock longer with each dispute.
        boolean moved = false;
        if (is(deciding(reports), dispute.status())) {
            // Operators who confirm a won dispute say that it was lost again, so any later read of a win is news.
            boolean isNews = isResult && (changed || !shown || status == Status.WON);
            moved = book(sql, payment, reports, isNews);
        }
        boolean isWin = status == Status.WON && (changed || (dispute.status() == Status.WON && !shown));
        if (isWin) {
            Cases.reopen(payment);
        }
        if (isWin || (dispute.id().startsWith(OF_CALLER) && hasProvidersResult(sql, payment.row, disputes.values()))) {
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
    private static boolean hasProvidersResult(
            DSLContext sql, PaymentsRecord payment, Collection<Result<DisputeReportsRecord>> disputes) {
        return disputes.stream().anyMatch(reports -> standing(reports) == Status.WON)
                || sql.fetchExists(
                        OUTFLOWS,
                        Outflows.ofPayment(payment.getScope(), payment.getPaymentId()),
                        OUTFLOWS.KIND.eq(Outflow.Kind.DISPUTE.word()),
                        OUTFLOWS.SOURCE.ne(Outflow.Source.CALLER.word()));
    }

    /** Applies earlier reports to a payment that this transaction has inserted. Returns whether there were any. */
    static boolean applyEarlier(DSLContext sql, Payment.At at) {
        Collection<Result<DisputeReportsRecord>> disputes = reports(sql, at).values();
        if (!disputes.isEmpty()) {
            LockedPayment payment = Objects.requireNonNull(LockedPayment.lock(sql, at));
            flag(payment.row, disputes, false);
            disputes.forEach(reports -> book(sql, payment, reports, false));
            // Only a read can tell whether such an old result is the last word.
            if (disputes.stream().anyMatch(reports -> !is(deciding(reports), Status.OPEN))) {
                PaymentReads.request(payment);
            }
        }
        return !disputes.isEmpty();
    }

    private static void flag(
            PaymentsRecord payment, Collection<Result<DisputeReportsRecord>> reports, boolean mayClear) {
        boolean open = reports.stream().anyMatch(dispute -> standing(dispute) == Status.OPEN);
        payment.setDisputeOpen(open);
        payment.setDisputed(open || (payment.getDisputed() && !mayClear));
    }

    /**
     * Confirms or reverses the outflow of one dispute, as its reports say. A dispute that was never lost has one only if a file shows it.
     * Returns whether that has changed.
     *
     * @param isNews whether a result has just been reported. A loss then beats any decision of operators, and a win an earlier one
     */
    private static boolean book(
            DSLContext sql, LockedPayment locked, List<DisputeReportsRecord> reports, boolean isNews) {
        PaymentsRecord payment = locked.row;
        DisputeReportsRecord deciding = deciding(reports);
        boolean ofCaller = deciding.getDisputeId().startsWith(OF_CALLER);
        String reference = reference(deciding.getDisputeId(), payment.getScope(), payment.getPaymentId());
        Condition itsOutflow =
                Outflows.is(payment.getProvider(), payment.getProviderAccount(), Outflow.Kind.DISPUTE, reference);
        if (!is(deciding, Status.LOST) && !sql.fetchExists(OUTFLOWS, itsOutflow)) {
            return false;
        }
        var origin = new Origin(
                payment.getProvider(),
                payment.getProviderAccount(),
                ofCaller ? Outflow.Source.CALLER : Outflow.Source.EVENT,
                Origin.Grade.CURRENT,
                false);
        Money amount =
                deciding.getAmountMinor() == null ? null : new Money(deciding.getAmountMinor(), deciding.getCurrency());
        LockedOutflow outflow = LockedOutflow.lockOrAdd(sql, origin, Outflow.Kind.DISPUTE, reference);
        Outflow was = outflow.outflow();
        Instant decidedAt = was.counts() ? was.confirmedAt() : outflow.row().getReversedAt();
        boolean isLater = decidedAt != null && latestTime(deciding).isAfter(decidedAt);
        boolean isOtherAmount = !ofCaller && amount != null && !amount.equals(was.amount());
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

        if (!ofCaller && !was.isConfirmed() && outflow.outflow().isConfirmed()) {
            Outflows.doubtCallersLosses(locked);
        }
        return changed;
    }
}
