package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The refunds that wait because the merchant's balance at their provider, or their seller's, is too low. If the provider has rejected such
 * a refund, it is in review as {@code insufficient_balance} or {@code seller_balance_low}. If the provider has queued it, it is polled as usual, because the provider pays it by itself
 * after a top-up.
 *
 * <p>An operator reports a top-up with one write to the provider's controls, however many refunds wait. A periodic task then releases them
 * page by page, also after a crash. A released refund passes every check of a send again, and waits anew if the money is still not enough.
 * Thread-safe.
 */
public final class LowBalances {

    /** What a refund waits for while the merchant's own balance is too low. */
    public static final List<WaitsFor> MERCHANT_WAITS =
            List.of(WaitsFor.Simple.TOP_UP, new WaitsFor.Review(ReviewReason.INSUFFICIENT_BALANCE));

    private static final List<WaitsFor> SELLER_WAITS =
            List.of(WaitsFor.Simple.SELLER_BALANCE_LOW, new WaitsFor.Review(ReviewReason.SELLER_BALANCE_LOW));
    private static final List<WaitsFor> LOW_BALANCE_WAITS =
            Stream.concat(MERCHANT_WAITS.stream(), SELLER_WAITS.stream()).toList();

    // A refund stays in review while an operator's decision on it awaits approval. The gate would stop it anyway, and
    // the decision could then no longer be approved.
    private static final Condition IS_REJECTED_AND_UNDECIDED = REFUND_JOBS
            .STATE
            .eq(RefundState.MANUAL_REVIEW)
            .andNotExists(DSL.selectOne()
                    .from(REVIEW_RESOLUTIONS)
                    .where(REVIEW_RESOLUTIONS.JOB_ID.eq(REFUND_JOBS.ID))
                    .and(REVIEW_RESOLUTIONS.ATTEMPT.eq(REFUND_JOBS.ATTEMPT))
                    .and(REVIEW_RESOLUTIONS.STATUS.eq(ProposalStatus.WAITING)));

    // A refund that the provider has queued is polled right after a top-up. Otherwise operators would see it as waiting
    // until its next regular poll, which may be hours away.
    private static final Condition IS_QUEUED_AND_UNPOLLED_SINCE_TOP_UP = REFUND_JOBS
            .STATE
            .eq(RefundState.READY)
            .and(REFUND_JOBS.NEXT_RUN_AT.gt(DatabaseClock.NOW))
            .and(REFUND_JOBS.UPDATED_AT.lt(PROVIDER_CONTROLS.TOPPED_UP_AT));

    /** The operator who has reported the top-up that releases the refund; null if none does. */
    private static final Field<String> RELEASING_OPERATOR = DSL.field(DSL.select(PROVIDER_CONTROLS.TOPPED_UP_BY)
            .from(PROVIDER_CONTROLS)
            .where(PROVIDER_CONTROLS.PROVIDER.eq(REFUND_JOBS.PROVIDER))
            .and(REFUND_JOBS.WAITS_FOR.in(LOW_BALANCE_WAITS))
            .and(REFUND_JOBS.WAITING_SINCE.le(PROVIDER_CONTROLS.TOPPED_UP_AT))
            .and(IS_REJECTED_AND_UNDECIDED.or(IS_QUEUED_AND_UNPOLLED_SINCE_TOP_UP)));

    private final Transactions transactions;
    private final WaitingRefunds.GroupScans waitingRefundScan =
            new WaitingRefunds.GroupScans(LowBalances::waitsForTopUp);

