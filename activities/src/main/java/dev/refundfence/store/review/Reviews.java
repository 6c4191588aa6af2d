package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.VerifyDecision;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.review.Orphans.Orphan;
import java.time.Instant;
import java.util.List;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record12;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.SelectField;
import org.jooq.SelectJoinStep;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** What the review desk reads. It may be old at once: a resolution is fenced on what was seen. Thread-safe. */
public final class Reviews {

    /** No more of a payload is shown, in characters. */
    public static final int LONGEST_PAYLOAD = 4_000;

    /** No page is longer, in rows. */
    public static final int LONGEST_PAGE = 500;

    /** Of a row of review_resolutions that is joined with its refund. */
    public static final SelectField<String> EFFECT = DSL.row(
                    REVIEW_RESOLUTIONS.RESOLUTION,
                    REFUND_JOBS.AMOUNT_MINOR,
                    REFUND_JOBS.CURRENCY,
                    DSL.coalesce(REVIEW_RESOLUTIONS.MOVED_MINOR, REFUND_JOBS.AMOUNT_MINOR),
                    DSL.coalesce(REVIEW_RESOLUTIONS.MOVED_CURRENCY, REFUND_JOBS.CURRENCY))
            .mapping((word, minor, currency, movedMinor, movedCurrency) ->
                    Resolution.of(word).effect(new Money(minor, currency), new Money(movedMinor, movedCurrency)));

    private static final Field<Long> AGE = DSL.field(
            "TIMESTAMPDIFF(SECOND, {0}, {1})", REFUND_JOBS.ID.getDataType(), REFUND_JOBS.UPDATED_AT, DatabaseClock.NOW);

    private final Transactions transactions;

