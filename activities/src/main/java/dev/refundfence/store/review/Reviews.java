package dev.refundfence.store.review;

import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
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
import dev.refundfence.store.job.EvidenceRule;
import dev.refundfence.store.job.Holds;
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
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The review desk's queries. Results may be outdated at once, so a resolution is fenced on the state and attempt that
 * were seen. Thread-safe.
 */
public final class Reviews {

    /** Payloads are shown truncated to this many characters. */
    public static final int LONGEST_PAYLOAD = 4_000;

    /** The maximum number of rows in a page. */
    public static final int LONGEST_PAGE = 500;

    /** A resolution's effect on the money. Needs {@code review_resolutions} joined with {@code refund_jobs}. */
    public static final SelectField<String> EFFECT = DSL.row(
                    REVIEW_RESOLUTIONS.RESOLUTION,
                    REFUND_JOBS.AMOUNT_MINOR,
                    REFUND_JOBS.CURRENCY,
                    DSL.coalesce(REVIEW_RESOLUTIONS.MOVED_MINOR, REFUND_JOBS.AMOUNT_MINOR),
                    DSL.coalesce(REVIEW_RESOLUTIONS.MOVED_CURRENCY, REFUND_JOBS.CURRENCY))
            .mapping((word, minor, currency, movedMinor, movedCurrency) ->
                    Resolution.of(word).effect(new Money(minor, currency), new Money(movedMinor, movedCurrency)));

    private static final Condition IS_TRANSFER = REVIEW_RESOLUTIONS.RESOLUTION.eq(Resolution.PAID_ANOTHER_WAY.word());

    // Lets the next two conditions start from an index.
    private static final Condition HAS_TRANSFER = REFUND_JOBS.ID.in(
            DSL.select(REVIEW_RESOLUTIONS.JOB_ID).from(REVIEW_RESOLUTIONS).where(IS_TRANSFER));

    /** Selects refunds with a transfer, approved or not, whose provider has since reported a payout that nobody has dismissed. */
    public static final Condition IS_PAID_BOTH_WAYS = HAS_TRANSFER
            .and(REFUND_JOBS
                    .FAILURE_CODE
                    .isNotDistinctFrom(Resolution.PAID_ANOTHER_WAY.word())
                    .or(Holds.HAS_UNAPPROVED_TRANSFER))
            .andExists(DSL.selectOne()
                    .from(PROVIDER_OBSERVATIONS)
                    .where(PROVIDER_OBSERVATIONS.JOB_ID.eq(REFUND_JOBS.ID))
                    .and(PROVIDER_OBSERVATIONS.OUTCOME.in(EvidenceRule.PAYOUTS))
                    .and(PROVIDER_OBSERVATIONS.RECEIVED_AT.gt(seenUntil())));

    /** Selects refunds with a transfer that is neither approved nor dismissed, except those that are listed as reviews anyway. */
    public static final Condition HAS_UNAPPROVED_TRANSFER =
            HAS_TRANSFER.and(Holds.HAS_UNAPPROVED_TRANSFER).and(REFUND_JOBS.REVIEW_REASON.isNull());

    /** Selects failed refunds whose success a look-up has since confirmed. */
    static final Condition HAS_SUCCEEDED_AFTER_FAILED = REFUND_JOBS
            .STATE
            .eq(RefundState.FAILED.word())
            .and(REFUND_JOBS.ID.in(DSL.select(REFUND_ATTEMPTS.JOB_ID)
                    .from(REFUND_ATTEMPTS)
                    .where(REFUND_ATTEMPTS.ENDED_AS.eq(new VerifyDecision.Confirmed().word()))));

    private static final Field<Long> AGE = DSL.field(
            "TIMESTAMPDIFF(SECOND, {0}, {1})", REFUND_JOBS.ID.getDataType(), REFUND_JOBS.UPDATED_AT, DatabaseClock.NOW);

    private final Transactions transactions;