    public LowBalances(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * What waits for a top-up of one balance in one currency.
     *
     * @param missingMinor the sum of the waiting refunds, in minor units. It ignores what is left of the balance, so a smaller top-up may
     *     be enough
     * @param since when the oldest of them was sent, in UTC
     * @param ofSeller whether the balance is a seller's, and not the merchant's own
     * @param seller that seller; null for the merchant, and if the payments name none, as Stripe's destination charges do
     */
    public record LowBalance(
            String provider,
            String currency,
            int refunds,
            long missingMinor,
            Instant since,
            boolean ofSeller,
            @Nullable String seller) {}

    /** The exact sums by provider, currency and seller; empty if no refund waits. Reads every refund that waits for a top-up, and no other. */
    public List<LowBalance> list() {
        return transactions.read(sql -> sumByBalance(
                sql,
                WaitingRefunds.longestWaitingIds(
                        sql, LowBalances::waitsForTopUp, DSL.noCondition(), Integer.MAX_VALUE)));
    }

    /**
     * As {@link #list}, but cheap, for a metric: counts at most {@link WaitingRefunds#MAX_PER_GROUP} refunds per provider and kind of wait.
     */
    public static List<LowBalance> listCapped(DSLContext sql) {
        return sumByBalance(sql, WaitingRefunds.longestWaitingIds(sql, LowBalances::waitsForTopUp));
    }

    private static List<LowBalance> sumByBalance(DSLContext sql, Select<Record1<Long>> refunds) {
        Field<Boolean> ofSeller =
                DSL.field(REFUND_JOBS.WAITS_FOR.in(SELLER_WAITS)).as("of_seller");
        return sql.select(
                        REFUND_JOBS.PROVIDER,
                        REFUND_JOBS.CURRENCY,
                        DSL.count(),
                        DSL.sum(REFUND_JOBS.AMOUNT_MINOR),
                        DSL.min(REFUND_JOBS.WAITING_SINCE),
                        ofSeller,
                        PAYMENTS.SELLER)
                .from(WaitingRefunds.joinRefunds(refunds)
                        .straightJoin(PAYMENTS)
                        .on(PAYMENTS.CALLER.eq(REFUND_JOBS.CALLER), PAYMENTS.PAYMENT_ID.eq(REFUND_JOBS.PAYMENT_ID)))
                .where(REFUND_JOBS.WAITS_FOR.in(LOW_BALANCE_WAITS))
                .groupBy(REFUND_JOBS.PROVIDER, REFUND_JOBS.CURRENCY, ofSeller, PAYMENTS.SELLER)
                .orderBy(REFUND_JOBS.PROVIDER, REFUND_JOBS.CURRENCY, ofSeller, PAYMENTS.SELLER)
                .fetch(row -> new LowBalance(
                        row.value1(),
                        row.value2(),
                        row.value3(),
                        row.value4().longValue(),
                        row.value5(),
                        row.value6(),
                        row.value7()));
    }

    private static boolean waitsForTopUp(WaitingRefunds.Group group) {
        return LOW_BALANCE_WAITS.contains(group.waitsFor());
    }

    /**
     * Releases the refunds that were sent before their provider's last top-up: a rejected one is sent again, and a queued one is polled now.
     * Each call continues where the last one ended, and releases at most {@code limit} of each kind and provider. Returns their ids.
     */
    public List<Long> releaseToppedUp(int limit) {
        return transactions.read(sql -> waitingRefundScan.next(sql, RELEASING_OPERATOR.isNotNull(), limit)).stream()
                .filter(id -> transactions.write(sql -> release(LockedRefund.lock(sql, id))))
                .toList();
    }

    private static boolean release(LockedRefund refund) {
        RefundJobsRecord row = refund.row;
        // Check again under the lock, because another instance or an operator may have released the refund meanwhile.
        String operator = refund.sql
                .select(RELEASING_OPERATOR)
                .from(REFUND_JOBS)
                .where(REFUND_JOBS.ID.eq(row.getId()))
                .fetchOne(RELEASING_OPERATOR);
        if (operator == null) {
            return false;
        }

        if (refund.state() == RefundState.MANUAL_REVIEW) {
            new UnclaimedRefund(refund, operator, "send: the balance was topped up").sendAfterTopUp();
        } else {
            row.setNextRunAt(refund.now());
            refund.saveSchedule();
        }
        return true;
    }
}
