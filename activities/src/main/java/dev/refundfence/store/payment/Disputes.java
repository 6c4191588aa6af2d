package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.DISPUTE_REPORTS;
import static dev.refundfence.schema.Tables.OUTFLOWS;
import static dev.refundfence.schema.Tables.PAYMENTS;

import dev.refundfence.refund.Dispute;
import dev.refundfence.refund.Dispute.Status;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.Outflow;
import dev.refundfence.refund.ReportedRefund;
import dev.refundfence.schema.tables.records.DisputeReportsRecord;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Result;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a payment in line with its provider's reports of disputes, in whatever order they and the payment arrive. An open
 * dispute sets {@code payments.disputed}; a lost one is an outflow.
 */
public final class Disputes {
    // Keeps a caller from taking the place of a provider's report, whose ids have no colon.
    static final String OF_CALLER = "caller:";

    private Disputes() {}

    /** Stores the report. Idempotent. Returns whether it is new and its payment is registered. */
    public static boolean store(Transactions transactions, Payment.At payment, Dispute dispute) {
        try {
            return transactions.write(sql -> insert(sql, payment, dispute));
        } catch (DuplicateKeyException duplicate) {
            return false;
        }
    }

    private static boolean insert(DSLContext sql, Payment.At at, Dispute dispute) {
        // Locked first, so that two reports about one payment take turns.
        lock(sql, at);
        Money amount = dispute.amount();
        var report = new DisputeReportsRecord();
        report.setAmountMinor(amount == null ? null : amount.minor());
        report.setCurrency(amount == null ? null : amount.currency());
        report.setReportedAt(dispute.reportedAt());
        // A dispute can be lost, won and lost again, so each status keeps its newest report.
        int renewed = sql.update(DISPUTE_REPORTS)
                .set(report)
                .where(ofPayment(at), DISPUTE_REPORTS.DISPUTE_ID.eq(dispute.id()))
                .and(DISPUTE_REPORTS.STATUS.eq(dispute.status().word()))
                .and(DISPUTE_REPORTS.REPORTED_AT.lt(dispute.reportedAt()))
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
        PaymentsRecord payment = lock(sql, at);
        if (payment != null) {
            apply(sql, payment, dispute, reports(sql, at), renewed == 0);
        }
        return payment != null;
    }

    /** {@code first}: whether it is the dispute's first report with its status. */
    private static void apply(
            DSLContext sql,
            PaymentsRecord payment,
            Dispute dispute,
            Map<String, Result<DisputeReportsRecord>> disputes,
            boolean first) {
        List<DisputeReportsRecord> reports = Objects.requireNonNull(disputes.get(dispute.id()));
        boolean decides = is(deciding(reports), dispute.status());
        boolean isResult = dispute.status() != Status.OPEN && !dispute.id().startsWith(OF_CALLER);
        if (first) {
            // The late opening of a dispute that is over must not clear a flag that the caller has set since.
            flag(sql, payment, disputes.values(), isResult);
        }
        // The others are booked already, and booking them again would hold the lock longer with each dispute.
        boolean changed = decides && book(sql, payment, reports);
        // Events and reads are dated by two clocks, so the result that seems older may be right.
        boolean undoesWin = changed && dispute.status() == Status.LOST && find(reports, Status.WON) != null;
        if (undoesWin || (!decides && first && isResult)) {
            Outflows.readAgain(sql, payment);
        }
    }

    /** Whether the payment is flagged, or its provider has reported a dispute that is not decided. Its caller can clear only the flag. */
    public static boolean isDisputed(DSLContext sql, PaymentsRecord payment) {
        var at = new Payment.At(payment.getProvider(), payment.getProviderAccount(), payment.getProviderPaymentId());
        return payment.getDisputed()
                || reports(sql, at).values().stream().anyMatch(reports -> is(deciding(reports), Status.OPEN));
    }

