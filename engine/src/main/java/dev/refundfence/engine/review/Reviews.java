package dev.refundfence.engine.review;

import static dev.refundfence.engine.books.PaymentTables.isPayment;
import static dev.refundfence.engine.db.Filters.equalIfGiven;
import static dev.refundfence.engine.schema.Tables.CASES;
import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.core.Caller;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.WaitingRefunds;
import dev.refundfence.engine.review.Orphans.Orphan;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.MoneyEffect;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Record1;
import org.jooq.Select;
import org.jooq.SelectFieldOrAsterisk;
import org.jooq.SelectSelectStep;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Lists what waits for operators: refunds in manual review, cases (questions about a payment's money), proposals (decisions that await a
 * second operator) and orphans (provider reports that match nothing of ours). Takes no locks, so results may be outdated. Thread-safe.
 */
public final class Reviews {

    public static final int MAX_PAYLOAD_LENGTH = 4_000;

    public static final int MAX_PAGE_SIZE = 500;

    public static final List<SelectFieldOrAsterisk> OBSERVATION_COLUMNS = List.of(
            PROVIDER_OBSERVATIONS.asterisk().except(PROVIDER_OBSERVATIONS.PAYLOAD),
            // One more character shows whether the last grapheme cluster is whole.
            DSL.left(PROVIDER_OBSERVATIONS.PAYLOAD, MAX_PAYLOAD_LENGTH + 1)
                    .convertFrom(start -> Truncate.textOrNull(start, MAX_PAYLOAD_LENGTH))
                    .as("payload"));

    /** The {@link OpenReview#reason} of a refund that is not sent until an operator approves it. */
    public static final String HELD_APPROVAL = new WaitsFor.Held(HoldReason.APPROVAL).word();

