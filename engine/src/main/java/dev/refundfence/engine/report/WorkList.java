package dev.refundfence.engine.report;

import static dev.refundfence.engine.db.Filters.equalIfGiven;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.db.OperatorActions.Action;
import dev.refundfence.engine.db.OperatorActions.Kind;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.refund.WaitingRefunds;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jooq.Field;
import org.jooq.OrderField;
import org.jooq.Record1;
import org.jooq.Records;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The operators' inbox: refunds in manual review, questions about a payment's money, decisions that await approval, refunds that ended unpaid,
 * and refunds that bounced or wait for an approval, a dispute, a seller or funds. It has the {@link WaitingRefunds#MAX_PER_GROUP} oldest entries of each cause and
 * provider; later ones appear as these are dealt with. Thread-safe.
 */
public record WorkList(Transactions transactions) {
    /** The {@link OpenReview#cause} of a refund that the provider has rejected or queued because the merchant's balance there is too low. */
    public static final String LOW_BALANCE = ReviewReason.INSUFFICIENT_BALANCE.word();

    private static final Set<WaitsFor> LISTED_WAIT_REASONS = Set.of(
            WaitsFor.Simple.RETURNED,
            WaitsFor.Simple.UNPAID,
            WaitsFor.Simple.REOPENED,
            new WaitsFor.Held(HoldReason.APPROVAL),
            new WaitsFor.Held(HoldReason.DISPUTED),
            WaitsFor.Simple.TOP_UP,
            WaitsFor.Simple.SELLER_BALANCE_LOW,
            new WaitsFor.Stopped(StopReason.SELLER_DISCONNECTED));

    private static final Field<Long> ID = DSL.field(DSL.name("id"), Long.class);
    private static final Field<Long> AMOUNT = DSL.field(DSL.name("amount_minor"), Long.class);
    private static final Field<String> CURRENCY = DSL.field(DSL.name("currency"), String.class);
    private static final Field<Instant> SINCE = DSL.field(DSL.name("since"), REFUND_JOBS.WAITING_SINCE.getDataType());
    private static final Field<String> PROVIDER = DSL.field(DSL.name("provider"), String.class);
    private static final Field<String> REASON = DSL.field(DSL.name("reason"), String.class);
    // The heading under which an entry is listed, computed in SQL. It must agree with OpenReview.cause().
    private static final Field<String> CAUSE = DSL.when(
                    DSL.field(DSL.name("awaiting_approval")).isNull().or(REASON.eq(DSL.inline(Reviews.HELD_APPROVAL))),
                    REASON)
            .otherwise(DSL.inline(OpenReview.PROPOSED));

    /** The refunds of one cause in one currency. {@code minor}: their sum. */
    public record Total(String cause, String currency, int count, BigDecimal minor) {}

    /** The order of the inbox. Among equal entries, the longest waiting comes first. */
    public enum SortOrder {
        /** The longest waiting first. */
        AGE,
        /** By currency, and within a currency the largest amount first. We know no exchange rates. */
        MONEY,
        CAUSE
    }

    /** A page of the list. {@code cause}: null for all. */
    public List<OpenReview> page(Scope scope, @Nullable String cause, SortOrder order, int offset, int limit) {
        List<OrderField<?>> fields = switch (order) {
            case AGE -> List.of(SINCE, ID);
            case MONEY -> List.of(CURRENCY, AMOUNT.desc(), SINCE, ID);
            case CAUSE -> List.of(CAUSE, SINCE, ID);
        };
        return transactions.read(
                tx -> tx.selectFrom(Reviews.oldestOpenReviews(scope, tx, LISTED_WAIT_REASONS, null, null))
                        .where(equalIfGiven(CAUSE, cause))
                        .orderBy(fields)
                        .limit(limit)
                        .offset(offset)
                        .fetchInto(OpenReview.class));
    }

    /** The longest waiting of a batch's refunds that are in manual review for this reason, and about which no decision awaits approval. */
    public List<OpenReview> reviewsOfBatch(Scope scope, long batchId, String reason, int limit) {
        Select<Record1<Long>> refunds = DSL.select(REFUND_JOBS.ID)
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_batch"))
                .where(REFUND_JOBS.BATCH_ID.eq(batchId), REFUND_JOBS.CLOSED_AT.isNull())
                .and(REFUND_JOBS.BATCH_STATUS.eq(WaitsFor.Review.PREFIX + reason))
                .orderBy(REFUND_JOBS.ID)
                .limit(WaitingRefunds.MAX_PER_GROUP);
        return transactions.read(tx -> tx.selectFrom(Reviews.manualReviewsAmong(scope, refunds))
                .where(CAUSE.eq(reason))
                .orderBy(SINCE, ID)
                .limit(limit)
                .fetchInto(OpenReview.class));
    }

    /**
     * A page of the entries that wait for a decision or an approval, the oldest first. Unlike {@link #page}, this reaches any number of
     * entries, because it reads from {@code after} on. A null filter selects all.
     */
    public List<OpenReview> awaitingDecision(
            Scope scope, @Nullable String reason, @Nullable String provider, @Nullable PageCursor after, int limit) {
        return transactions.read(tx -> tx.selectFrom(Reviews.oldestOpenReviews(
                        scope, tx, Set.of(new WaitsFor.Held(HoldReason.APPROVAL)), provider, after))
                .where(equalIfGiven(REASON, reason), equalIfGiven(PROVIDER, provider))
                .and(PageCursor.newerThan(after, SINCE, ID))
                .orderBy(SINCE, ID)
                .limit(limit)
                .fetchInto(OpenReview.class));
    }

    public List<Total> totals(Scope scope) {
        Field<String> cause = CAUSE.as("cause");
        return transactions.read(tx -> tx.select(cause, CURRENCY, DSL.count(), DSL.sum(AMOUNT))
                .from(Reviews.oldestOpenReviews(scope, tx, LISTED_WAIT_REASONS, null, null))
                .groupBy(cause, CURRENCY)
                .orderBy(cause, CURRENCY)
                .fetch(Records.mapping(Total::new)));
    }

    /** Takes returned and unpaid refunds off the list, and writes the audit log. Ignores ids of other refunds. Returns how many it took off. */
    public int markHandled(Scope scope, List<Long> ids, String operator, String reason) {
        return transactions.write(tx -> {
            List<Refund> open = tx.selectFrom(REFUND_JOBS)
                    .where(REFUND_JOBS.ID.in(ids), REFUND_JOBS.WAITS_FOR.in(WaitsFor.followUps()))
                    .and(scope.includes(REFUND_JOBS.CALLER))
                    .orderBy(REFUND_JOBS.ID)
                    .fetch(Jobs::toRefund);
            int handled = 0;
            for (Refund row : open) {
                if (UnclaimedRefund.markHandled(tx, row.id())) {
                    OperatorActions.record(
                            tx, new Action(operator, Kind.HANDLE_RETURN, row.actionTarget(), null, reason));
                    handled++;
                }
            }
            return handled;
        });
    }
}
