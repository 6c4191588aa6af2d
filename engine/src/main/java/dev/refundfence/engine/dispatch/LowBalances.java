package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.schema.Tables.PAYMENTS;
import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.refund.WaitingRefunds;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record1;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * The refunds that are waiting because the merchant's or the seller's balance at the provider is too low.
 *
 * <p>If the provider declined such a refund, the refund is in review as {@code insufficient_balance} or {@code seller_balance_low}. If the
 * provider queued it, we poll it as usual, because the provider pays it automatically after a top-up.
 *
 * <p>When an operator reports a top-up, we write one row, however many refunds are waiting. A periodic task then releases the refunds page
 * by page, and continues after a crash. A released refund must pass the send rules again, and waits again if the balance is still too low.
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

    // A refund stays in review while an operator's decision on it awaits approval. The send rules would stop the refund
    // anyway, and the decision could then no longer be approved.
    private static final Condition IS_DECLINED_AND_UNDECIDED = REFUND_JOBS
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

    /** The operator who reported the top-up that releases the refund; null if no top-up releases it. */
    private static final Field<String> RELEASING_OPERATOR = DSL.field(DSL.select(PROVIDER_CONTROLS.TOPPED_UP_BY)
            .from(PROVIDER_CONTROLS)
            .where(PROVIDER_CONTROLS.PROVIDER.eq(REFUND_JOBS.PROVIDER))
            .and(REFUND_JOBS.WAITS_FOR.in(LOW_BALANCE_WAITS))
            .and(REFUND_JOBS.WAITING_SINCE.le(PROVIDER_CONTROLS.TOPPED_UP_AT))
            .and(IS_DECLINED_AND_UNDECIDED.or(IS_QUEUED_AND_UNPOLLED_SINCE_TOP_UP)));

    private final Transactions transactions;
    private final WaitingRefunds.GroupScans waitingRefundScan =
            new WaitingRefunds.GroupScans(LowBalances::waitsForTopUp);

    public LowBalances(Transactions transactions) {
        this.transactions = transactions;
    }

    /**
     * The refunds in one currency that wait for a top-up of one balance.
     *
     * @param missingMinor the total of the waiting refunds, in minor units. The remaining balance is not subtracted, so a smaller top-up
     *     may be enough
     * @param since when the oldest of these refunds was sent, in UTC
     * @param ofSeller whether the balance belongs to a seller, and not to the merchant
     * @param seller that seller; null for the merchant, and for payments that specify no seller, such as Stripe's destination charges
     */
    public record LowBalance(
            String provider,
            String currency,
            int refunds,
            long missingMinor,
            Instant since,
            boolean ofSeller,
            @Nullable String seller) {}

    /**
     * Returns the exact totals by provider, currency and seller; empty if no refund is waiting. Reads only the refunds that wait for a
     * top-up.
     */
    public List<LowBalance> list() {
        return transactions.read(tx -> sumByBalance(
                tx,
                WaitingRefunds.longestWaitingIds(
                        tx, LowBalances::waitsForTopUp, DSL.noCondition(), Integer.MAX_VALUE)));
    }

    /**
     * A cheaper {@link #list} for metrics, which counts at most {@link WaitingRefunds#MAX_PER_GROUP} refunds per provider and kind of wait.
     */
    public static List<LowBalance> listCapped(Tx tx) {
        return sumByBalance(tx, WaitingRefunds.longestWaitingIds(tx, LowBalances::waitsForTopUp));
    }

    private static List<LowBalance> sumByBalance(Tx tx, Select<Record1<Long>> refunds) {
        Field<Boolean> ofSeller =
                DSL.field(REFUND_JOBS.WAITS_FOR.in(SELLER_WAITS)).as("of_seller");
        return tx.select(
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
     * Releases the refunds that were sent before their provider's last top-up, and returns their IDs. A declined refund is sent again, and
     * a queued refund is polled immediately. Each call continues where the previous one stopped, and releases at most {@code limit} refunds
     * per provider and kind of wait.
     */
    public List<Long> releaseToppedUp(int limit) {
        return transactions.read(tx -> waitingRefundScan.next(tx, RELEASING_OPERATOR.isNotNull(), limit)).stream()
                .filter(id -> transactions.write(tx -> release(LockedRefund.lock(tx, id))))
                .toList();
    }

    private static boolean release(LockedRefund refund) {
        Refund row = refund.row();
        // Check again under the lock, because another instance or an operator may have released the refund meanwhile.
        String operator = refund.tx
                .select(RELEASING_OPERATOR)
                .from(REFUND_JOBS)
                .where(REFUND_JOBS.ID.eq(row.id()))
                .fetchOne(RELEASING_OPERATOR);
        if (operator == null) {
            return false;
        }

        if (refund.state() == RefundState.MANUAL_REVIEW) {
            new UnclaimedRefund(refund, operator, "send: the balance was topped up").sendAfterTopUp();
        } else {
            refund.bringForward(refund.now());
        }
        return true;
    }
}
