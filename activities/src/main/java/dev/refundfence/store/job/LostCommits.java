package dev.refundfence.store.job;

import static dev.refundfence.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.RefundState;
import dev.refundfence.store.database.DatabaseClock;
import java.time.Duration;
import java.util.List;
import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.impl.DSL;

/**
 * Protects refunds after a failover or restore that may have lost commits: a send may have happened although no row
 * shows it, so a look-up comes first. The doubt starts when an operator adopts the database server. All methods run in
 * the caller's transaction.
 */
public final class LostCommits {

    // Longer than any caller retries a request that got no response.
    private static final Duration DOUBT = Duration.ofDays(30);

    private static final Condition IS_TO_BE_SENT =
            REFUND_JOBS.STATE.eq(RefundState.READY.word()).and(REFUND_JOBS.NEXT_ACTION.eq(NextAction.SEND.word()));

    /**
     * SQL for the first action of a new refund. A refund that was lost together with its send looks new when the caller
     * repeats it, and the provider may have forgotten the key by then. So for 30 days after an adoption, new refunds
     * are looked up first. The shared lock makes an adoption wait for refunds that are being accepted.
     */
    public static final String FIRST_ACTION = "IF((SELECT adopted_at > UTC_TIMESTAMP(6) - INTERVAL " + DOUBT.toDays()
            + " DAY FROM database_identity WHERE id = 1 LOCK IN SHARE MODE), 'reconcile', 'send')";

    private LostCommits() {}

    /** Whether a refund without a recorded send may have been sent anyway. */
    public static boolean isInDoubt(DSLContext sql) {
        return sql.fetchExists(DATABASE_IDENTITY, isRecent());
    }

    /** Whether commits may have been lost since the provider last reported this refund as not found. */
    public static boolean needsLookUp(DSLContext sql, long jobId) {
        return sql.fetchExists(
                DATABASE_IDENTITY,
                isRecent(),
                DATABASE_IDENTITY
                        .ADOPTED_AT
                        .gt(DSL.select(REFUND_JOBS.CREATED_AT).from(REFUND_JOBS).where(REFUND_JOBS.ID.eq(jobId)))
                        .andNotExists(DSL.selectOne()
                                .from(REFUND_ATTEMPTS)
                                .where(REFUND_ATTEMPTS.JOB_ID.eq(jobId))
                                .and(REFUND_ATTEMPTS.OUTCOME.eq(new ProviderOutcome.NotFound("").word()))
                                .and(REFUND_ATTEMPTS.CALLED_AT.gt(DATABASE_IDENTITY.ADOPTED_AT))));
    }

    private static Condition isRecent() {
        return DATABASE_IDENTITY.ADOPTED_AT.gt(DatabaseClock.in(DOUBT.negated()));
    }

    /** The ids of ready refunds whose next action is a send. */
    public static List<Long> plannedSends(DSLContext sql) {
        return sql.select(REFUND_JOBS.ID).from(REFUND_JOBS).where(IS_TO_BE_SENT).fetch(REFUND_JOBS.ID);
    }

    /** Turns the planned sends among {@code these} into look-ups. Returns how many. */
    public static int lookUpBeforeSending(DSLContext sql, Condition these) {
        return sql.update(REFUND_JOBS)
                .set(REFUND_JOBS.NEXT_ACTION, NextAction.RECONCILE.word())
                // A held refund too: the end of its hold and its send may be among the lost commits.
                .setNull(REFUND_JOBS.HOLD)
                .set(REFUND_JOBS.NEXT_RUN_AT, DSL.coalesce(REFUND_JOBS.NEXT_RUN_AT, DatabaseClock.NOW))
                .where(IS_TO_BE_SENT)
                .and(these)
                .execute();
    }

    /** Marks claimed sends as begun, so that a claim from before the adoption cannot send and a look-up follows. */
    public static void markClaimedSendsBegun(DSLContext sql) {
        sql.update(REFUND_JOBS.join(REFUND_ATTEMPTS).on(isNewestSend()))
                .set(REFUND_ATTEMPTS.CALLED_AT, DatabaseClock.NOW)
                .set(REFUND_JOBS.FIRST_SENT_AT, DSL.coalesce(REFUND_JOBS.FIRST_SENT_AT, DatabaseClock.NOW))
                .where(REFUND_JOBS.STATE.eq(RefundState.RUNNING.word()))
                .and(REFUND_ATTEMPTS.CALLED_AT.isNull())
                .execute();
    }

    private static Condition isNewestSend() {
        return REFUND_ATTEMPTS
                .JOB_ID
                .eq(REFUND_JOBS.ID)
                .and(REFUND_ATTEMPTS.ATTEMPT.eq(REFUND_JOBS.ATTEMPT))
                .and(REFUND_ATTEMPTS.KIND.eq(NextAction.SEND.word()));
    }
}
