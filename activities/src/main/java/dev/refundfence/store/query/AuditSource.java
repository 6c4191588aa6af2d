package dev.refundfence.store.query;

import static dev.refundfence.schema.Tables.DISMISSED_ORPHANS;
import static dev.refundfence.schema.Tables.HANDLED_RETURNS;
import static dev.refundfence.schema.Tables.OPERATOR_ACTIONS;
import static dev.refundfence.schema.Tables.PROVIDER_CONTROL_CHANGES;
import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_APPROVALS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.schema.Tables.SETTLEMENT_EXPLANATIONS;
import static dev.refundfence.schema.Tables.SETTLEMENT_FILES;

import dev.refundfence.refund.Money;
import dev.refundfence.schema.tables.ProviderControlChanges;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.job.Transitions;
import java.time.Instant;
import java.util.List;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * A table in which the {@link AuditLog} finds operators' actions.
 *
 * @param id unique in the table, and below 2^56
 * @param refund joins the refund of an action; null if these actions never concern one
 */
record AuditSource(
        Table<?> table,
        Field<Long> id,
        Field<Instant> at,
        Field<String> who,
        Field<String> action,
        @Nullable Condition refund,
        Field<String> detail,
        Field<String> reason) {

    private static final int MOST_SOURCES = 100;
    private static final Field<String> NONE = DSL.inline(null, String.class);

    /** Add new ones at the end: an entry's id contains the position. */
    static final List<AuditSource> ALL = List.of(
            resolutions(
                    REVIEW_RESOLUTIONS.PROPOSED_AT,
                    REVIEW_RESOLUTIONS.PROPOSED_BY,
                    DSL.when(
                                    REVIEW_RESOLUTIONS
                                            .APPLIED_AT
                                            .isNotNull()
                                            .and(REVIEW_RESOLUTIONS.APPROVED_BY.isNull()),
                                    DSL.inline("resolve"))
                            .otherwise(DSL.inline("propose_resolution"))),
            resolutions(
                    REVIEW_RESOLUTIONS.APPROVED_AT, REVIEW_RESOLUTIONS.APPROVED_BY, DSL.inline("approve_resolution")),
            new AuditSource(
                    PROVIDER_CONTROL_CHANGES,
                    PROVIDER_CONTROL_CHANGES.ID,
                    PROVIDER_CONTROL_CHANGES.AT,
                    PROVIDER_CONTROL_CHANGES.CHANGED_BY,
                    controlChange(),
                    null,
                    joined(
                            PROVIDER_CONTROL_CHANGES.PROVIDER,
                            DSL.field(
                                    "CONCAT({0} + 0E0, ' calls a second')", PROVIDER_CONTROL_CHANGES.CALLS_PER_SECOND)),
                    PROVIDER_CONTROL_CHANGES.REASON),
            new AuditSource(
                    DISMISSED_ORPHANS
                            .leftJoin(PROVIDER_OBSERVATIONS)
                            .on(PROVIDER_OBSERVATIONS.ID.eq(DISMISSED_ORPHANS.OBSERVATION_ID)),
                    DISMISSED_ORPHANS.OBSERVATION_ID,
                    DISMISSED_ORPHANS.AT,
                    DISMISSED_ORPHANS.DISMISSED_BY,
                    DSL.inline("dismiss_orphan"),
                    null,
                    joined(PROVIDER_OBSERVATIONS.PROVIDER, PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID),
                    DISMISSED_ORPHANS.REASON),
            new AuditSource(
                    OPERATOR_ACTIONS,
                    OPERATOR_ACTIONS.ID,
                    OPERATOR_ACTIONS.AT,
                    OPERATOR_ACTIONS.OPERATOR,
                    OPERATOR_ACTIONS.ACTION,
                    REFUND_JOBS
                            .SCOPE
                            .eq(OPERATOR_ACTIONS.SCOPE)
                            .and(REFUND_JOBS.OPERATION_KEY.eq(OPERATOR_ACTIONS.OPERATION_KEY)),
                    OPERATOR_ACTIONS.DETAIL,
                    OPERATOR_ACTIONS.REASON),
            new AuditSource(
                    HANDLED_RETURNS,
                    HANDLED_RETURNS.JOB_ID,
                    HANDLED_RETURNS.AT,
                    HANDLED_RETURNS.HANDLED_BY,
                    DSL.inline("handle_return"),
                    REFUND_JOBS.ID.eq(HANDLED_RETURNS.JOB_ID),
                    NONE,
                    HANDLED_RETURNS.REASON),
            new AuditSource(
                    REFUND_APPROVALS,
                    REFUND_APPROVALS.ID,
                    REFUND_APPROVALS.AT,
                    REFUND_APPROVALS.OPERATOR,
                    DSL.when(REFUND_APPROVALS.DECISION.eq("approved"), DSL.inline("approve_refund"))
                            .otherwise(DSL.inline("reject_refund")),
                    REFUND_JOBS.ID.eq(REFUND_APPROVALS.JOB_ID),
                    NONE,
                    REFUND_APPROVALS.REASON),
            new AuditSource(
                    SETTLEMENT_FILES,
                    SETTLEMENT_FILES.ID,
                    SETTLEMENT_FILES.BROUGHT_AT,
                    SETTLEMENT_FILES.BROUGHT_BY,
                    DSL.inline("import_settlement"),
                    null,
                    joined(SETTLEMENT_FILES.PROVIDER, SETTLEMENT_FILES.NAME),
                    DSL.concat(DSL.inline("taken although "), SETTLEMENT_FILES.OVERRULED)),
            new AuditSource(
                    SETTLEMENT_EXPLANATIONS,
                    SETTLEMENT_EXPLANATIONS.ID,
                    SETTLEMENT_EXPLANATIONS.AT,
                    SETTLEMENT_EXPLANATIONS.EXPLAINED_BY,
                    DSL.inline("explain_difference"),
                    null,
                    joined(
                            SETTLEMENT_EXPLANATIONS.PROVIDER,
                            SETTLEMENT_EXPLANATIONS.PROVIDER_REFUND_ID,
                            SETTLEMENT_EXPLANATIONS.DIFFERENCE),
                    SETTLEMENT_EXPLANATIONS.REASON));

    private static AuditSource resolutions(Field<Instant> at, Field<String> who, Field<String> action) {
        return new AuditSource(
                REVIEW_RESOLUTIONS,
                REVIEW_RESOLUTIONS.ID,
                at,
                who,
                action,
                REFUND_JOBS.ID.eq(REVIEW_RESOLUTIONS.JOB_ID),
                REVIEW_RESOLUTIONS.RESOLUTION,
                REVIEW_RESOLUTIONS.REASON);
    }

    /** With commas, and without those that are null. */
    private static Field<String> joined(Field<?>... parts) {
        return DSL.field("CONCAT_WS(', ', {0})", String.class, DSL.list(parts));
    }

    /** A row has the controls after the change, so the provider's row before it shows what was changed. */
    private static Field<String> controlChange() {
        ProviderControlChanges now = PROVIDER_CONTROL_CHANGES;
        ProviderControlChanges earlier = PROVIDER_CONTROL_CHANGES.as("earlier");
        Condition before = earlier.PROVIDER.eq(now.PROVIDER).and(earlier.ID.lt(now.ID));
        Condition samePause =
                now.SENDS_PAUSED.eq(DSL.coalesce(newest(earlier, earlier.SENDS_PAUSED, before), DSL.inline(false)));
        Condition otherRate = now.CALLS_PER_SECOND.isDistinctFrom(newest(earlier, earlier.CALLS_PER_SECOND, before));
        return DSL.when(samePause.and(otherRate), DSL.inline("set_rate_limit"))
                .when(now.SENDS_PAUSED.isTrue(), DSL.inline("pause"))
                .when(samePause.and(now.CALLS_PER_SECOND.isNotNull()), DSL.inline("set_rate_limit"))
                .otherwise(DSL.inline("resume"));
    }

    private static <T> Field<T> newest(ProviderControlChanges changes, Field<T> column, Condition which) {
        return DSL.field(DSL.select(column)
                .from(changes)
                .where(which)
                .orderBy(changes.ID.desc())
                .limit(DSL.inline(1)));
    }

    /** {@code scopes}: all of them, if the filter has an operation key. */
    List<AuditLog.Entry> page(
            DSLContext sql, AuditLog.Filter filter, List<String> scopes, @Nullable PageCursor after, int limit) {
        if (filter.operationKey() != null && refund == null) {
            return List.of();
        }
        Field<Long> entryId = id.times(MOST_SOURCES).plus(ALL.indexOf(this));
        boolean resolves = table.equals(REVIEW_RESOLUTIONS);
        return sql.select(
                        entryId,
                        at,
                        who,
                        action,
                        REFUND_JOBS.SCOPE,
                        REFUND_JOBS.OPERATION_KEY,
                        resolves
                                ? DSL.coalesce(REVIEW_RESOLUTIONS.MOVED_MINOR, REFUND_JOBS.AMOUNT_MINOR)
                                : REFUND_JOBS.AMOUNT_MINOR,
                        resolves
                                ? DSL.coalesce(REVIEW_RESOLUTIONS.MOVED_CURRENCY, REFUND_JOBS.CURRENCY)
                                : REFUND_JOBS.CURRENCY,
                        detail.as("entry_detail"),
                        reason.as("entry_reason"),
                        (resolves ? REVIEW_RESOLUTIONS.EVIDENCE : NONE).as("entry_evidence"))
                .from(table.leftJoin(REFUND_JOBS).on(refund == null ? DSL.falseCondition() : refund))
                .where(at.isNotNull())
                // The application pauses providers too.
                .and(table.equals(PROVIDER_CONTROL_CHANGES) ? who.ne(Transitions.SYSTEM_ACTOR) : DSL.noCondition())
                .and(RefundSearch.within(at, filter.from(), filter.until()))
                .and(RefundSearch.equalIfGiven(who, filter.operator()))
                .and(RefundSearch.equalIfGiven(action, filter.action()))
                .and(
                        filter.operationKey() == null
                                ? DSL.noCondition()
                                : REFUND_JOBS.SCOPE.in(scopes).and(REFUND_JOBS.OPERATION_KEY.eq(filter.operationKey())))
                .and(
                        after == null
                                ? DSL.noCondition()
                                : at.le(after.since()).and(at.lt(after.since()).or(entryId.lt(after.id()))))
                .orderBy(at.desc(), id.desc())
                .limit(limit)
                .fetch(row -> new AuditLog.Entry(
                        row.value1(),
                        row.value2(),
                        row.value3(),
                        row.value4(),
                        row.value5(),
                        row.value6(),
                        row.value7() == null ? null : new Money(row.value7(), row.value8()),
                        row.value9(),
                        row.value10(),
                        row.value11()));
    }
}