    /** A subquery for the id of the {@code review_resolutions} row that an operator must approve before the selected refund is sent. */
    private static final Field<Long> SEND_PROPOSAL_ID = DSL.field(DSL.select(DSL.max(REVIEW_RESOLUTIONS.ID))
            .from(REVIEW_RESOLUTIONS.forceIndex("ix_review_resolutions_job"))
            .where(
                    REVIEW_RESOLUTIONS.JOB_ID.eq(REFUND_JOBS.ID),
                    REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.REQUESTED)));

    /** A refund's case is left out while a decision about it waits on the payment's page, because that decision is listed. */
    private static final Condition IS_CASE_LISTED_BY_ITSELF = CASES.JOB_ID
            .isNull()
            .or(Orphans.notExists(
                    REVIEW_RESOLUTIONS,
                    isPayment(REVIEW_RESOLUTIONS.CALLER, REVIEW_RESOLUTIONS.PAYMENT_ID),
                    REVIEW_RESOLUTIONS.JOB_ID.isNull(),
                    REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.WAITING),
                    REVIEW_RESOLUTIONS.OUTFLOW_ID.eq(CASES.OUTFLOW_ID).or(REVIEW_RESOLUTIONS.CASE_ID.eq(CASES.ID))))
            .or(waitingProposalId().isNotNull());

    /**
     * A refund that is not in review is left out while its case is listed. One that ended unpaid is also left out while its decision is
     * listed, such as a manual payout that awaits approval.
     */
    private static final Condition IS_WAIT_LISTED_BY_ITSELF = REFUND_JOBS
            .STATE
            .eq(RefundState.MANUAL_REVIEW)
            .or(REFUND_JOBS
                    .WAITS_FOR
                    .notIn(WaitsFor.followUps())
                    .or(waitingProposalId().isNull())
                    .and(Orphans.notExists(
                            CASES,
                            isPayment(CASES.CALLER, CASES.PAYMENT_ID),
                            CASES.JOB_ID.eq(REFUND_JOBS.ID),
                            CASES.ACCEPTED.isFalse())));

    private final Transactions transactions;

    public Reviews(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * A refund or a payment that needs an operator.
     *
     * @param id the refund's row; zero, like {@code attempt}, if it is about a payment
     * @param operationKey null, like {@code state}, if it is about a payment
     * @param amountMinor the refund's amount, or what the case is about, in minor units
     * @param reason the code of a {@link ReviewReason} or {@link CaseReason}, {@link #PROPOSED}, or the code of another wait such as
     *     {@code held_approval}
     * @param ageSeconds the time since {@code since}, by the database's clock
     * @param awaitingApproval the id of the proposal that waits; null if there is none
     */
    public record OpenReview(
            long id,
            String caller,
            @Nullable String operationKey,
            String paymentId,
            String provider,
            long amountMinor,
            String currency,
            @Nullable String state,
            String reason,
            long attempt,
            Instant since,
            long ageSeconds,
            @Nullable Long awaitingApproval) {

        /** The {@link #reason} of a refund or payment that is listed only because a decision about it waits for a second operator. */
        public static final String PROPOSED = "proposed";

        /**
         * The {@link #reason} of a refund that failed because its requester had seen another balance. A double click causes that too, so it
         * is listed apart from the other unpaid refunds.
         */
        public static final String BALANCE_CHANGED = RejectionCode.BALANCE_CHANGED.word();

        /** The heading in the operators' list: {@link #PROPOSED} while a decision waits for a second operator, or else {@link #reason}. */
        public String cause() {
            return awaitingApproval == null || reason.equals(HELD_APPROVAL) ? reason : PROPOSED;
        }

        /** Null if it is about a payment. */
        public @Nullable RefundKey refundKey() {
            return operationKey == null ? null : new RefundKey(new Caller(caller), new OperationKey(operationKey));
        }

        public Subject subject() {
            RefundKey key = refundKey();
            return key == null ? new Subject.OfPayment(new Caller(caller), paymentId) : new Subject.OfRefund(key);
        }
    }

    /**
     * A table of the refunds in review, the open cases and the other waiting proposals, with the columns of {@link OpenReview}. It has the
     * {@link WaitingRefunds#MAX_PER_GROUP} oldest of each reason, plus the refunds with the newest proposals, which approvers must find.
     *
     * @param otherWaits the {@code waits_for} values of further refunds to list, such as {@code returned}
     * @param provider lists only this provider's cases; null for all
     * @param after the end of the previous page; null for the first page
     */
    public static Table<?> oldestOpenReviews(
            Scope scope, Tx tx, Set<WaitsFor> otherWaits, @Nullable String provider, @Nullable PageCursor after) {
        Select<Record1<Long>> refunds = WaitingRefunds.longestWaitingIds(
                        tx,
                        group -> group.waitsFor() instanceof WaitsFor.Review || otherWaits.contains(group.waitsFor()),
                        PageCursor.newerThan(after, REFUND_JOBS.WAITING_SINCE, REFUND_JOBS.ID)
                                .and(scope.includes(REFUND_JOBS.CALLER)),
                        WaitingRefunds.MAX_PER_GROUP)
                .union(DSL.select(REFUND_JOBS.ID)
                        .from(WaitingRefunds.joinRefunds(newestWaitingProposals(REVIEW_RESOLUTIONS.JOB_ID)))
                        .where(REFUND_JOBS.STATE.eq(RefundState.MANUAL_REVIEW)));
        Condition cases = PageCursor.newerThan(after, CASES.OPENED_AT, DSL.coalesce(CASES.JOB_ID, DSL.inline(0L)))
                .and(equalIfGiven(PAYMENTS.PROVIDER, provider));
        return openReviewsTable(
                scope, refunds, otherWaits, "ix_cases_open", cases, newestWaitingProposals(REVIEW_RESOLUTIONS.ID));
    }

    private static Select<Record1<Long>> newestWaitingProposals(Field<Long> column) {
        return DSL.select(column)
                .from(REVIEW_RESOLUTIONS.forceIndex("ix_review_resolutions_status"))
                .where(REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.WAITING))
                .orderBy(REVIEW_RESOLUTIONS.ID.desc())
                .limit(WaitingRefunds.MAX_PER_GROUP);
    }

    /** As {@link #oldestOpenReviews}, for those of these refunds that are in manual review. */
    public static Table<?> manualReviewsAmong(Scope scope, Select<Record1<Long>> refunds) {
        return openReviewsTable(
                scope,
                refunds,
                Set.of(),
                "ix_cases_open",
                DSL.falseCondition(),
                DSL.select(REVIEW_RESOLUTIONS.ID).from(REVIEW_RESOLUTIONS).where(DSL.falseCondition()));
    }

    private static Table<?> openReviewsTable(
            Scope scope,
            Select<Record1<Long>> refunds,
            Set<WaitsFor> otherWaits,
            String casesIndex,
            Condition whichCases,
            Select<Record1<Long>> proposalIds) {
        Condition inReview = REFUND_JOBS.STATE.isNotDistinctFrom(RefundState.MANUAL_REVIEW);
        Condition visible = scope.includes(PAYMENTS.CALLER);
        Table<?> chosen = proposalIds.asTable("chosen");
        Select<Record> all = selectOpenReview(
                        DSL.inline(OpenReview.PROPOSED),
                        DSL.coalesce(
                                REFUND_JOBS.AMOUNT_MINOR,
                                DSL.when(
                                        REVIEW_RESOLUTIONS.EFFECT_CURRENCY.eq(PAYMENTS.CURRENCY),
                                        REVIEW_RESOLUTIONS.EFFECT_MINOR),
                                PAYMENTS.CAPTURED_MINOR),
                        REVIEW_RESOLUTIONS.PROPOSED_AT,
                        REVIEW_RESOLUTIONS.ID)
                .from(chosen.straightJoin(REVIEW_RESOLUTIONS.forceIndex("PRIMARY"))
                        .on(REVIEW_RESOLUTIONS.ID.eq(chosen.field(REVIEW_RESOLUTIONS.ID)))
                        .straightJoin(PAYMENTS)
                        .on(isPayment(REVIEW_RESOLUTIONS.CALLER, REVIEW_RESOLUTIONS.PAYMENT_ID))
                        .leftJoin(REFUND_JOBS)
                        .on(REFUND_JOBS.ID.eq(REVIEW_RESOLUTIONS.JOB_ID)))
                .where(REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.WAITING), inReview.not(), visible)
                .and(REVIEW_RESOLUTIONS.ATTEMPT.isNotDistinctFrom(REFUND_JOBS.ATTEMPT))
                .and(Orphans.notExists(
                        CASES,
                        isPayment(CASES.CALLER, CASES.PAYMENT_ID),
                        CASES.ACCEPTED.isFalse(),
                        CASES.JOB_ID.isNotDistinctFrom(REVIEW_RESOLUTIONS.JOB_ID)));
        for (CaseReason reason : CaseReason.values()) {
            all = all.unionAll(selectOpenReview(
                            CASES.REASON.coerce(String.class), CASES.AMOUNT_MINOR, CASES.OPENED_AT, waitingProposalId())
                    .from(CASES.forceIndex(casesIndex)
                            .straightJoin(PAYMENTS)
                            .on(isPayment(CASES.CALLER, CASES.PAYMENT_ID))
                            .leftJoin(REFUND_JOBS)
                            .on(REFUND_JOBS.ID.eq(CASES.JOB_ID)))
                    .where(CASES.ACCEPTED.isFalse(), CASES.REASON.eq(reason), inReview.not(), whichCases, visible)
                    .and(IS_CASE_LISTED_BY_ITSELF)
                    .orderBy(CASES.OPENED_AT, CASES.JOB_ID)
                    .limit(WaitingRefunds.MAX_PER_GROUP));
        }
        Field<String> reason = DSL.when(inReview, REFUND_JOBS.REVIEW_REASON.coerce(String.class))
                .when(
                        REFUND_JOBS.WAITS_FOR.eq(WaitsFor.Simple.TOP_UP),
                        DSL.inline(ReviewReason.INSUFFICIENT_BALANCE.word()))
                .when(
                        DSL.and(
                                REFUND_JOBS.WAITS_FOR.eq(WaitsFor.Simple.UNPAID),
                                REFUND_JOBS.REJECTED.isTrue(),
                                REFUND_JOBS.FAILURE_CODE.eq(OpenReview.BALANCE_CHANGED)),
                        DSL.inline(OpenReview.BALANCE_CHANGED))
                .otherwise(REFUND_JOBS.WAITS_FOR.coerce(String.class));
        Field<Long> proposal = DSL.when(inReview, waitingProposalId())
                .when(REFUND_JOBS.WAITS_FOR.eq(new WaitsFor.Held(HoldReason.APPROVAL)), SEND_PROPOSAL_ID);
        Field<Long> amount = DSL.coalesce(
                DSL.when(REFUND_JOBS.WAITS_FOR.in(WaitsFor.followUps()), restOfItem()), REFUND_JOBS.AMOUNT_MINOR);
        return all.unionAll(selectOpenReview(reason, amount, REFUND_JOBS.WAITING_SINCE, proposal)
                        .from(WaitingRefunds.joinRefunds(refunds)
                                .straightJoin(PAYMENTS)
                                .on(isPayment(REFUND_JOBS.CALLER, REFUND_JOBS.PAYMENT_ID)))
                        .where(inReview.or(REFUND_JOBS.WAITS_FOR.in(otherWaits)), IS_WAIT_LISTED_BY_ITSELF, visible))
                .asTable("reviews");
    }

    /**
     * What is left of the selected refund, which ended unpaid; null if nothing is. Refunds that were made from a part of it do not count,
     * because each is listed by itself if it fails. Nor does the money about which operators have answered {@code already_paid}.
     */
    private static Field<Long> restOfItem() {
        Field<Long> seenBefore = DSL.field(DSL.select(REVIEW_RESOLUTIONS.SEEN_MINOR)
                .from(REVIEW_RESOLUTIONS.forceIndex("ix_review_resolutions_job"))
                .where(
                        REVIEW_RESOLUTIONS.JOB_ID.eq(REFUND_JOBS.ID),
                        REVIEW_RESOLUTIONS.RESOLUTION.eq(Resolution.ALREADY_PAID),
                        REVIEW_RESOLUTIONS.APPLIED_AT.isNotNull())
                .orderBy(REVIEW_RESOLUTIONS.ID.desc())
                .limit(1));
        Field<Long> covered = DSL.when(
                        REFUND_JOBS.STATE.eq(RefundState.PAID_ANOTHER_WAY),
                        DSL.greatest(REFUND_JOBS.SEEN_MINOR.minus(seenBefore), DSL.inline(0L)))
                .otherwise(0L);
        Field<Long> rest = REFUND_JOBS
                .AMOUNT_MINOR
                .minus(covered)
                .minus(Jobs.madeFromMinor(REFUND_JOBS.CALLER, REFUND_JOBS.PAYMENT_ID, REFUND_JOBS.OPERATION_KEY));
        return DSL.nullif(DSL.greatest(rest, DSL.inline(0L)), DSL.inline(0L));
    }

    /** A proposal as its approver sees it; only its {@code status} changes. {@code operationKey} is null if it is about a payment.
     * {@code effect} is text such as {@code send 15.00 EUR}. {@code effectKind}, {@code effectMinor} and {@code effectCurrency} are its
     * parts, and are null for {@code Resolution.SEND}.
     */
    public record ProposalSummary(
            long id,
            String caller,
            @Nullable String operationKey,
            String paymentId,
            String provider,
            Resolution resolution,
            String effect,
            @Nullable MoneyEffect effectKind,
            @Nullable Long effectMinor,
            @Nullable String effectCurrency,
            @Nullable String providerRefundId,
            String evidence,
            String reason,
            String proposedBy,
            Instant proposedAt,
            ProposalStatus status) {}

    /** The proposals with these ids, waiting or not, the oldest first. */
    public List<ProposalSummary> proposals(Scope scope, List<Long> ids) {
        return transactions.read(
                tx -> tx.select(REVIEW_RESOLUTIONS.asterisk(), PAYMENTS.PROVIDER, REFUND_JOBS.OPERATION_KEY)
                        .from(REVIEW_RESOLUTIONS)
                        .join(PAYMENTS)
                        .on(isPayment(REVIEW_RESOLUTIONS.CALLER, REVIEW_RESOLUTIONS.PAYMENT_ID))
                        .leftJoin(REFUND_JOBS)
                        .on(REFUND_JOBS.ID.eq(REVIEW_RESOLUTIONS.JOB_ID))
                        .where(REVIEW_RESOLUTIONS.ID.in(ids), scope.includes(PAYMENTS.CALLER))
                        .orderBy(REVIEW_RESOLUTIONS.ID)
                        .fetchInto(ProposalSummary.class));
    }

    /** A page of open orphans, oldest first; empty only at the end. {@code after} is the {@code next} of the previous page, or 0. */
    public Orphans.Page orphans(long after, int limit) {
        return transactions.read(tx -> {
            Orphans.Page page = Orphans.page(tx, after, limit);
            while (page.items().isEmpty() && page.next() != null) {
                page = Orphans.page(tx, page.next(), limit);
            }
            return page;
        });
    }

    /** The oldest {@code limit} open orphans among the newest {@link Orphans#SCAN_LIMIT} provider reports that have no refund of ours. */
    public List<Orphan> recentOrphans(int limit) {
        return transactions.read(
                tx -> Orphans.page(tx, Orphans.idBeforeRecentScan(tx), limit).items());
    }

    /** Takes these orphans off the list, but keeps the stored reports. Skips ids that are not open. Returns how many it dismissed. */
    public int dismissOrphans(List<Long> ids, String operator, String reason) {
        return transactions.write(tx -> Orphans.dismiss(tx, ids, operator, reason));
    }

    private static SelectSelectStep<Record> selectOpenReview(
            Field<String> reason, Field<Long> amount, Field<Instant> since, Field<Long> proposal) {
        return DSL.select(List.of(
                DSL.coalesce(REFUND_JOBS.ID, DSL.inline(0L)).as("id"),
                PAYMENTS.CALLER,
                REFUND_JOBS.OPERATION_KEY,
                PAYMENTS.PAYMENT_ID,
                PAYMENTS.PROVIDER,
                amount.as("amount_minor"),
                PAYMENTS.CURRENCY,
                REFUND_JOBS.STATE,
                reason.as("reason"),
                DSL.coalesce(REFUND_JOBS.ATTEMPT, DSL.inline(0L)).as("attempt"),
                since.as("since"),
                DSL.field("TIMESTAMPDIFF(SECOND, {0}, {1})", Long.class, since, DatabaseClock.NOW)
                        .as("age_seconds"),
                proposal.as("awaiting_approval")));
    }

    /** A subquery for the id of the waiting proposal about the selected refund or payment. */
    private static Field<Long> waitingProposalId() {
        return DSL.field(DSL.select(DSL.max(REVIEW_RESOLUTIONS.ID))
                .from(REVIEW_RESOLUTIONS)
                .where(isPayment(REVIEW_RESOLUTIONS.CALLER, REVIEW_RESOLUTIONS.PAYMENT_ID))
                .and(REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.WAITING))
                .and(REVIEW_RESOLUTIONS.JOB_ID.isNotDistinctFrom(REFUND_JOBS.ID))
                .and(REVIEW_RESOLUTIONS.ATTEMPT.isNotDistinctFrom(REFUND_JOBS.ATTEMPT)));
    }
}