    /** Over the database of {@code transactions}. */
    public Reviews(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Which reviews.
     *
     * @param reason only those; null for all
     * @param provider only of that one; null for all
     * @param after what the page before ended with; null for the first page
     * @param limit the longest page, 1 to {@link #LONGEST_PAGE}
     */
    public record Page(
            @Nullable String reason,
            @Nullable String provider,
            @Nullable PageCursor after,
            int limit) {}

    /**
     * A refund about which a person must decide or know, as the desk lists it.
     *
     * @param id the refund's row
     * @param scope the caller whose refund it is
     * @param operationKey the caller's name of it
     * @param provider where it was ordered
     * @param amountMinor what was ordered, in minor units
     * @param currency its ISO 4217 code
     * @param state where it stands: {@code manual_review}, or closed
     * @param reason the code of the question
     * @param attempt its newest claim: what a resolution is fenced on
     * @param since since when it stands so
     * @param ageSeconds how long that is, by the database's clock
     * @param awaitingApproval the newest resolution that was proposed for it as it stands and waits for another person; null if none
     */
    public record OpenReview(
            long id,
            String scope,
            String operationKey,
            String provider,
            long amountMinor,
            String currency,
            String state,
            String reason,
            long attempt,
            Instant since,
            long ageSeconds,
            @Nullable Long awaitingApproval) {

        /** What was heard about a refund that is booked as failed: the money moved all the same. */
        public static final String SUCCEEDED_AFTER_FAILED = "succeeded_after_failed";

        /** What was told about a refund that is booked as succeeded: the success of another one under its key. */
        public static final String PAID_TWICE = new VerifyDecision.PaidTwice().word();

        /** What was told about a refund that is closed, and that no look-up ever confirmed. */
        public static final String LATE_EVIDENCE_UNCONFIRMED = new VerifyDecision.GivenUp().word();
    }

    /** A page of refunds about which a person must decide or know, the oldest first. */
    public List<OpenReview> open(Page page) {
        return transactions.read(sql -> {
            var reviews = inReview()
                    .unionAll(succeededAfterFailed())
                    .unionAll(lastEndedAs(OpenReview.PAID_TWICE))
                    .unionAll(lastEndedAs(OpenReview.LATE_EVIDENCE_UNCONFIRMED))
                    .asTable("reviews");
            Field<Instant> since = reviews.field("updated_at", REFUND_JOBS.UPDATED_AT.getDataType());
            Field<Long> id = reviews.field("id", REFUND_JOBS.ID.getDataType());
            Condition wanted = DSL.and(
                    equalIfGiven(reviews.field("reason", String.class), page.reason()),
                    equalIfGiven(reviews.field("provider", String.class), page.provider()));
            PageCursor after = page.after();
            return sql.selectFrom(reviews)
                    .where(wanted)
                    .and(after == null ? DSL.noCondition() : DSL.row(since, id).gt(after.since(), after.id()))
                    .orderBy(since, id)
                    .limit(page.limit())
                    .fetchInto(OpenReview.class);
        });
    }

    /** A proposal as its approver sees it. None of it ever changes. {@code effect}: what it does to the money, as {@code send 15.00 EUR}. */
    public record ProposalSummary(
            long id,
            String scope,
            String operationKey,
            String provider,
            String resolution,
            String effect,
            @Nullable String providerRefundId,
            String evidence,
            String reason,
            String proposedBy) {}

    /** The proposals with these ids, waiting or not, the oldest first. */
    public List<ProposalSummary> proposals(List<Long> ids) {
        return transactions.read(sql -> sql.select(
                        REVIEW_RESOLUTIONS.ID,
                        REFUND_JOBS.SCOPE,
                        REFUND_JOBS.OPERATION_KEY,
                        REFUND_JOBS.PROVIDER,
                        REVIEW_RESOLUTIONS.RESOLUTION,
                        EFFECT,
                        REVIEW_RESOLUTIONS.PROVIDER_REFUND_ID,
                        REVIEW_RESOLUTIONS.EVIDENCE,
                        REVIEW_RESOLUTIONS.REASON,
                        REVIEW_RESOLUTIONS.PROPOSED_BY)
                .from(REVIEW_RESOLUTIONS)
                .join(REFUND_JOBS)
                .on(REFUND_JOBS.ID.eq(REVIEW_RESOLUTIONS.JOB_ID))
                .where(REVIEW_RESOLUTIONS.ID.in(ids))
                .orderBy(REVIEW_RESOLUTIONS.ID)
                .fetch(Records.mapping(ProposalSummary::new)));
    }

    /** How that refund stands, to be resolved as it was seen under {@code attempt}; null if there is none. */
    public @Nullable Snapshot snapshot(RefundKey key) {
        return transactions.read(sql -> {
            RefundJobsRecord refund = Jobs.find(sql, key);
            return refund == null
                    ? null
                    : new Snapshot(
                            new ExpectedVersion(
                                    refund.getId(),
                                    RefundState.of(refund.getState()),
                                    new Attempt(refund.getAttempt())),
                            refund.getAmountMinor(),
                            refund.getCurrency());
        });
    }

    /** How a refund stands, and what was ordered in minor units. */
    public record Snapshot(ExpectedVersion seen, long amountMinor, String currency) {}

    /** A page of what was told of refunds that are none of ours, the oldest first. {@code after}: the last id of the page before, or 0. */
    public List<Orphan> orphans(long after, int limit) {
        return transactions.read(sql -> Orphans.page(sql, after, limit));
    }

    /** Takes these orphans off the list; the evidence stays. Passes over ids that are not on it, so it may be repeated. Returns how many were. */
    public int dismissOrphans(List<Long> ids, String operator, String reason) {
        return transactions.write(sql -> Orphans.dismiss(sql, ids, operator, reason));
    }

    private static Condition equalIfGiven(Field<String> field, @Nullable String value) {
        return value == null ? DSL.noCondition() : field.eq(value);
    }

    // Four questions and not one with OR, so that each is answered from its own index.
    private static Select<
                    Record12<Long, String, String, String, Long, String, String, String, Long, Instant, Long, Long>>
            inReview() {
        return listed(REFUND_JOBS.REVIEW_REASON).where(REFUND_JOBS.STATE.eq(RefundState.MANUAL_REVIEW.word()));
    }

    private static Select<
                    Record12<Long, String, String, String, Long, String, String, String, Long, Instant, Long, Long>>
            succeededAfterFailed() {
        return listed(DSL.inline(OpenReview.SUCCEEDED_AFTER_FAILED))
                .where(REFUND_JOBS.STATE.eq(RefundState.FAILED.word()))
                .and(REFUND_JOBS.ID.in(DSL.select(REFUND_ATTEMPTS.JOB_ID)
                        .from(REFUND_ATTEMPTS)
                        .where(REFUND_ATTEMPTS.ENDED_AS.eq(new VerifyDecision.Confirmed().word()))));
    }

    private static Select<
                    Record12<Long, String, String, String, Long, String, String, String, Long, Instant, Long, Long>>
            lastEndedAs(String end) {
        return listed(DSL.inline(end)).where(hasOpenAlert(end));
    }

    /** Whether a refund's newest claim ended as that, and nobody has dismissed it. */
    public static Condition hasOpenAlert(String end) {
        return DSL.row(REFUND_JOBS.ID, REFUND_JOBS.ATTEMPT)
                .in(DSL.select(REFUND_ATTEMPTS.JOB_ID, REFUND_ATTEMPTS.ATTEMPT)
                        .from(REFUND_ATTEMPTS)
                        .where(REFUND_ATTEMPTS.ENDED_AS.eq(end)))
                .andNotExists(DSL.selectOne()
                        .from(REVIEW_RESOLUTIONS)
                        .where(REVIEW_RESOLUTIONS.JOB_ID.eq(REFUND_JOBS.ID))
                        .and(REVIEW_RESOLUTIONS.ATTEMPT.eq(REFUND_JOBS.ATTEMPT))
                        .and(REVIEW_RESOLUTIONS.RESOLUTION.eq(Resolution.DISMISS.word()))
                        .and(REVIEW_RESOLUTIONS.APPLIED_AT.isNotNull()));
    }

    private static SelectJoinStep<
                    Record12<Long, String, String, String, Long, String, String, String, Long, Instant, Long, Long>>
            listed(Field<String> reason) {
        return DSL.select(
                        REFUND_JOBS.ID,
                        REFUND_JOBS.SCOPE,
                        REFUND_JOBS.OPERATION_KEY,
                        REFUND_JOBS.PROVIDER,
                        REFUND_JOBS.AMOUNT_MINOR,
                        REFUND_JOBS.CURRENCY,
                        REFUND_JOBS.STATE,
                        reason.as("reason"),
                        REFUND_JOBS.ATTEMPT,
                        REFUND_JOBS.UPDATED_AT,
                        AGE.as("age_seconds"),
                        waiting())
                .from(REFUND_JOBS);
    }

    private static Field<Long> waiting() {
        return DSL.field(DSL.select(DSL.max(REVIEW_RESOLUTIONS.ID))
                        .from(REVIEW_RESOLUTIONS)
                        .where(REVIEW_RESOLUTIONS.JOB_ID.eq(REFUND_JOBS.ID))
                        .and(REVIEW_RESOLUTIONS.ATTEMPT.eq(REFUND_JOBS.ATTEMPT))
                        .and(REVIEW_RESOLUTIONS.APPLIED_AT.isNull()))
                .as("awaiting_approval");
    }
}
