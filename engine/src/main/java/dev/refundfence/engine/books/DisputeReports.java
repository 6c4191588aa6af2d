package dev.refundfence.engine.books;

import static dev.refundfence.engine.schema.Tables.DISPUTE_REPORTS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.DisputeReportsRecord;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.Dispute.Status;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.Result;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Stores what providers report about disputes, and derives each dispute's current status. The table keeps the newest report of each status
 * (open, won and lost), because reports arrive in any order and a dispute can be lost, won and then lost again.
 */
public final class DisputeReports {
    /** The placeholder payment ID for reports that do not identify a payment. Adyen omits the payment from follow-up dispute events. */
    private static final String NO_PAYMENT = "";

    private DisputeReports() {}

    /** Returns the reports grouped by payment. {@code payments} must not be empty. A payment without reports has no entry. */
    public static Map<Payment.ProviderRef, List<DisputeReportsRecord>> findAll(Tx tx, List<PaymentsRecord> payments) {
        return tx.fetch(DISPUTE_REPORTS, PaymentTables.isAnyPayment(DISPUTE_REPORTS, payments)).stream()
                .collect(Collectors.groupingBy(report -> new Payment.ProviderRef(
                        report.getProvider(), report.getProviderAccount(), report.getProviderPaymentId())));
    }

    /**
     * Stores the report, unless the stored report of the same status is at least as new. Returns whether it was stored.
     *
     * @param fromRead true if the report comes from reading the payment at the provider, which makes it the newest; false for a webhook
     * @param earlier the dispute's stored reports
     */
    static boolean saveIfNewest(
            Tx tx, Payment.ProviderRef at, Dispute dispute, boolean fromRead, List<DisputeReportsRecord> earlier) {
        Money amount = dispute.amount();
        Instant reportedAt = fromRead ? timeAfterAllReports(earlier, DatabaseClock.read(tx)) : dispute.reportedAt();
        var report = new DisputeReportsRecord();
        report.setAmountMinor(amount == null ? null : amount.minor());
        report.setCurrency(amount == null ? null : amount.currency());
        report.setReportedAt(reportedAt);
        report.setClosed(false);
        if (!fromRead) {
            report.setEventAt(reportedAt);
        }
        boolean isFirst = find(earlier, dispute.status()) == null;
        if (isFirst) {
            // An unregistered payment has no row to lock, so a concurrent report may have inserted this row first.
            tx.execute(
                    "{0} ON DUPLICATE KEY UPDATE closed = closed",
                    tx.insertInto(DISPUTE_REPORTS)
                            .set(report)
                            .set(DISPUTE_REPORTS.PROVIDER, at.provider())
                            .set(DISPUTE_REPORTS.PROVIDER_ACCOUNT, at.account())
                            .set(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID, at.providerPaymentId())
                            .set(DISPUTE_REPORTS.DISPUTE_ID, dispute.id())
                            .set(DISPUTE_REPORTS.STATUS, dispute.status())
                            .set(DISPUTE_REPORTS.RECEIVED_AT, DatabaseClock.NOW));
        }
        int renewed = tx.update(DISPUTE_REPORTS)
                .set(report)
                .set(DISPUTE_REPORTS.RECEIVED_AT, DatabaseClock.NOW)
                .where(ofDisputeWithStatus(at, dispute.id(), dispute.status()))
                .and(fromRead ? DSL.noCondition() : DISPUTE_REPORTS.REPORTED_AT.lt(reportedAt))
                .execute();
        return isFirst || renewed == 1;
    }

    /** Stores a report that does not identify a payment. Returns the provider payment IDs found in the dispute's other reports, if any. */
    public static List<String> saveWithoutPayment(Tx tx, String provider, String account, Dispute dispute) {
        var noPayment = new Payment.ProviderRef(provider, account, NO_PAYMENT);
        saveIfNewest(tx, noPayment, dispute, false, findAll(tx, noPayment, dispute.id()));
        List<String> known = paymentIds(tx, provider, account, dispute.id());
        return known.isEmpty()
                ? List.copyOf(fetchWithSharedLock(tx, reportsWithPaymentId(provider, account, dispute.id()))
                        .intoSet(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID))
                : known;
    }

