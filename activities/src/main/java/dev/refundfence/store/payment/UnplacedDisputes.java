package dev.refundfence.store.payment;

import static dev.refundfence.schema.Tables.DISPUTE_REPORTS;

import dev.refundfence.core.Money;
import dev.refundfence.provider.Dispute;
import dev.refundfence.schema.tables.records.DisputeReportsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.Transactions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jooq.DSLContext;

/**
 * Reports of a dispute that name no payment, as Adyen's later events of one. They are kept under an empty payment id, and belong to the
 * payment that the dispute's other reports name, whichever comes first.
 */
public final class UnplacedDisputes {

    static final String NO_PAYMENT = "";

    private UnplacedDisputes() {}

    /** Keeps the newest report of each status. Idempotent. */
    public static void keep(Transactions transactions, String provider, String account, Dispute dispute) {
        DisputeReportsRecord report = DisputeReports.renewable(dispute, dispute.reportedAt());
        transactions.write(sql -> {
            return sql.insertInto(DISPUTE_REPORTS)
                            .set(report)
                            .set(DISPUTE_REPORTS.PROVIDER, provider)
                            .set(DISPUTE_REPORTS.PROVIDER_ACCOUNT, account)
                            .set(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID, NO_PAYMENT)
                            .set(DISPUTE_REPORTS.DISPUTE_ID, dispute.id())
                            .set(DISPUTE_REPORTS.STATUS, dispute.status().word())
                            .set(DISPUTE_REPORTS.RECEIVED_AT, DatabaseClock.NOW)
                            .onDuplicateKeyIgnore()
                            .execute()
                    + sql.update(DISPUTE_REPORTS)
                            .set(report)
                            .where(DisputeReports.sameStatus(new Payment.At(provider, account, NO_PAYMENT), dispute))
                            .and(DISPUTE_REPORTS.REPORTED_AT.lt(dispute.reportedAt()))
                            .execute();
        });
    }

    /** The kept reports of that dispute, each with its payment, a loss first; empty while no report names one. Reads without a lock. */
    public static List<Dispute> placed(DSLContext sql, String provider, String account, String disputeId) {
        Map<Boolean, List<DisputeReportsRecord>> byPlace = sql
                .fetch(
                        DISPUTE_REPORTS,
                        DISPUTE_REPORTS.PROVIDER.eq(provider),
                        DISPUTE_REPORTS.PROVIDER_ACCOUNT.eq(account),
                        DISPUTE_REPORTS.DISPUTE_ID.eq(disputeId))
                .stream()
                .collect(Collectors.partitioningBy(
                        report -> report.getProviderPaymentId().equals(NO_PAYMENT)));
        List<String> ids = byPlace.getOrDefault(false, List.of()).stream()
                .map(DisputeReportsRecord::getProviderPaymentId)
                .distinct()
                .toList();
        return byPlace.getOrDefault(true, List.of()).stream()
                .filter(report -> !ids.isEmpty())
                .map(report -> new Dispute(
                        disputeId,
                        ids,
                        DisputeReports.status(report),
                        report.getAmountMinor() == null
                                ? null
                                : new Money(report.getAmountMinor(), report.getCurrency()),
                        report.getReportedAt()))
                // Between an older win and a newer loss, the payment must not look free.
                .sorted(Comparator.comparing(dispute -> dispute.status() != Dispute.Status.LOST))
                .toList();
    }
}
