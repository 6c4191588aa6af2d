package dev.refundfence.store.query;

import static dev.refundfence.schema.Tables.OPERATOR_ACTIONS;
import static dev.refundfence.schema.Tables.PAYMENTS;
import static dev.refundfence.schema.Tables.PROVIDER_OBSERVATIONS;
import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static dev.refundfence.schema.Tables.REFUND_TRANSITIONS;
import static dev.refundfence.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.schema.Tables.UNREAD_EVIDENCE;

import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundState;
import dev.refundfence.rules.Hold;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.database.OperatorActions;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.evidence.ObservationLog;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.RefundHistory;
import dev.refundfence.store.job.Waits;
import dev.refundfence.store.review.OtherRefunds;
import dev.refundfence.store.review.Reviews;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Record2;
import org.jooq.Records;
import org.jooq.SelectField;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/** Reads refunds for operators and callers. No decision is based on these reads. Thread-safe. */
public final class RefundQueries {

    /** The maximum number of rows in a page. */
    public static final int LONGEST_PAGE = 500;

    // The most rows in one list of the details. More than this indicates a fault; inspect the database then.
    private static final int MAX_DETAIL_ROWS = 1_000;

    /** The newest bank reference that the provider reported for a refund. */
    private static final Field<String> BANK_REFERENCE = DSL.field(DSL.select(PROVIDER_OBSERVATIONS.BANK_REFERENCE)
            .from(PROVIDER_OBSERVATIONS)
            .where(PROVIDER_OBSERVATIONS.PROVIDER.eq(REFUND_JOBS.PROVIDER))
            .and(PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT.eq(REFUND_JOBS.PROVIDER_ACCOUNT))
            .and(PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID.eq(REFUND_JOBS.PROVIDER_REFUND_ID))
            .orderBy(DSL.field(PROVIDER_OBSERVATIONS.BANK_REFERENCE.isNull()), PROVIDER_OBSERVATIONS.ID.desc())
            .limit(DSL.inline(1)));