    /** Returns the dispute's stored reports that did not identify a payment, filled in with the payment IDs of {@code identified}. */
    public static List<Dispute> findWithoutPayment(Tx tx, String provider, String account, Dispute identified) {
        return fetchWithSharedLock(
                        tx, ofDispute(new Payment.ProviderRef(provider, account, NO_PAYMENT), identified.id()))
                .map(stored -> new Dispute(
                        identified.id(),
                        identified.providerPaymentIds(),
                        stored.getStatus(),
                        amount(stored),
                        stored.getReportedAt()));
    }

    public static List<String> paymentIds(Tx tx, String provider, String account, String disputeId) {
        return tx.selectDistinct(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID)
                .from(DISPUTE_REPORTS)
                .where(reportsWithPaymentId(provider, account, disputeId))
                .fetch(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID);
    }

    private static Condition reportsWithPaymentId(String provider, String account, String disputeId) {
        return DSL.and(
                DISPUTE_REPORTS.PROVIDER.eq(provider),
                DISPUTE_REPORTS.PROVIDER_ACCOUNT.eq(account),
                DISPUTE_REPORTS.DISPUTE_ID.eq(disputeId),
                DISPUTE_REPORTS.PROVIDER_PAYMENT_ID.ne(NO_PAYMENT));
    }

    static Condition ofDisputeWithStatus(Payment.ProviderRef payment, String disputeId, Status status) {
        return ofDispute(payment, disputeId).and(DISPUTE_REPORTS.STATUS.eq(status));
    }

    static Condition ofDispute(Payment.ProviderRef payment, String disputeId) {
        return PaymentTables.isPayment(DISPUTE_REPORTS, payment).and(DISPUTE_REPORTS.DISPUTE_ID.eq(disputeId));
    }

    static List<DisputeReportsRecord> findAll(Tx tx, Payment.ProviderRef payment, String disputeId) {
        return tx.fetch(DISPUTE_REPORTS, ofDispute(payment, disputeId));
    }

    static Collection<Result<DisputeReportsRecord>> findGroupedByDispute(Tx tx, PaymentsRecord payment) {
        return tx.fetch(DISPUTE_REPORTS, PaymentTables.isPayment(DISPUTE_REPORTS, PaymentTables.providerRef(payment)))
                .intoGroups(DISPUTE_REPORTS.DISPUTE_ID)
                .values();
    }

    /**
     * Reads reports with a shared lock, and therefore waits for any transaction that is storing one. Use this when there is no payment row
     * to lock, because the payment is unknown or unregistered. If two transactions wait for each other's report, the database rolls one
     * back, and the retry then sees the other report.
     */
    static Result<DisputeReportsRecord> fetchWithSharedLock(Tx tx, Condition which) {
        // MariaDB does not support jOOQ's FOR SHARE.
        return tx.resultQuery(
                        "{0} LOCK IN SHARE MODE", tx.selectFrom(DISPUTE_REPORTS).where(which))
                .coerce(DISPUTE_REPORTS)
                .fetch();
    }

    /** Returns the newest report of each open dispute of the payment. Skips disputes that operators have closed. */
    public static List<DisputeReportsRecord> openReports(Tx tx, PaymentsRecord payment) {
        return openReports(findGroupedByDispute(tx, payment));
    }

    /**
     * Like {@link #openReports(Tx, PaymentsRecord)}, for reports that are already loaded. Each list holds one dispute's reports.
     */
    public static List<DisputeReportsRecord> openReports(Collection<? extends List<DisputeReportsRecord>> disputes) {
        return disputes.stream()
                .filter(reports -> currentStatus(reports) == Status.OPEN)
                .flatMap(List::stream)
                .filter(report -> hasStatus(report, Status.OPEN) && !report.getClosed())
                .toList();
    }

