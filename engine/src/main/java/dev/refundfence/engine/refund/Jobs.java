package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.RefundJobs;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.UpdateSetFirstStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Reads refunds without a lock, and starts this package's updates. */
public final class Jobs {

    private Jobs() {}

    /** The sum of the refunds that were made from the inbox item with this key, whatever has become of them. */
    public static Field<Long> madeFromMinor(Field<String> caller, Field<String> paymentId, Field<String> operationKey) {
        RefundJobs part = REFUND_JOBS.as("part");
        return DSL.field(DSL.select(DSL.coalesce(DSL.sum(part.AMOUNT_MINOR), BigDecimal.ZERO))
                        .from(part.forceIndex("ix_refund_jobs_payment"))
                        .where(
                                part.CALLER.eq(caller),
                                part.PAYMENT_ID.eq(paymentId),
                                part.MADE_FROM_KEY.eq(operationKey)))
                .coerce(Long.class);
    }

    public static Condition hasKey(RefundKey key) {
        return REFUND_JOBS
                .CALLER
                .eq(key.caller().value())
                .and(REFUND_JOBS.OPERATION_KEY.eq(key.operationKey().value()));
    }

    /** Matches the refunds with any of these keys. An empty collection matches nothing. */
    public static Condition hasAnyKey(Collection<RefundKey> keys) {
        Map<String, List<String>> byCaller = keys.stream()
                .collect(Collectors.groupingBy(
                        key -> key.caller().value(),
                        Collectors.mapping(key -> key.operationKey().value(), Collectors.toList())));
        return byCaller.entrySet().stream()
                .map(own -> REFUND_JOBS.CALLER.eq(own.getKey()).and(REFUND_JOBS.OPERATION_KEY.in(own.getValue())))
                .reduce(Condition::or)
                .orElse(DSL.falseCondition());
    }

    /** Converts a selected row of {@code refund_jobs}. Read only the columns that were selected. */
    public static Refund toRefund(Record selected) {
        return new Refund(selected instanceof RefundJobsRecord row ? row : selected.into(REFUND_JOBS));
    }

    /** The ID must have been read from this database, so that the refund exists. */
    public static Refund get(Tx tx, long id) {
        return toRefund(tx.fetchSingle(REFUND_JOBS, REFUND_JOBS.ID.eq(id)));
    }

    public static @Nullable Refund find(Tx tx, RefundKey key) {
        return tx.selectFrom(REFUND_JOBS).where(hasKey(key)).fetchOne(Jobs::toRefund);
    }

    public static Map<String, Refund> findAll(Tx tx, String caller, List<String> keys) {
        return tx.selectFrom(REFUND_JOBS.forceIndex("uk_refund_jobs_caller_operation_key"))
                .where(REFUND_JOBS.CALLER.eq(caller), REFUND_JOBS.OPERATION_KEY.in(keys))
                .fetchMap(REFUND_JOBS.OPERATION_KEY, Jobs::toRefund);
    }

    /** Starts an UPDATE of refunds. {@link Tx#update} lets no other package do that. */
    static UpdateSetFirstStep<RefundJobsRecord> update(Tx tx) {
        return tx.dsl().update(REFUND_JOBS);
    }
}