    /** Applies earlier reports to a payment that this transaction has inserted. Returns whether there were any. */
    static boolean applyEarlier(DSLContext sql, Payment.At at) {
        Collection<Result<DisputeReportsRecord>> disputes = reports(sql, at).values();
        if (!disputes.isEmpty()) {
            PaymentsRecord payment = sql.fetchSingle(PAYMENTS, Balances.is(at));
            flag(sql, payment, disputes, false);
            disputes.forEach(reports -> book(sql, payment, reports));
        }
        return !disputes.isEmpty();
    }

    private static void flag(
            DSLContext sql,
            PaymentsRecord payment,
            Collection<Result<DisputeReportsRecord>> reports,
            boolean mayClear) {
        List<DisputeReportsRecord> disputes =
                reports.stream().map(Disputes::deciding).toList();
        boolean open = disputes.stream().anyMatch(dispute -> is(dispute, Status.OPEN));
        sql.update(PAYMENTS)
                .set(PAYMENTS.DISPUTED, open || (payment.getDisputed() && !mayClear))
                .where(Balances.is(payment.getScope(), payment.getPaymentId()))
                .execute();
    }

    /** Confirms or reverses the outflow of one dispute, as its reports say. A dispute that was never lost has one only if a file shows it. Returns whether it changed. */
    private static boolean book(DSLContext sql, PaymentsRecord payment, List<DisputeReportsRecord> reports) {
        DisputeReportsRecord deciding = deciding(reports);
        boolean ofCaller = deciding.getDisputeId().startsWith(OF_CALLER);
        String reference = ofCaller
                ? deciding.getDisputeId() + "@" + payment.getScope() + "/" + payment.getPaymentId()
                : deciding.getDisputeId();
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
        Status status = Status.valueOf(deciding.getStatus().toUpperCase(Locale.ROOT));
        LockedOutflow outflow = LockedOutflow.lockOrAdd(sql, origin, Outflow.Kind.DISPUTE, reference);
        outflow.learn(
                new ReportedRefund(reference, List.of(payment.getProviderPaymentId()), amount, status.ofMoney()),
                origin,
                null);
        boolean changed = outflow.save();
        outflow.recount();
        return changed;
    }

    private static Condition ofPayment(Payment.At payment) {
        return DISPUTE_REPORTS
                .PROVIDER
                .eq(payment.provider())
                .and(DISPUTE_REPORTS.PROVIDER_ACCOUNT.eq(payment.account()))
                .and(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID.eq(payment.providerPaymentId()));
    }

    /** The reports of each of the payment's disputes, by its id. */
    private static Map<String, Result<DisputeReportsRecord>> reports(DSLContext sql, Payment.At payment) {
        var reports = sql.selectFrom(DISPUTE_REPORTS).where(ofPayment(payment));
        // The lock waits for a report that is being stored. MariaDB does not support jOOQ's FOR SHARE.
        return sql.resultQuery("{0} LOCK IN SHARE MODE", reports)
                .coerce(DISPUTE_REPORTS)
                .fetchGroups(DISPUTE_REPORTS.DISPUTE_ID);
    }

    // A bank may reverse its decision (Stripe's "late win"). Unless the win is known to be newer, the money counts as
    // gone.
    private static DisputeReportsRecord deciding(List<DisputeReportsRecord> reports) {
        DisputeReportsRecord won = find(reports, Status.WON);
        DisputeReportsRecord lost = find(reports, Status.LOST);
        if (lost == null) {
            return won == null ? reports.getFirst() : won;
        }
        return won != null && isNewer(won.getReportedAt(), lost.getReportedAt()) ? won : lost;
    }

    private static boolean isNewer(@Nullable Instant time, @Nullable Instant than) {
        return time != null && than != null && time.isAfter(than);
    }

    private static @Nullable DisputeReportsRecord find(List<DisputeReportsRecord> reports, Status status) {
        return reports.stream().filter(report -> is(report, status)).findAny().orElse(null);
    }

    private static boolean is(DisputeReportsRecord report, Status status) {
        return report.getStatus().equals(status.word());
    }

    private static @Nullable PaymentsRecord lock(DSLContext sql, Payment.At payment) {
        return sql.selectFrom(PAYMENTS).where(Balances.is(payment)).forUpdate().fetchOne();
    }
}
