package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.DISPUTE_REPORTS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.DisputeReports;
import dev.refundfence.engine.books.PaymentTables;
import dev.refundfence.engine.books.Payments.StoredPayment;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.PaymentsRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jooq.Field;
import org.jooq.Records;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Reads payments for display to operators. Nothing that moves money relies on these queries. Thread-safe. */
public record PaymentQueries(Transactions transactions) {
    public static final int MAX_ROWS = 50;

    /** A payment, its disputes (the newest first) and operators' decisions about it (the oldest first). */
    public record Details(
            StoredPayment stored,
            Instant registeredAt,
            List<RefundDetails.ResolutionRow> resolutions,
            List<DisputeReport> disputes) {}

    /** {@code status}: open, won, lost, or closed by operators. {@code amount} is null if the provider did not name it. */
    public record DisputeReport(
            String disputeId, String status, @Nullable Money amount, Instant receivedAt) {}

    /** See {@link PaymentTables#storedId}. */
    public String storedId(String caller, String paymentId) {
        return transactions.read(tx -> PaymentTables.storedId(tx, caller, paymentId));
    }

    /** Null if this caller has no such payment. */
    public @Nullable Details details(Scope scope, String caller, String paymentId) {
        return transactions.read(tx -> {
            PaymentsRecord payment =
                    tx.fetchOne(PAYMENTS, PaymentTables.isPayment(caller, paymentId), scope.includes(PAYMENTS.CALLER));
            return payment == null
                    ? null
                    : new Details(
                            StoredPayment.of(payment),
                            payment.getCreatedAt(),
                            RefundQueries.resolutions(
                                    tx,
                                    REVIEW_RESOLUTIONS
                                            .CALLER
                                            .eq(caller)
                                            .and(REVIEW_RESOLUTIONS.PAYMENT_ID.eq(paymentId))
                                            .and(REVIEW_RESOLUTIONS.JOB_ID.isNull())),
                            disputes(tx, payment));
        });
    }

    /** A payment that operators should look at. {@code at}: the time of the dispute report for which it is flagged. */
    public record FlaggedPayment(String caller, String paymentId, Instant at) {}

    /**
     * The provider's payments with an open dispute and no report for {@code silence}, each with the time of its last report. At most
     * {@link #MAX_ROWS}, the longest silent first. Reads only the payments with an open dispute.
     */
    public List<FlaggedPayment> openDisputesWithoutRecentReport(String provider, Duration silence) {
        Field<Instant> lastReport = DSL.max(DISPUTE_REPORTS.RECEIVED_AT);
        return transactions.read(tx -> tx.select(PAYMENTS.CALLER, PAYMENTS.PAYMENT_ID, lastReport)
                .from(PAYMENTS.forceIndex("ix_payments_disputed"))
                .straightJoin(DISPUTE_REPORTS)
                .on(
                        DISPUTE_REPORTS.PROVIDER.eq(PAYMENTS.PROVIDER),
                        DISPUTE_REPORTS.PROVIDER_ACCOUNT.eq(PAYMENTS.PROVIDER_ACCOUNT),
                        DISPUTE_REPORTS.PROVIDER_PAYMENT_ID.eq(PAYMENTS.PROVIDER_PAYMENT_ID))
                .where(PAYMENTS.PROVIDER.eq(provider), PAYMENTS.DISPUTE_OPEN.eq(true))
                .groupBy(PAYMENTS.CALLER, PAYMENTS.PAYMENT_ID)
                .having(lastReport.lt(DatabaseClock.nowPlus(silence.negated())))
                .orderBy(lastReport)
                .limit(MAX_ROWS)
                .fetch(Records.mapping(FlaggedPayment::new)));
    }

    private static List<DisputeReport> disputes(Tx tx, PaymentsRecord payment) {
        return tx.selectFrom(DISPUTE_REPORTS)
                .where(PaymentTables.isPayment(DISPUTE_REPORTS, PaymentTables.providerRef(payment)))
                .orderBy(DSL.coalesce(DISPUTE_REPORTS.REPORTED_AT, DISPUTE_REPORTS.RECEIVED_AT)
                        .desc())
                .limit(MAX_ROWS)
                .fetch(row -> new DisputeReport(
                        row.getDisputeId(),
                        row.getClosed() ? "closed" : row.getStatus().word(),
                        DisputeReports.amount(row),
                        row.getReceivedAt()));
    }
}
