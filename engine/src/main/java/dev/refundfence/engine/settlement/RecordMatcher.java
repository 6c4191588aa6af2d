package dev.refundfence.engine.settlement;

import static dev.refundfence.engine.schema.Tables.OUTFLOWS;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.settlement.Statement.InBooks;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.SelectField;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Finds what matches one account's settlement lines in our records: our own refunds, and outflows (any money given back, including refunds
 * made elsewhere and chargebacks). The queries force their index, because several indexes begin with provider and account, and the server
 * only estimates which is best for a long IN list.
 */
record RecordMatcher(Tx tx, String provider, String account) {

    /**
     * A refund in our records.
     *
     * @param inBooks the refund for display. Its state is as in {@code refund_jobs}, or {@code reported} for an unconfirmed refund made
     *     elsewhere. Its amount is the paid one, or else the requested one
     * @param providerRefundId null while it is unknown
     * @param bookedAt when we recorded it as paid; null if we have not
     */
    record Refund(
            InBooks inBooks,
            @Nullable String providerRefundId,
            @Nullable Instant bookedAt) {

        /** Whether the provider paid it and the money came back, even if operators have paid the customer another way since. */
        boolean hasReturned() {
            return inBooks.state().equals(RefundState.RETURNED.word())
                    || (inBooks.state().equals(RefundState.PAID_ANOTHER_WAY.word()) && bookedAt != null);
        }
    }

    /** Selects a row of {@code refund_jobs} for display, with its paid amount or, where that is null, the requested amount. */
    private static SelectField<InBooks> refundSummaryField() {
        return DSL.row(
                        REFUND_JOBS.CALLER,
                        REFUND_JOBS.OPERATION_KEY,
                        REFUND_JOBS.PAYMENT_ID,
                        REFUND_JOBS.STATE,
                        DSL.coalesce(REFUND_JOBS.MOVED_MINOR, REFUND_JOBS.AMOUNT_MINOR),
                        DSL.coalesce(REFUND_JOBS.MOVED_CURRENCY, REFUND_JOBS.CURRENCY))
                .mapping((caller, key, paymentId, state, minor, currency) ->
                        new InBooks(caller, key, paymentId, state.word(), new Money(minor, currency)));
    }

    /** Our refunds, keyed by the line's refund id. They are matched by that id, else by our idempotency key, else through an outflow. */
    Map<String, Refund> findRefunds(List<SettlementLine> lines) {
        Map<String, Refund> found = findRefundsBy(
                REFUND_JOBS.PROVIDER_REFUND_ID,
                REFUND_JOBS.forceIndex("uk_refund_jobs_provider_refund_id"),
                lines.stream().map(SettlementLine::providerRefundId).collect(Collectors.toSet()));
        List<SettlementLine> left = lines.stream()
                .filter(line -> !found.containsKey(line.providerRefundId()))
                .toList();
        if (left.isEmpty()) {
            return found;
        }
        Map<String, Refund> byKey = findRefundsBy(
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
        findRefundsByOutflow(left).forEach(found::putIfAbsent);
        return found;
    }

    private Map<String, Refund> findRefundsByOutflow(List<SettlementLine> lines) {
        Map<String, Money> amounts = new HashMap<>();
        lines.forEach(line -> amounts.put(line.providerRefundId(), line.amount()));
        Table<?> outflows = OUTFLOWS.forceIndex("uk_outflows_once");
        Condition refunds = Outflows.ofAccount(provider, account, OutflowKind.REFUND);
        // An outflow may have the provider's id before refund_jobs, which gets it once the refund is paid or pending.
        Map<String, Refund> found = findRefundsBy(
                OUTFLOWS.REFERENCE,
                outflows.straightJoin(REFUND_JOBS).on(REFUND_JOBS.ID.eq(OUTFLOWS.JOB_ID), refunds),
                amounts.keySet());
        // Add refunds made elsewhere. Skip an outflow that never lowered the balance and that the provider never
        // confirmed: only a file's line about a failed refund has created it.
        findOutflows(OutflowKind.REFUND, amounts.keySet()).values().stream()
                .filter(row -> row.getCaller() != null && (row.getCountedAt() != null || row.getProven() != null))
                .forEach(row -> found.putIfAbsent(
                        row.getReference(),
                        toExternalRefund(row, Objects.requireNonNull(amounts.get(row.getReference())))));
        return found;
    }

    /** The outflows with these provider's refund or dispute ids, keyed by that id. Their payments need not be registered. */
    Map<String, OutflowsRecord> findOutflows(OutflowKind kind, Collection<String> references) {
        if (references.isEmpty()) {
            return Map.of();
        }
        return tx.selectFrom(OUTFLOWS.forceIndex("uk_outflows_once"))
                .where(Outflows.ofAccount(provider, account, kind), OUTFLOWS.REFERENCE.in(references))
                .fetchInto(OUTFLOWS)
                .intoMap(OUTFLOWS.REFERENCE);
    }

    /** Presents a registered payment's outflow as a refund that we did not send. {@code inFile} is used if the outflow has no amount. */
    static Refund toExternalRefund(OutflowsRecord row, Money inFile) {
        Outflow outflow = Outflows.toOutflow(row);
        boolean hasComeBack = outflow.kind() == OutflowKind.REFUND
                && row.getCountedAt() != null
                && outflow.status().proven() == ReportedRefund.Status.FAILED;
        String state = switch (row.getState()) {
            case CONFIRMED -> RefundState.SUCCEEDED.word();
            case REPORTED -> row.getState().word();
            case REVERSED -> (hasComeBack ? RefundState.RETURNED : RefundState.FAILED).word();
        };
        Money amount = Objects.requireNonNullElse(outflow.amount(), inFile);
        return new Refund(
                new InBooks(row.getCaller(), null, row.getPaymentId(), state, amount),
                row.getReference(),
                outflow.isConfirmed() ? row.getCountedAt() : null);
    }

    boolean hasRegisteredPayment(List<SettlementLine> lines) {
        return tx.fetchExists(
                PAYMENTS.forceIndex("uk_payments_one_owner"),
                PAYMENTS.PROVIDER.eq(provider),
                PAYMENTS.PROVIDER_ACCOUNT.eq(account),
                PAYMENTS.PROVIDER_PAYMENT_ID.in(lines.stream()
                        .flatMap(line -> line.providerPaymentIds().stream())
                        .toList()));
    }

    private Map<String, Refund> findRefundsBy(Field<String> column, Table<?> jobs, Collection<String> values) {
        return tx.select(
                        column.as("found_by"),
                        refundSummaryField(),
                        REFUND_JOBS.PROVIDER_REFUND_ID,
                        DSL.when(REFUND_JOBS.MOVED_MINOR.isNotNull(), REFUND_JOBS.CLOSED_AT))
                .from(jobs)
                .where(REFUND_JOBS.PROVIDER.eq(provider))
                .and(REFUND_JOBS.PROVIDER_ACCOUNT.eq(account))
                .and(column.in(values))
                .fetchMap(row -> row.value1(), row -> new Refund(row.value2(), row.value3(), row.value4()));
    }
}