    /** Selects a {@link RefundDetails.Refund} as one field. */
    static final SelectField<RefundDetails.Refund> REFUND = DSL.row(
                    REFUND_JOBS.OPERATION_KEY,
                    REFUND_JOBS.SCOPE,
                    REFUND_JOBS.PAYMENT_ID,
                    REFUND_JOBS.PROVIDER,
                    REFUND_JOBS.AMOUNT_MINOR,
                    REFUND_JOBS.MOVED_MINOR,
                    REFUND_JOBS.MOVED_CURRENCY,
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

    private static final SelectField<Ordered> ORDERED = DSL.row(
                    REFUND, REFUND_JOBS.REASON, REFUND_JOBS.METADATA, REFUND_JOBS.BULK)
            .mapping(RefundQueries::ordered);

    private final Transactions transactions;

    public RefundQueries(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * Selects a page of refunds, newest first.
     *
     * @param scope the caller
     * @param state only those in this state; null for all
     * @param paymentId only those of this payment; null for all
     * @param provider only those of this provider; null for all
     * @param providerRefundId only those that the provider knows by this id; null for all
     * @param bankReference only those with this bank reference; null for all
     * @param before only those with a lower id; null for the first page
     * @param limit the page size, 1 to {@link #LONGEST_PAGE}
     */
    public record Page(
            Scope scope,
            @Nullable RefundState state,
            @Nullable String paymentId,
            @Nullable String provider,
            @Nullable String providerRefundId,
            @Nullable String bankReference,
            @Nullable Long before,
            int limit) {}

    /** A page. {@code next} is the {@code before} of the next page; null on the last. */
    public record Listing(List<Ordered> items, @Nullable Long next) {}

    /** A refund with its caller's reason and metadata, which may hold personal data. */
    public record Ordered(RefundDetails.Refund refund, RefundRequest.Extras extras) {}

    /** The refund; null if this caller has none with that key. */
    public RefundDetails.@Nullable Refund find(RefundKey key) {
        return transactions.read(
                sql -> sql.select(REFUND).from(REFUND_JOBS).where(Jobs.is(key)).fetchOne(Record1::value1));
    }

    /** As {@link #find}, for the refund's caller. */
    public @Nullable Ordered findOrdered(RefundKey key) {
        return transactions.read(
                sql -> sql.select(ORDERED).from(REFUND_JOBS).where(Jobs.is(key)).fetchOne(Record1::value1));
    }

    private static Ordered ordered(
            RefundDetails.Refund refund, @Nullable String reason, @Nullable String metadata, Boolean bulk) {
        return new Ordered(
                refund, new RefundRequest.Extras(reason, Jobs.metadata(refund.operationKey(), metadata), bulk));
    }

    /** Everything about that refund; null if there is none. */
    public @Nullable RefundDetails details(RefundKey key) {
        return transactions.read(sql -> {
            RefundJobsRecord refund = Jobs.find(sql, key);
            return refund == null ? null : details(sql, refund);
        });
    }

    /**
     * What the desk shows beside a refund's {@link RefundDetails}.
     *
     * @param reason the caller's free text; null if none
     * @param providerPaymentId the provider's id of the payment; null if the payment is not registered
     * @param handledBy who dealt with the refund's return; null, like the next two, if nobody has
     */
    public record Background(
            @Nullable String reason,
            @Nullable String providerPaymentId,
            @Nullable String handledBy,
            @Nullable String handledHow,
            @Nullable Instant handledAt) {}

    /** Whether a send of this stored refund may be among commits that the database has lost. */
    public boolean mayHaveLostSend(RefundKey key) {
        return transactions.read(sql -> {
            RefundJobsRecord job = Objects.requireNonNull(Jobs.find(sql, key));
            return RefundHistory.read(sql, job).facts().trust().mayHaveLostSend();
        });
    }

    /** The background of a refund that is stored. */
    public Background background(RefundKey key) {
        return transactions.read(sql -> sql.select(
                        REFUND_JOBS.REASON,
                        PAYMENTS.PROVIDER_PAYMENT_ID,
                        OPERATOR_ACTIONS.OPERATOR,
                        OPERATOR_ACTIONS.REASON,
                        OPERATOR_ACTIONS.AT)
                .from(REFUND_JOBS)
                .leftJoin(PAYMENTS)
                .on(PAYMENTS.SCOPE.eq(REFUND_JOBS.SCOPE), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID))
                .leftJoin(OPERATOR_ACTIONS.forceIndex("ix_operator_actions_refund"))
                .on(
                        OPERATOR_ACTIONS.OPERATION_KEY.eq(key.operationKey().value()),
                        OPERATOR_ACTIONS.SCOPE.eq(key.scope().value()),
                        OPERATOR_ACTIONS.ACTION.eq(OperatorActions.Kind.HANDLE_RETURN.word()))
                .where(Jobs.is(key))
                .orderBy(OPERATOR_ACTIONS.ID.desc())
                .limit(1)
                .fetchSingle(Records.mapping(Background::new)));
    }

    /** At most {@code limit} refunds in review whose id is above {@code afterId}, by id. */
    public SortedMap<Long, RefundRequest> inReview(long afterId, int limit) {
        Map<Long, RefundRequest> page =
                transactions.read(sql -> sql.selectFrom(REFUND_JOBS.forceIndex("ix_refund_jobs_state"))
                        .where(REFUND_JOBS.STATE.eq(RefundState.MANUAL_REVIEW.word()), REFUND_JOBS.ID.gt(afterId))
                        .orderBy(REFUND_JOBS.ID)
                        .limit(limit)
                        .fetchMap(REFUND_JOBS.ID, Jobs::request));
        return new TreeMap<>(page);
    }

    /** The request of a refund that is stored, for starting its workflow. */
    public RefundRequest request(RefundKey key) {
        return transactions.read(
                sql -> Jobs.request(Objects.requireNonNull(Jobs.find(sql, key), "refunds are never deleted")));
    }

    /** A page of a caller's refunds. */
    public Listing list(Page page) {
        return transactions.read(sql -> {
            Long lowest = lowestIdToRead(sql, page);
            // One extra row shows whether another page follows.
            Map<Long, Ordered> found = sql.select(REFUND_JOBS.ID, ORDERED)
                    .from(index(page))
                    .where(which(page), RefundSearch.equalIfGiven(REFUND_JOBS.PROVIDER, page.provider()))
                    .and(lowest == null ? DSL.noCondition() : REFUND_JOBS.ID.ge(lowest))
                    .orderBy(REFUND_JOBS.ID.desc())
                    .limit(page.limit() + 1)
                    .fetchMap(Record2::value1, Record2::value2);
            List<Long> ids = found.keySet().stream().limit(page.limit()).toList();
            return new Listing(
                    ids.stream().map(found::get).toList(), found.size() > page.limit() ? ids.getLast() : lowest);
        });
    }

    // No index has a caller's refunds by provider, so one page searches only a window of them. Null if the page may
    // read to the end.
    private static @Nullable Long lowestIdToRead(DSLContext sql, Page page) {
        return page.provider() == null
                ? null
                : sql.select(REFUND_JOBS.ID)
                        .from(index(page))
                        .where(which(page))
                        .orderBy(REFUND_JOBS.ID.desc())
                        .offset(Candidates.ADJACENT)
                        .limit(1)
                        .fetchOne(REFUND_JOBS.ID);
    }

    // Left to itself, the server may read all of the caller's refunds because that saves it a sort.
    private static Table<?> index(Page page) {
        if (page.paymentId() != null) {
            return REFUND_JOBS.forceIndex("ix_refund_jobs_payment");
        }
        if (page.providerRefundId() != null || page.bankReference() != null) {
            return REFUND_JOBS.forceIndex("ix_refund_jobs_find_by_provider_id");
        }
        return REFUND_JOBS.forceIndex(page.state() == null ? "ix_refund_jobs_scope" : "ix_refund_jobs_scope_state");
    }

    /** The payment's refunds that are paid or may be: those of {@code firstMinor}, then closed ones, then the largest. */
    public List<RefundDetails.Refund> paidOrOpen(Scope scope, String paymentId, long firstMinor, int limit) {
        return transactions.read(sql -> sql.select(REFUND)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_payment"))
                .where(REFUND_JOBS.SCOPE.eq(scope.value()), REFUND_JOBS.PAYMENT_ID.eq(paymentId))
                .and(OtherRefunds.MAY_BE_PAID)
                .orderBy(
                        DSL.field(REFUND_JOBS.AMOUNT_MINOR.ne(firstMinor)),
                        DSL.field(REFUND_JOBS.CLOSED_AT.isNull()),
                        REFUND_JOBS.AMOUNT_MINOR.desc(),
                        REFUND_JOBS.ID.desc())
                .limit(limit)
                .fetch(Record1::value1));
    }

    private static Condition which(Page page) {
        Condition which = REFUND_JOBS.SCOPE.eq(page.scope().value());
        if (page.state() != null) {
            which = which.and(REFUND_JOBS.STATE.eq(page.state().word()));
        }
        if (page.paymentId() != null) {
            which = which.and(REFUND_JOBS.PAYMENT_ID.eq(page.paymentId()));
        }
        if (page.providerRefundId() != null) {
            which = which.and(REFUND_JOBS.PROVIDER_REFUND_ID.eq(page.providerRefundId()));
        }
        if (page.bankReference() != null) {
            which = which.and(
                    DSL.row(REFUND_JOBS.PROVIDER, REFUND_JOBS.PROVIDER_ACCOUNT, REFUND_JOBS.PROVIDER_REFUND_ID)
                            .in(DSL.select(
                                            PROVIDER_OBSERVATIONS.PROVIDER,
                                            PROVIDER_OBSERVATIONS.PROVIDER_ACCOUNT,
                                            PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID)
                                    .from(PROVIDER_OBSERVATIONS)
                                    .where(PROVIDER_OBSERVATIONS.BANK_REFERENCE.eq(page.bankReference()))));
        }
        return page.before() == null ? which : which.and(REFUND_JOBS.ID.lt(page.before()));
    }

    private static RefundDetails details(DSLContext sql, RefundJobsRecord row) {
        long jobId = row.getId();
        var claims = claims(sql, jobId);
        var evidence = evidence(sql, jobId);
        var transitions = transitions(sql, jobId);
        var resolutions = resolutions(sql, REVIEW_RESOLUTIONS.JOB_ID.eq(jobId));
        // The row is read last. A page with an old state and the newest history would never be told that it is out of
        // date.
        return new RefundDetails(
                sql.select(REFUND)
                        .from(REFUND_JOBS)
                        .where(REFUND_JOBS.ID.eq(jobId))
                        .fetchSingle(Record1::value1),
                claims,
                evidence,
                transitions,
                resolutions,
                Optional.ofNullable(Waits.hold(row)).map(Hold::word).orElse(null),
                row.getCancelRequested(),
                row.getRequestedBy());
    }

    private static List<RefundDetails.Claim> claims(DSLContext sql, long jobId) {
        return sql.select(
                        REFUND_ATTEMPTS.ATTEMPT,
                        REFUND_ATTEMPTS.KIND,
                        REFUND_ATTEMPTS.CLAIMED_AT,
                        REFUND_ATTEMPTS.CALLED_AT,
                        REFUND_ATTEMPTS.OUTCOME,
                        REFUND_ATTEMPTS.ENDED_AT,
                        REFUND_ATTEMPTS.ENDED_AS,
                        REFUND_ATTEMPTS.WORKER,
                        REFUND_ATTEMPTS.REFUNDED_MINOR,
                        REFUND_ATTEMPTS.PAYMENT_READ)
                .from(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.eq(jobId))
                .orderBy(REFUND_ATTEMPTS.ATTEMPT)
                .limit(MAX_DETAIL_ROWS)
                .fetch(Records.mapping(RefundDetails.Claim::new));
    }

    private static List<RefundDetails.Observation> evidence(DSLContext sql, long jobId) {
        return sql.select(
                        PROVIDER_OBSERVATIONS.ID,
                        PROVIDER_OBSERVATIONS.KIND,
                        PROVIDER_OBSERVATIONS.ATTEMPT,
                        PROVIDER_OBSERVATIONS.OUTCOME,
                        PROVIDER_OBSERVATIONS.DETAIL,
                        PROVIDER_OBSERVATIONS.REASON,
                        PROVIDER_OBSERVATIONS.PROVIDER_REFUND_ID,
                        PROVIDER_OBSERVATIONS.STATUS_WORD,
                        PROVIDER_OBSERVATIONS.AMOUNT_MINOR,
                        PROVIDER_OBSERVATIONS.CURRENCY,
                        PROVIDER_OBSERVATIONS.VERIFIED,
                        DSL.field(DSL.exists(DSL.selectOne()
                                .from(UNREAD_EVIDENCE)
                                .where(UNREAD_EVIDENCE.JOB_ID.eq(jobId))
                                .and(UNREAD_EVIDENCE.OBSERVATION_ID.eq(PROVIDER_OBSERVATIONS.ID)))),
                        PROVIDER_OBSERVATIONS.RECEIVED_AT,
                        DSL.left(PROVIDER_OBSERVATIONS.PAYLOAD, Reviews.LONGEST_PAYLOAD))
                .from(PROVIDER_OBSERVATIONS)
                .where(ObservationLog.isAbout(jobId))
                .orderBy(PROVIDER_OBSERVATIONS.ID)
                .limit(MAX_DETAIL_ROWS)
                .fetch(Records.mapping(RefundDetails.Observation::new));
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
                .limit(MAX_DETAIL_ROWS)
                .fetch(Records.mapping(RefundDetails.Transition::new));
    }

    static List<RefundDetails.Resolved> resolutions(DSLContext sql, Condition which) {
        return sql.select(
                        REVIEW_RESOLUTIONS.ID,
                        REVIEW_RESOLUTIONS.ATTEMPT,
                        REVIEW_RESOLUTIONS.RESOLUTION,
                        REVIEW_RESOLUTIONS.STATUS,
                        REVIEW_RESOLUTIONS.EFFECT,
                        REVIEW_RESOLUTIONS.EVIDENCE,
                        REVIEW_RESOLUTIONS.REASON,
                        REVIEW_RESOLUTIONS.PROVIDER_REFUND_ID,
                        REVIEW_RESOLUTIONS.MOVED_MINOR,
                        REVIEW_RESOLUTIONS.OUTFLOW_ID,
                        REVIEW_RESOLUTIONS.DISPUTE_ID,
                        REVIEW_RESOLUTIONS.PROPOSED_BY,
                        REVIEW_RESOLUTIONS.PROPOSED_AT,
                        REVIEW_RESOLUTIONS.APPROVED_BY,
                        REVIEW_RESOLUTIONS.APPROVED_AT,
                        REVIEW_RESOLUTIONS.APPLIED_AT)
                .from(REVIEW_RESOLUTIONS)
                .where(which)
                // The newest is the one to approve, so the limit must not drop it.
                .orderBy(REVIEW_RESOLUTIONS.ID.desc())
                .limit(MAX_DETAIL_ROWS)
                .fetch(Records.mapping(RefundDetails.Resolved::new))
                .reversed();
    }
}
