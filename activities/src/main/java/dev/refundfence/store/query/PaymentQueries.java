package dev.refundfence.store.query;

import static dev.refundfence.schema.Tables.DISPUTE_REPORTS;
import static dev.refundfence.schema.Tables.OUTSIDE_MONEY;
import static dev.refundfence.schema.Tables.PAYMENTS;

import dev.refundfence.refund.Money;
import dev.refundfence.schema.tables.records.PaymentsRecord;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.payment.Balances;
import dev.refundfence.store.payment.OutsideMoney;
import dev.refundfence.store.payment.Payments.StoredPayment;
import java.time.Instant;
import java.util.List;
import java.util.Map;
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
     * A payment and all that lowers its balance, except our own refunds. The lists have the newest first.
     *
     * @param outsideMinor what each kind takes from the balance, in minor units; a kind without any may be missing
     */
    public record Details(
            StoredPayment stored,
            Instant registeredAt,
            Map<String, Long> outsideMinor,
            List<OutsideMoney.StoredEntry> outside,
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
                            sql.select(OUTSIDE_MONEY.KIND, DSL.sum(OUTSIDE_MONEY.COUNTED_MINOR))
                                    .from(OUTSIDE_MONEY)
                                    .where(
                                            OUTSIDE_MONEY.SCOPE.eq(scope),
                                            OUTSIDE_MONEY.PAYMENT_ID.eq(paymentId),
                                            OutsideMoney.COUNTS)
                                    .groupBy(OUTSIDE_MONEY.KIND)
                                    .fetchMap(
                                            OUTSIDE_MONEY.KIND,
                                            row -> row.value2().longValueExact()),
                            OutsideMoney.list(sql, scope, paymentId, MOST_ROWS),
                            disputes(sql, payment));
        });
    }

    private static List<DisputeReport> disputes(DSLContext sql, PaymentsRecord payment) {
        return sql.selectFrom(DISPUTE_REPORTS)
                .where(DISPUTE_REPORTS.PROVIDER.eq(payment.getProvider()))
                .and(DISPUTE_REPORTS.PROVIDER_ACCOUNT.eq(payment.getProviderAccount()))
                .and(DISPUTE_REPORTS.PROVIDER_PAYMENT_ID.eq(payment.getProviderPaymentId()))
                .orderBy(DISPUTE_REPORTS.RECEIVED_AT.desc())
                .limit(MOST_ROWS)
                .fetch(row -> new DisputeReport(
                        row.getDisputeId(),
                        row.getStatus(),
                        row.getAmountMinor() == null ? null : new Money(row.getAmountMinor(), row.getCurrency()),
                        row.getReceivedAt()));
    }
}
