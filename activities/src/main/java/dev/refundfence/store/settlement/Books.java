package dev.refundfence.store.settlement;

import static dev.refundfence.schema.Tables.OUTSIDE_MONEY;
import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.PAYMENT_REFUNDS;
import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.refund.Money;
import dev.refundfence.refund.SettlementLine;
import dev.refundfence.schema.tables.records.OutsideMoneyRecord;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.payment.OutsideMoney;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Finds what the books of one account say about a batch of lines, in the caller's transaction. The statements name their
 * index, because several begin with provider and account, and the server only estimates for a long list of values.
 */
record Books(DSLContext sql, String provider, String account) {

    /**
     * A refund in the books.
     *
     * @param operationKey null for a refund that was made outside
     * @param providerRefundId null while it is unknown
     * @param state as in {@code refund_jobs}; for one made outside also {@code reported} or {@code unconfirmed}
     * @param amount what was booked, else what was ordered
     * @param bookedAt null unless it was booked
     */
    record Refund(
            String scope,
            @Nullable String operationKey,
            String paymentId,
            @Nullable String providerRefundId,
            String state,
            Money amount,
            @Nullable Instant bookedAt) {}

    /** The lines' refunds by the provider's id in the line. Found by that id, else by our key, else by a proof of failure, else among those made outside. */
    Map<String, Refund> of(List<SettlementLine> lines) {
        Map<String, Refund> found = jobs(
                REFUND_JOBS.PROVIDER_REFUND_ID,
                REFUND_JOBS.forceIndex("uk_refund_jobs_provider_refund_id"),
                lines.stream().map(SettlementLine::providerRefundId).collect(Collectors.toSet()));
        List<SettlementLine> left = lines.stream()
                .filter(line -> !found.containsKey(line.providerRefundId()))
                .toList();
        if (left.isEmpty()) {
            return found;
        }
        Map<String, Refund> byKey = jobs(
                REFUND_JOBS.PROVIDER_KEY,
                REFUND_JOBS.forceIndex("uk_refund_jobs_provider_key"),
                left.stream()
                        .map(SettlementLine::providerKey)
                        .filter(Objects::nonNull)
                        .collect(Collectors.toSet()));
        for (SettlementLine line : left) {
            Refund refund = byKey.get(line.providerKey());
            if (refund != null) {
                found.putIfAbsent(line.providerRefundId(), refund);
            }
        }
        jobs(
                        PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID,
                        ObservationLog.failures(provider, account),
                        left.stream().map(SettlementLine::providerRefundId).collect(Collectors.toSet()))
                .forEach(found::putIfAbsent);
        outside(left).forEach(found::putIfAbsent);
        return found;
    }

    private Map<String, Refund> outside(List<SettlementLine> lines) {
        Map<String, Money> amounts = new HashMap<>();
        lines.forEach(line -> amounts.put(line.providerRefundId(), line.amount()));
        Map<String, Refund> found = new HashMap<>();
        List<String> ours = new ArrayList<>();
        sql.select(OUTSIDE_MONEY.fields())
                .from(OUTSIDE_MONEY.forceIndex("ix_outside_money_reference"))
                .straightJoin(PAYMENTS)
                .on(PAYMENTS.SCOPE.eq(OUTSIDE_MONEY.SCOPE), PAYMENTS.PAYMENT_ID.eq(OUTSIDE_MONEY.PAYMENT_ID))
                .where(OUTSIDE_MONEY.REFERENCE.in(amounts.keySet()))
                .and(OUTSIDE_MONEY.KIND.eq(OutsideMoney.Kind.REFUND.word()))
                .and(PAYMENTS.PROVIDER.eq(provider))
                .and(PAYMENTS.PROVIDER_ACCOUNT.eq(account))
                // An entry that was corrected to another payment is reversed, and must not hide the right one.
                .orderBy(DSL.field(OUTSIDE_MONEY.STATE.eq(OutsideMoney.State.REVERSED.word())))
                .fetchInto(OUTSIDE_MONEY)
                .forEach(row -> {
                    if (row.getState().equals(OutsideMoney.State.OURS.word())) {
                        ours.add(row.getReference());
                    } else {
                        found.putIfAbsent(
                                row.getReference(),
                                refund(row, Objects.requireNonNull(amounts.get(row.getReference()))));
                    }
                });
        // A look-up has shown our key, but our refund has the provider's id only once it is booked.
        found.putAll(jobs(
                PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID,
                PROVIDER_OBSERVATIONS
                        .forceIndex("ix_provider_observations_refund_id")
                        .straightJoin(REFUND_JOBS)
                        .on(REFUND_JOBS.ID.eq(PROVIDER_OBSERVATIONS.JOB_ID))
                        .and(PROVIDER_OBSERVATIONS.PROVIDER.eq(provider))
                        .and(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.eq(account)),
                ours));
        return found;
    }

    private static Refund refund(OutsideMoneyRecord row, Money inFile) {
        boolean isBooked = row.getState().equals(OutsideMoney.State.BOOKED.word());
        boolean isReversed = row.getState().equals(OutsideMoney.State.REVERSED.word());
        return new Refund(
                row.getScope(),
                null,
                row.getPaymentId(),
                row.getReference(),
                isBooked ? "succeeded" : isReversed ? "failed" : row.getState(),
                row.getAmountMinor() == null ? inFile : new Money(row.getAmountMinor(), row.getCurrency()),
                isBooked ? row.getCountedAt() : null);
    }

    /** Whether one of the lines' payments is registered. */
    boolean hasAPayment(List<SettlementLine> lines) {
        return sql.fetchExists(
                PAYMENTS.forceIndex("uk_payments_one_owner"),
                PAYMENTS.PROVIDER.eq(provider),
                PAYMENTS.PROVIDER_ACCOUNT.eq(account),
                PAYMENTS.PROVIDER_PAYMENT_ID.in(lines.stream()
                        .flatMap(line -> line.providerPaymentIds().stream())
                        .toList()));
    }

    private Map<String, Refund> jobs(Field<String> column, Table<?> jobs, Collection<String> values) {
        Map<String, Refund> found = new HashMap<>();
        if (values.isEmpty()) {
            return found;
        }
        sql.select(
                        column.as("found_by"),
                        REFUND_JOBS.SCOPE,
                        REFUND_JOBS.OPERATION_KEY,
                        REFUND_JOBS.PAYMENT_ID,
                        REFUND_JOBS.PROVIDER_REFUND_ID,
                        REFUND_JOBS.STATE,
                        DSL.coalesce(PAYMENT_REFUNDS.AMOUNT_MINOR, REFUND_JOBS.AMOUNT_MINOR),
                        DSL.coalesce(PAYMENT_REFUNDS.CURRENCY, REFUND_JOBS.CURRENCY),
                        PAYMENT_REFUNDS.COMPLETED_AT)
                .from(jobs)
                .leftJoin(PAYMENT_REFUNDS)
                .on(PAYMENT_REFUNDS.JOB_ID.eq(REFUND_JOBS.ID))
                .where(REFUND_JOBS.PROVIDER.eq(provider))
                .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(account))
                .and(column.in(values))
                .forEach(row -> found.put(
                        row.value1(),
                        new Refund(
                                row.value2(),
                                row.value3(),
                                row.value4(),
                                row.value5(),
                                row.value6(),
                                new Money(row.value7(), row.value8()),
                                row.value9())));
        return found;
    }
}
