package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.REFUND_TRANSITIONS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.schema.Tables.UNREAD_EVIDENCE;

import dev.refundfence.refund.Money;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.payment.Balances;
import java.util.List;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Records;
import org.jooq.SelectField;
import org.jooq.impl.DSL;

/** Reads {@link RefundDetails}s, inside the caller's transaction. */
final class RefundDetailsReader {

    // A refund with more than this in one list is itself a fault to be looked at in the database.
    private static final int MOST = 1_000;

    /** The newest that the provider told of a refund. */
    private static final Field<String> BANK_REFERENCE = DSL.field(DSL.select(PROVIDER_OBSERVATIONS.BANK_REFERENCE)
            .from(PROVIDER_OBSERVATIONS)
            .where(PROVIDER_OBSERVATIONS.PROVIDER.eq(REFUND_JOBS.PROVIDER))
            .and(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.eq(REFUND_JOBS.PROVIDER_ACCOUNT))
            .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(REFUND_JOBS.PROVIDER_REFUND_ID))
            .orderBy(DSL.field(PROVIDER_OBSERVATIONS.BANK_REFERENCE.isNull()), PROVIDER_OBSERVATIONS.ID.desc())
            .limit(DSL.inline(1)));

    /** A refund's row as people see it, as one column. */
    static final SelectField<RefundDetails.Refund> REFUND = DSL.row(
                    REFUND_JOBS.OPERATION_KEY,
                    REFUND_JOBS.SCOPE,
                    REFUND_JOBS.PAYMENT_ID,
                    REFUND_JOBS.PROVIDER,
                    REFUND_JOBS.AMOUNT_MINOR,
                    Balances.booked(REFUND_JOBS.ID),
                    Balances.otherCurrency(REFUND_JOBS.ID),
                    REFUND_JOBS.CURRENCY,
                    REFUND_JOBS.STATE,
                    REFUND_JOBS.NEXT_ACTION,
                    REFUND_JOBS.ATTEMPT,
                    REFUND_JOBS.PENDING_REASON,
                    REFUND_JOBS.REVIEW_REASON,
                    REFUND_JOBS.FAILURE_CODE,
                    REFUND_JOBS.PROVIDER_KEY,
                    REFUND_JOBS.PROVIDER_REFUND_ID,
                    BANK_REFERENCE,
                    REFUND_JOBS.FIRST_SENT_AT,
                    REFUND_JOBS.NEXT_RUN_AT,
                    REFUND_JOBS.CREATED_AT,
                    REFUND_JOBS.UPDATED_AT,
                    REFUND_JOBS.CLOSED_AT)
            .mapping(RefundDetails.Refund::new);

    /** Of a row of review_resolutions that is joined with its refund. */
    static final SelectField<String> EFFECT = DSL.row(
                    REVIEW_RESOLUTIONS.RESOLUTION,
                    REFUND_JOBS.AMOUNT_MINOR,
                    REFUND_JOBS.CURRENCY,
                    DSL.coalesce(REVIEW_RESOLUTIONS.MOVED_MINOR, REFUND_JOBS.AMOUNT_MINOR),
                    DSL.coalesce(REVIEW_RESOLUTIONS.MOVED_CURRENCY, REFUND_JOBS.CURRENCY))
            .mapping((word, minor, currency, movedMinor, movedCurrency) ->
                    Resolution.of(word).effect(new Money(minor, currency), new Money(movedMinor, movedCurrency)));

    private RefundDetailsReader() {}

    static RefundDetails of(DSLContext sql, long jobId) {
        return new RefundDetails(
                sql.select(REFUND)
                        .from(REFUND_JOBS)
                        .where(REFUND_JOBS.ID.eq(jobId))
                        .fetchSingle(Record1::value1),
                claims(sql, jobId),
                evidence(sql, jobId),
                transitions(sql, jobId),
                resolutions(sql, jobId));
    }

    private static List<RefundDetails.Claim> claims(DSLContext sql, long jobId) {
        return sql.select(
                        REFUND_ATTEMPTS.ATTEMPT,
                        REFUND_ATTEMPTS.KIND,
                        REFUND_ATTEMPTS.CLAIMED_AT,
                        REFUND_ATTEMPTS.CALLED_AT,
                        REFUND_ATTEMPTS.HEARD,
                        REFUND_ATTEMPTS.ENDED_AT,
                        REFUND_ATTEMPTS.ENDED_AS,
                        REFUND_ATTEMPTS.WORKER)
                .from(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.eq(jobId))
                .orderBy(REFUND_ATTEMPTS.ATTEMPT)
                .limit(MOST)
                .fetch(Records.mapping(RefundDetails.Claim::new));
    }

    private static List<RefundDetails.Heard> evidence(DSLContext sql, long jobId) {
        return sql.select(
                        PROVIDER_OBSERVATIONS.ID,
                        PROVIDER_OBSERVATIONS.KIND,
                        PROVIDER_OBSERVATIONS.ATTEMPT,
                        PROVIDER_OBSERVATIONS.OUTCOME,
                        PROVIDER_OBSERVATIONS.DETAIL,
                        PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID,
                        PROVIDER_OBSERVATIONS.STATUS_WORD,
                        PROVIDER_OBSERVATIONS.AMOUNT_MINOR,
                        PROVIDER_OBSERVATIONS.CURRENCY,
                        PROVIDER_OBSERVATIONS.VERIFIED,
                        DSL.field(DSL.exists(DSL.selectOne()
                                .from(UNREAD_EVIDENCE)
                                .where(UNREAD_EVIDENCE.JOB_ID.eq(jobId))
                                .and(UNREAD_EVIDENCE.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID)))),
                        PROVIDER_OBSERVATIONS.HEARD_AT,
                        DSL.left(PROVIDER_OBSERVATIONS.PAYLOAD, Reviews.LONGEST_PAYLOAD))
                .from(PROVIDER_OBSERVATIONS)
                .where(ObservationLog.isAbout(jobId))
                .orderBy(PROVIDER_OBSERVATIONS.ID)
                .limit(MOST)
                .fetch(Records.mapping(RefundDetails.Heard::new));
    }

    private static List<RefundDetails.Transition> transitions(DSLContext sql, long jobId) {
        return sql.select(
                        REFUND_TRANSITIONS.FROM_STATE,
                        REFUND_TRANSITIONS.TO_STATE,
                        REFUND_TRANSITIONS.ATTEMPT,
                        REFUND_TRANSITIONS.CAUSE,
                        REFUND_TRANSITIONS.ACTOR,
                        REFUND_TRANSITIONS.REASON,
                        REFUND_TRANSITIONS.AT)
                .from(REFUND_TRANSITIONS)
                .where(REFUND_TRANSITIONS.JOB_ID.eq(jobId))
                .orderBy(REFUND_TRANSITIONS.ID)
                .limit(MOST)
                .fetch(Records.mapping(RefundDetails.Transition::new));
    }

    private static List<RefundDetails.Resolved> resolutions(DSLContext sql, long jobId) {
        return sql.select(
                        REVIEW_RESOLUTIONS.ID,
                        REVIEW_RESOLUTIONS.ATTEMPT,
                        REVIEW_RESOLUTIONS.RESOLUTION,
                        EFFECT,
                        REVIEW_RESOLUTIONS.EVIDENCE,
                        REVIEW_RESOLUTIONS.REASON,
                        REVIEW_RESOLUTIONS.PROVIDER_REFUND_ID,
                        REVIEW_RESOLUTIONS.MOVED_MINOR,
                        REVIEW_RESOLUTIONS.PROPOSED_BY,
                        REVIEW_RESOLUTIONS.PROPOSED_AT,
                        REVIEW_RESOLUTIONS.APPROVED_BY,
                        REVIEW_RESOLUTIONS.APPROVED_AT,
                        REVIEW_RESOLUTIONS.APPLIED_AT)
                .from(REVIEW_RESOLUTIONS)
                .join(REFUND_JOBS)
                .on(REFUND_JOBS.ID.eq(REVIEW_RESOLUTIONS.JOB_ID))
                .where(REVIEW_RESOLUTIONS.JOB_ID.eq(jobId))
                // The newest is the one to approve: it must not be cut off.
                .orderBy(REVIEW_RESOLUTIONS.ID.desc())
                .limit(MOST)
                .fetch(Records.mapping(RefundDetails.Resolved::new))
                .reversed();
    }
}
