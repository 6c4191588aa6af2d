package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.DISPUTE_REPORTS;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Dispute.Status;
import dev.refundfence.schema.tables.records.DisputeReportsRecord;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Result;
import org.jspecify.annotations.Nullable;

/** Reads the reports of disputes, and says which of them counts. Each dispute has one row for each status that was reported. */
public final class DisputeReports {

    private DisputeReports() {}

    /** The date of the newest event of each of the payment's disputes and statuses. No read changes them. */
    public static List<Instant> eventDates(DSLContext sql, PaymentsRecord payment) {
        return sql.select(DISPUTE_REPORTS.EVENT_AT)
                .from(DISPUTE_REPORTS)
                .where(ofPayment(Balances.at(payment)), DISPUTE_REPORTS.EVENT_AT.isNotNull())
                .orderBy(DISPUTE_REPORTS.EVENT_AT)
                .fetch(DISPUTE_REPORTS.EVENT_AT);
    }

    /** The columns that a later report of the same status renews. */
    static DisputeReportsRecord renewable(Dispute dispute, @Nullable Instant reportedAt) {
        Money amount = dispute.amount();
        var report = new DisputeReportsRecord();
        report.setAmountMinor(amount == null ? null : amount.minor());
        report.setCurrency(amount == null ? null : amount.currency());
        report.setReportedAt(reportedAt);
        return report;
    }

    static Condition sameStatus(Payment.At payment, Dispute dispute) {
        return ofPayment(payment)
                .and(DISPUTE_REPORTS.DISPUTE_ID.eq(dispute.id()))
                .and(DISPUTE_REPORTS.STATUS.eq(dispute.status().word()));
    }

    static Condition ofPayment(Payment.At payment) {
        return DISPUTE_REPORTS
                .PROVIDER
                .eq(payment.provider())
                .and(DISPUTE_REPORTS.PROVIDER_ACCOUNT.eq(payment.account()))
                .and(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID.eq(payment.providerPaymentId()));
    }

    /** The reports of each of the payment's disputes, by its id. */
    static Map<String, Result<DisputeReportsRecord>> reports(DSLContext sql, Payment.At payment) {
        var reports = sql.selectFrom(DISPUTE_REPORTS).where(ofPayment(payment));
        // The lock waits for a report that is being stored. MariaDB does not support jOOQ's FOR SHARE.
        return sql.resultQuery("{0} LOCK IN SHARE MODE", reports)
                .coerce(DISPUTE_REPORTS)
                .fetchGroups(DISPUTE_REPORTS.DISPUTE_ID);
    }

    /** A dispute is open again if that is newer than all its results. Until the next result, the last one decides about the money. */
    static Status standing(List<DisputeReportsRecord> reports) {
        DisputeReportsRecord open = find(reports, Status.OPEN);
        boolean isNewest =
                open != null && reports.stream().allMatch(other -> is(other, Status.OPEN) || isNewer(open, other));
        return isNewest ? Status.OPEN : status(deciding(reports));
    }

    // A bank may reverse its decision (Stripe's "late win"). Unless the win is known to be newer, the money counts as
    // gone.
    static DisputeReportsRecord deciding(List<DisputeReportsRecord> reports) {
        DisputeReportsRecord won = find(reports, Status.WON);
        DisputeReportsRecord lost = find(reports, Status.LOST);
        if (lost == null) {
            return won == null ? reports.getFirst() : won;
        }
        return won != null && isNewer(won, lost) ? won : lost;
    }

    /**
     * Whether the reports leave the result in doubt. It has the same date as an opening, so that either may be the later: Stripe dates events
     * to the second. Or it is a win of less than was disputed.
     */
    static boolean isUnclear(List<DisputeReportsRecord> reports) {
        DisputeReportsRecord result = deciding(reports);
        Long won = is(result, Status.WON) ? result.getAmountMinor() : null;
        return !is(result, Status.OPEN)
                && reports.stream()
                        .anyMatch(other -> (is(other, Status.OPEN)
                                        && latestTime(other).equals(latestTime(result)))
                                || (won != null && other.getAmountMinor() != null && won < other.getAmountMinor()));
    }

    private static boolean isNewer(DisputeReportsRecord report, DisputeReportsRecord than) {
        return report.getReportedAt() != null && report.getReportedAt().isAfter(latestTime(than));
    }

    static Instant latestTime(DisputeReportsRecord report) {
        return Objects.requireNonNullElse(report.getReportedAt(), report.getReceivedAt());
    }

    static @Nullable DisputeReportsRecord find(List<DisputeReportsRecord> reports, Status status) {
        return reports.stream().filter(report -> is(report, status)).findAny().orElse(null);
    }

    static boolean is(DisputeReportsRecord report, Status status) {
        return status(report) == status;
    }

    static Status status(DisputeReportsRecord report) {
        return Status.valueOf(report.getStatus().toUpperCase(Locale.ROOT));
    }

    /** Events are dated by the provider's clock, which may be ahead of ours. */
    static Instant after(List<DisputeReportsRecord> reports, Instant now) {
        return reports.stream()
                .map(report -> latestTime(report).plus(1, ChronoUnit.MICROS))
                .reduce(now, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }
}
