package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.OPERATOR_ACTIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.schema.tables.OperatorActions;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.Resolution;
import java.time.Instant;
import java.util.List;
import org.jooq.Field;
import org.jooq.Record2;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Finds out who has rejected a proposed decision and why, which only the audit log records. Thread-safe. */
public record Rejections(Transactions transactions) {

    private static final int MAX_EXAMINED = 1_000;
    private static final int MAX_OWN = 100;
    private static final int MAX_LISTED = 10;

    private static final OperatorActions LATER = OPERATOR_ACTIONS.as("later");

    // A refund or a payment has one waiting proposal at a time, so the first rejection after the proposal is its own.
    private static final Field<Long> AUDIT_ID = DSL.when(
            REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.REJECTED),
            DSL.select(LATER.ID)
                    .from(LATER.forceIndex("ix_operator_actions_action"))
                    .where(LATER.ACTION.eq(Kind.REJECT_RESOLUTION.word()), LATER.AT.ge(REVIEW_RESOLUTIONS.PROPOSED_AT))
                    .and(LATER.CALLER.eq(REVIEW_RESOLUTIONS.CALLER))
                    .and(LATER.DETAIL.eq(REVIEW_RESOLUTIONS.RESOLUTION.coerce(String.class)))
                    .and(LATER.OPERATION_KEY
                            .eq(REFUND_JOBS.OPERATION_KEY)
                            .or(REFUND_JOBS.ID.isNull().and(LATER.PAYMENT_ID.eq(REVIEW_RESOLUTIONS.PAYMENT_ID))))
                    .orderBy(LATER.AT)
                    .limit(DSL.inline(1)));

    static final Table<?> RESOLUTIONS_WITH_REJECTION = REVIEW_RESOLUTIONS
            .leftJoin(REFUND_JOBS)
            .on(REFUND_JOBS.ID.eq(REVIEW_RESOLUTIONS.JOB_ID))
            .leftJoin(OPERATOR_ACTIONS)
            .on(OPERATOR_ACTIONS.ID.eq(AUDIT_ID));

    static final List<Field<?>> COLUMNS = List.of(
            OPERATOR_ACTIONS.OPERATOR.as("rejected_by"),
            OPERATOR_ACTIONS.AT.as("rejected_at"),
            OPERATOR_ACTIONS.REASON.as("rejection"));

    /** {@code operationKey} is null for a decision about the payment, and {@code rejection} if the text is erased. */
    public record Rejected(
            String caller,
            String paymentId,
            @Nullable String operationKey,
            Resolution resolution,
            String rejectedBy,
            Instant rejectedAt,
            @Nullable String rejection) {}

    /** The operator's own decisions and refund requests that a colleague has rejected since this time, the newest first. */
    public List<Rejected> ofProposer(Scope scope, String operator, Instant since) {
        return transactions.read(tx -> {
            List<Long> own = tx
                    .select(REVIEW_RESOLUTIONS.ID, REVIEW_RESOLUTIONS.PROPOSED_BY)
                    .from(REVIEW_RESOLUTIONS.forceIndex("ix_review_resolutions_status"))
                    .where(REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.REJECTED))
                    .orderBy(REVIEW_RESOLUTIONS.ID.desc())
                    .limit(MAX_EXAMINED)
                    .fetch()
                    .stream()
                    .filter(row -> row.value2().equalsIgnoreCase(operator))
                    .map(Record2::value1)
                    .limit(MAX_OWN)
                    .toList();
            return own.isEmpty()
                    ? List.of()
                    : tx.select(
                                    REVIEW_RESOLUTIONS.CALLER,
                                    REVIEW_RESOLUTIONS.PAYMENT_ID,
                                    REFUND_JOBS.OPERATION_KEY,
                                    REVIEW_RESOLUTIONS.RESOLUTION)
                            .select(COLUMNS)
                            .from(RESOLUTIONS_WITH_REJECTION)
                            .where(REVIEW_RESOLUTIONS.ID.in(own), scope.includes(REVIEW_RESOLUTIONS.CALLER))
                            .and(OPERATOR_ACTIONS.AT.ge(since))
                            .and(OPERATOR_ACTIONS.OPERATOR.notEqualIgnoreCase(operator))
                            .orderBy(OPERATOR_ACTIONS.AT.desc())
                            .limit(MAX_LISTED)
                            .fetchInto(Rejected.class);
        });
    }
}
