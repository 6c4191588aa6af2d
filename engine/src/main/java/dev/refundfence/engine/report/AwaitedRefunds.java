package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.RecoveryMode;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.StallCause;
import dev.refundfence.engine.report.RefundQueries.RefundWithExtras;
import dev.refundfence.refund.RefundState;
import dev.refundfence.sql.DatabaseFailedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a request that is waiting for the provider's first response should stop waiting. No decision about money depends on this
 * class. Thread-safe.
 *
 * <p>For example, the wait ends when Stripe responds with {@code pending} and a refund ID. It also ends if the refund is held for approval,
 * because no response will arrive soon. After a lost response the wait continues, because a webhook may still deliver the result.
 *
 * @param whyCannotSend why the database or Temporal keeps this instance from sending; null if neither does. Must not block
 */
public record AwaitedRefunds(Transactions transactions, Supplier<@Nullable StallCause> whyCannotSend) {

    private static final Condition SENDS_ARE_STOPPED = DSL.exists(DSL.selectOne()
            .from(PROVIDER_CONTROLS)
            .where(PROVIDER_CONTROLS.PROVIDER.eq(REFUND_JOBS.PROVIDER))
            .and(DSL.or(PROVIDER_CONTROLS.SENDS_PAUSED.isTrue(), PROVIDER_CONTROLS.BREAKER_OPENED_AT.isNotNull())));

    /**
     * Returns the refunds that already have a response from their provider, or that cannot get one within {@code longestWait}. Runs one SQL
     * statement.
     *
     * @param keys not empty
     * @throws DatabaseFailedException if the database cannot be read
     */
    public Map<RefundKey, RefundWithExtras> findReadyToReturn(Set<RefundKey> keys, Duration longestWait) {
        Condition isSendPutOff = whyCannotSend.get() != null
                ? DSL.trueCondition()
                : DSL.or(
                        REFUND_JOBS.NEXT_RUN_AT.gt(DatabaseClock.nowPlus(longestWait)),
                        SENDS_ARE_STOPPED,
                        RecoveryMode.IS_ON);
        Condition isNotSentSoon = REFUND_JOBS.NEXT_ACTION.eq(NextAction.SEND).and(isSendPutOff);
        // A refund that has ended, is in review or is held has no next run.
        Condition isOver =
                DSL.or(REFUND_JOBS.NEXT_RUN_AT.isNull(), REFUND_JOBS.PROVIDER_REFUND_ID.isNotNull(), isNotSentSoon);
        return transactions
                .read(tx -> RefundQueries.selectRefund(tx)
                        .from(REFUND_JOBS.forceIndex("uk_refund_jobs_caller_operation_key"))
                        .where(hasAnyKey(keys), REFUND_JOBS.STATE.ne(RefundState.RUNNING), isOver)
                        .fetch(RefundQueries::toRefundWithExtras))
                .stream()
                .collect(Collectors.toMap(found -> found.refund().key(), found -> found));
    }

    private static Condition hasAnyKey(Set<RefundKey> keys) {
        Map<String, List<String>> byCaller = keys.stream()
                .collect(Collectors.groupingBy(
                        key -> key.caller().value(),
                        Collectors.mapping(key -> key.operationKey().value(), Collectors.toList())));
        return DSL.or(byCaller.entrySet().stream()
                .map(ofCaller ->
                        REFUND_JOBS.CALLER.eq(ofCaller.getKey()).and(REFUND_JOBS.OPERATION_KEY.in(ofCaller.getValue())))
                .toList());
    }
}