    public static @Nullable Money amount(DisputeReportsRecord report) {
        return report.getAmountMinor() == null ? null : new Money(report.getAmountMinor(), report.getCurrency());
    }

    /**
     * The amount of the {@code deciding} report, in the payment's currency if another of the dispute's reports has it. For example, a
     * dispute of 30.00 EUR is lost with 33.00 USD. That is a loss of 30.00 EUR, and not of the whole payment.
     */
    static @Nullable Money amountIn(
            String currency, DisputeReportsRecord deciding, List<DisputeReportsRecord> reports) {
        boolean isConverted =
                deciding.getCurrency() != null && !deciding.getCurrency().equals(currency);
        return amount(reports.stream()
                .filter(report -> isConverted && currency.equals(report.getCurrency()))
                .max(Comparator.comparing(DisputeReportsRecord::getAmountMinor))
                .orElse(deciding));
    }

    /** OPEN if the dispute's OPEN report is newer than its WON and LOST reports; otherwise the status of the {@link #decidingReport}. */
    static Status currentStatus(List<DisputeReportsRecord> reports) {
        DisputeReportsRecord open = find(reports, Status.OPEN);
        boolean isNewest = open != null
                && reports.stream().allMatch(other -> hasStatus(other, Status.OPEN) || isNewer(open, other));
        return isNewest ? Status.OPEN : decidingReport(reports).getStatus();
    }

    // Returns the report that determines who has the money: "lost" or "won", or "open" if neither exists. A bank can
    // reverse a loss (Stripe calls this a late win), but a win overrides a loss only if the win is known to be newer.
    static DisputeReportsRecord decidingReport(List<DisputeReportsRecord> reports) {
        DisputeReportsRecord won = find(reports, Status.WON);
        DisputeReportsRecord lost = find(reports, Status.LOST);
        if (lost == null) {
            return won == null ? reports.getFirst() : won;
        }
        return won != null && isNewer(won, lost) ? won : lost;
    }

    /**
     * Whether the reports leave the dispute's result unclear, so that we must check with the provider. This happens when less was won than
     * was disputed, or when the win or loss has the same timestamp as the "open" report. Stripe's timestamps have a precision of one
     * second, so either event could be the later one.
     */
    static boolean isResultAmbiguous(List<DisputeReportsRecord> reports) {
        DisputeReportsRecord result = decidingReport(reports);
        Long won = hasStatus(result, Status.WON) ? result.getAmountMinor() : null;
        return !hasStatus(result, Status.OPEN)
                && reports.stream()
                        .anyMatch(other -> (hasStatus(other, Status.OPEN)
                                        && reportedOrReceivedAt(other).equals(reportedOrReceivedAt(result)))
                                || (won != null
                                        && other.getAmountMinor() != null
                                        && Objects.equals(other.getCurrency(), result.getCurrency())
                                        && won < other.getAmountMinor()));
    }

    private static boolean isNewer(DisputeReportsRecord report, DisputeReportsRecord than) {
        return report.getReportedAt() != null && report.getReportedAt().isAfter(reportedOrReceivedAt(than));
    }

    static Instant reportedOrReceivedAt(DisputeReportsRecord report) {
        return Objects.requireNonNullElse(report.getReportedAt(), report.getReceivedAt());
    }

    static @Nullable DisputeReportsRecord find(List<DisputeReportsRecord> reports, Status status) {
        return reports.stream()
                .filter(report -> hasStatus(report, status))
                .findAny()
                .orElse(null);
    }

    static boolean hasStatus(DisputeReportsRecord report, Status status) {
        return report.getStatus() == status;
    }

    /**
     * Returns the current time, or just after the newest report if that is later. Events are dated by the provider's clock, which may run
     * ahead of ours.
     */
    private static Instant timeAfterAllReports(List<DisputeReportsRecord> reports, Instant now) {
        return reports.stream()
                .map(report -> reportedOrReceivedAt(report).plus(1, ChronoUnit.MICROS))
                .reduce(now, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }
}
