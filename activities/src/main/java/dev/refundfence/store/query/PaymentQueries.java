package dev.refundfence.store.query;

import static dev.refundfence.schema.Tables.DISPUTE_REPORTS;
import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.Money;
import dev.refundfence.rules.PaymentBooks;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.payment.Balances;
import dev.refundfence.store.payment.Payments.StoredPayment;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Reads payments for operators. No decision is based on these reads. Thread-safe. */
public final class PaymentQueries {

    /** The most rows in each list of the details. */
    public static final int MOST_ROWS = 50;

    private final Transactions transactions;

    public PaymentQueries(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * A payment, its disputes (the newest first) and the resolutions about it (the oldest first).
     *
     * @param outsideMinor what each kind of outflow that no refund accounts for takes from the balance, in minor units; a kind without
     *     any is missing
     */
    public record Details(
            StoredPayment stored,
            Instant registeredAt,
            Map<String, Long> outsideMinor,
            List<RefundDetails.Resolved> resolutions,
            List<DisputeReport> disputes) {}

    /** {@code status}: open, won or lost. {@code amount} is null if the provider did not name it. */
    public record DisputeReport(
            String disputeId, String status, @Nullable Money amount, Instant receivedAt) {}

    /** Null if this caller has no such payment. */
    public @Nullable Details details(String scope, String paymentId) {
        return transactions.read(sql -> {
            PaymentsRecord payment = sql.fetchOne(PAYMENTS, Balances.is(scope, paymentId));
            return payment == null
                    ? null
                    : new Details(
                            StoredPayment.of(payment),
                            payment.getCreatedAt(),
                            outside(Balances.books(sql, payment)),
                            RefundQueries.resolutions(
                                    sql,
                                    REVIEW_RESOLUTIONS
                                            .SCOPE
                                            .eq(scope)
                                            .and(REVIEW_RESOLUTIONS.PAYMENT_ID.eq(paymentId))
                                            .and(REVIEW_RESOLUTIONS.JOB_ID.isNull())),
                            disputes(sql, payment));
        });
    }

    private static Map<String, Long> outside(PaymentBooks books) {
        return books.outflows().stream()
                .filter(outflow -> outflow.counts() && !books.isAccountedFor(outflow))
                .collect(Collectors.toMap(outflow -> outflow.kind().word(), books::counted, Long::sum));
    }

    private static List<DisputeReport> disputes(DSLContext sql, PaymentsRecord payment) {
        return sql.selectFrom(DISPUTE_REPORTS)
                .where(DISPUTE_REPORTS.PROVIDER.eq(payment.getProvider()))
                .and(DISPUTE_REPORTS.PROVIDER_ACCOUNT.eq(payment.getProviderAccount()))
                .and(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID.eq(payment.getProviderPaymentId()))
                .orderBy(DSL.coalesce(DISPUTE_REPORTS.REPORTED_AT, DISPUTE_REPORTS.RECEIVED_AT)
                        .desc())
                .limit(MOST_ROWS)
                .fetch(row -> new DisputeReport(
                        row.getDisputeId(),
                        row.getStatus(),
                        row.getAmountMinor() == null ? null : new Money(row.getAmountMinor(), row.getCurrency()),
                        row.getReceivedAt()));
    }
}