    public Reviews(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Selects a page of reviews.
     *
     * @param reason filter; null for all
     * @param provider filter; null for all
     * @param after the end of the previous page; null for the first page
     * @param limit the page size, 1 to {@link #LONGEST_PAGE}
     */
    public record Page(
            @Nullable String reason,
            @Nullable String provider,
            @Nullable PageCursor after,
            int limit) {}

    /**
     * A refund that needs an operator's attention.
     *
     * @param id the refund's row
     * @param scope the caller whose refund it is
     * @param operationKey its operation key
     * @param provider the provider's name
     * @param amountMinor what was ordered, in minor units
     * @param currency its ISO 4217 code
     * @param state {@code manual_review} or a closed state
     * @param reason the code of the review reason
     * @param attempt its newest attempt, on which a resolution is fenced
     * @param since when the refund was last updated
     * @param ageSeconds the time since then, by the database's clock
     * @param awaitingApproval the id of the newest proposal for this attempt; null if there is none or it is applied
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

        /** The refund is recorded as failed, but the provider has confirmed that the money moved. */
        public static final String SUCCEEDED_AFTER_FAILED = "succeeded_after_failed";

        /** The refund succeeded, and a second provider refund under its key succeeded too. */
        public static final String PAID_TWICE = new VerifyDecision.PaidTwice().word();

        /** The refund was paid another way, and its provider has since reported a success. */
        public static final String PAID_BOTH_WAYS = "paid_both_ways";

        /** An operator has recorded that the refund was paid another way, and a second one must approve that. */
        public static final String TRANSFER_UNAPPROVED = "transfer_unapproved";

        /** Evidence contradicts a closed refund, and no look-up has confirmed it. */
        public static final String LATE_EVIDENCE_UNCONFIRMED = new VerifyDecision.GivenUp().word();
    }

    /** All open reviews, with the columns of {@link OpenReview}. */
    public static Table<?> table() {
        return inReview()
                .unionAll(listed(DSL.inline(OpenReview.SUCCEEDED_AFTER_FAILED)).where(HAS_SUCCEEDED_AFTER_FAILED))
                .unionAll(lastEndedAs(OpenReview.PAID_TWICE))
                .unionAll(lastEndedAs(OpenReview.LATE_EVIDENCE_UNCONFIRMED))
                .unionAll(listed(DSL.inline(OpenReview.PAID_BOTH_WAYS)).where(IS_PAID_BOTH_WAYS))
                .unionAll(listed(DSL.inline(OpenReview.TRANSFER_UNAPPROVED)).where(HAS_UNAPPROVED_TRANSFER))
                .asTable("reviews");
    }

    /** A page of refunds that need an operator's attention, the oldest first. */
    public List<OpenReview> open(Page page) {
        return transactions.read(sql -> {
            var reviews = table();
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

    /** A proposal as its approver sees it; it never changes. {@code effect} is text such as {@code send 15.00 EUR}. */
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

    /** Whether the proposal with this id was applied. */
    public boolean isApplied(long id) {
        return transactions.read(sql -> sql.fetchExists(
                REVIEW_RESOLUTIONS, REVIEW_RESOLUTIONS.ID.eq(id), REVIEW_RESOLUTIONS.APPLIED_AT.isNotNull()));
    }

    /** The refund's current version and amount; null if there is no such refund. */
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

    /** A refund's version, on which a resolution is fenced, and its ordered amount. */
    public record Snapshot(ExpectedVersion seen, long amountMinor, String currency) {}

    /** A page of open orphans, the oldest first. {@code after} is the last id of the previous page, or 0. */
    public List<Orphan> orphans(long after, int limit) {
        return transactions.read(sql -> Orphans.page(sql, after, limit));
    }

    /**
     * Takes these orphans off the list; the evidence stays. Skips ids that are not open, so it is idempotent. Returns
     * how many it dismissed.
     */
    public int dismissOrphans(List<Long> ids, String operator, String reason) {
        return transactions.write(sql -> Orphans.dismiss(sql, ids, operator, reason));
    }

    /** When the refund's first transfer, or the last dismissal that was applied, was proposed. */
    private static Field<Instant> seenUntil() {
        Condition dismissed = REVIEW_RESOLUTIONS
                .RESOLUTION
                .eq(Resolution.DISMISS.word())
                .and(REVIEW_RESOLUTIONS.APPLIED_AT.isNotNull());
        Field<Instant> transfer = DSL.min(DSL.when(IS_TRANSFER, REVIEW_RESOLUTIONS.PROPOSED_AT));
        Field<Instant> dismissal = DSL.max(DSL.when(dismissed, REVIEW_RESOLUTIONS.PROPOSED_AT));
        return DSL.field(DSL.select(DSL.greatest(transfer, DSL.coalesce(dismissal, transfer)))
                .from(REVIEW_RESOLUTIONS)
                .where(REVIEW_RESOLUTIONS.JOB_ID.eq(PROVIDER_OBSERVATIONS.JOB_ID)));
    }

    private static Condition equalIfGiven(Field<String> field, @Nullable String value) {
        return value == null ? DSL.noCondition() : field.eq(value);
    }

    // Several queries instead of one with OR, so that each uses its own index.
    private static Select<
                    Record12<Long, String, String, String, Long, String, String, String, Long, Instant, Long, Long>>
            inReview() {
        return listed(REFUND_JOBS.REVIEW_REASON).where(REFUND_JOBS.STATE.eq(RefundState.MANUAL_REVIEW.word()));
    }

    private static Select<
                    Record12<Long, String, String, String, Long, String, String, String, Long, Instant, Long, Long>>
            lastEndedAs(String end) {
        return listed(DSL.inline(end)).where(hasOpenAlert(end));
    }

    /** Selects refunds whose newest claim ended as {@code end}, unless an operator has dismissed that. */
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

    // Only the newest proposal can be approved.
    private static Field<Long> waiting() {
        return DSL.field(DSL.select(DSL.when(REVIEW_RESOLUTIONS.APPLIED_AT.isNull(), REVIEW_RESOLUTIONS.ID))
                        .from(REVIEW_RESOLUTIONS)
                        .where(REVIEW_RESOLUTIONS.JOB_ID.eq(REFUND_JOBS.ID))
                        .and(REVIEW_RESOLUTIONS.ATTEMPT.eq(REFUND_JOBS.ATTEMPT))
                        .orderBy(REVIEW_RESOLUTIONS.ID.desc())
                        .limit(DSL.inline(1)))
                .as("awaiting_approval");
    }
}
