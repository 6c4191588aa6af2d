package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.dispatch.rules.Slowdown;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.schema.tables.records.ProviderControlsRecord;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.refund.RefundState;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Estimates a waiting refund's place in its queue and when it will be sent to the provider. For display only.
 *
 * <p>For example, a refund is number 3,000 in its queue, a send takes two requests, and the provider allows 50 requests a second. The
 * refund is expected in two minutes. Other queues, lookups, a slow provider and many refunds of its own payment make the send later
 * than that. Thread-safe.
 */
public record QueuePositions(Transactions transactions, ProviderDirectory providers) {

    /** Counting stops at this position. A refund that is further back is reported with this position too. */
    public static final int MAX_POSITION = 10_000;

    /**
     * A refund's place among its caller's single or bulk refunds at the same provider account.
     *
     * @param position 1 for the next to be sent; at most {@link #MAX_POSITION}
     * @param expectedSendAt by the database's clock; null if sends are paused or stopped by the circuit breaker, if the provider is not
     *     configured, or at {@link #MAX_POSITION}
     */
    public record QueuePosition(long position, @Nullable Instant expectedSendAt) {

        /** Returns {@link #MAX_POSITION}, for the template of the operators' web page. */
        public int maxPosition() {
            return MAX_POSITION;
        }
    }

    /** The refund's place in its queue; null unless it is due and waits to be sent. */
    public @Nullable QueuePosition find(RefundDetails.Refund refund) {
        if (refund.state() != RefundState.READY) {
            return null;
        }
        return transactions.read(tx -> {
            Refund row = tx.selectFrom(REFUND_JOBS)
                    .where(Jobs.hasKey(refund.key()), REFUND_JOBS.DUE_AT.le(DatabaseClock.NOW))
                    .fetchOne(Jobs::toRefund);
            if (row == null || !row.lane().isSendLane()) {
                return null;
            }
            long position = countAhead(tx, row) + 1;
            return new QueuePosition(
                    position, position == MAX_POSITION ? null : expectedSendAt(tx, row.provider(), position));
        });
    }

    private static long countAhead(Tx tx, Refund row) {
        return tx.fetchCount(DSL.selectOne()
                .from(REFUND_JOBS.forceIndex("ix_refund_jobs_queue"))
                .where(
                        REFUND_JOBS.PROVIDER.eq(row.provider()),
                        REFUND_JOBS.PROVIDER_ACCOUNT.eq(row.providerAccount()),
                        REFUND_JOBS.LANE.eq(row.lane()),
                        REFUND_JOBS.CALLER.eq(row.caller()),
                        REFUND_JOBS
                                .DUE_AT
                                .lt(row.queuedAt())
                                .or(REFUND_JOBS.DUE_AT.eq(row.queuedAt()).and(REFUND_JOBS.ID.lt(row.id()))))
                .limit(MAX_POSITION - 1)
                .asTable("front"));
    }

    private @Nullable Instant expectedSendAt(Tx tx, String provider, long position) {
        ProviderContract contract = providers.contract(provider);
        ProviderControlsRecord controls = tx.fetchOne(PROVIDER_CONTROLS, PROVIDER_CONTROLS.PROVIDER.eq(provider));
        if (contract == null
                || (controls != null && (controls.getSendsPaused() || controls.getBreakerOpenedAt() != null))) {
            return null;
        }
        BigDecimal setByOperator = controls == null ? null : controls.getRequestsPerSecond();
        double limit = setByOperator == null ? contract.httpLimits().requestsPerSecond() : setByOperator.doubleValue();
        Instant now = DatabaseClock.read(tx);
        double perSecond = Slowdown.restore(controls == null ? null : controls.getSlowedUntil(), now)
                .rate(limit);
        long seconds = Math.round(position * contract.requestsPerSend() / perSecond);
        return now.plusSeconds(seconds).truncatedTo(ChronoUnit.SECONDS);
    }
}
