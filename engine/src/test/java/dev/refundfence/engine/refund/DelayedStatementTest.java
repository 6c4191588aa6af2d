package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.refund.ClaimResult.Status.CLOSED;
import static dev.refundfence.refund.WriteResult.Status.APPLIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.MysqlProxy;
import dev.refundfence.engine.MysqlProxy.Cut;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.db.RawTransactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jooq.exception.DataAccessException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a delayed statement: one that the server runs after its client has disconnected.
 *
 * <p>A stale worker tries to reschedule a send, and its UPDATE waits for the row lock, which the next worker holds. The stale worker's
 * connection is cut, the next worker commits, and the server then runs the delayed UPDATE. The tests without the fence show the damage that
 * the fence prevents.
 */
@Tag("service")
class DelayedStatementTest {
    static final boolean AUTOCOMMIT = true;
    static final boolean TRANSACTION = false;

    static StoreFixture store;
    static MysqlProxy proxy;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
        proxy = new MysqlProxy(store.server.hostAndPort());
    }

    @AfterAll
    static void close() {
        proxy.close();
        store.close();
    }

    /** The real statement, built from a row that was read while the stale worker still held the claim. */
    private static Function<Tx, Runnable> withTheFence(Fence old) {
        return sql -> {
            LockedRefund refund = sendAgain(sql, old);
            return () -> new FenceStatements(sql, old).endClaim(RefundState.READY, refund.row);
        };
    }

    /** The same statement without the fence in its WHERE clause. */
    private static Function<Tx, Runnable> withoutTheFence(Fence old) {
        return sql -> {
            LockedRefund refund = sendAgain(sql, old);
            return () -> Jobs.update(sql)
                    .set(refund.row)
                    .where(REFUND_JOBS.ID.eq(old.jobId()))
                    .execute();
        };
    }

    private static LockedRefund sendAgain(Tx sql, Fence old) {
        LockedRefund refund = ClaimedRefund.lock(sql, old).refund;
        refund.row.setState(RefundState.READY);
        refund.row.setNextAction(NextAction.SEND);
        refund.row.setNextRunAt(refund.now());
        refund.row.setClaimId(null);
        refund.row.setLeaseUntil(null);
        // Otherwise a CHECK constraint would reject the row, and the fence would not be tested.
        refund.row.setClosedAt(null);
        return refund;
    }

    @Test
    void fenced_update_cannot_overwrite_completed_refund() {
        Fence old = store.newStartedSend();
        runDelayed(AUTOCOMMIT, withTheFence(old), () -> completing(store.takeOver(old)));
        assertThat(store.rows.job(old.jobId()).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.claim(old.jobId()).result()).isEqualTo(CLOSED);
    }

    @Test
    void unfenced_update_lets_paid_refund_be_sent_again() {
        Fence old = store.newStartedSend();
        runDelayed(AUTOCOMMIT, withoutTheFence(old), () -> completing(store.takeOver(old)));
        RefundJobsRecord damaged = store.rows.job(old.jobId());
        assertThat(damaged.getState()).isEqualTo(RefundState.READY);
        assertThat(damaged.getNextAction()).isEqualTo(NextAction.SEND);
        assertThat(damaged.getProviderRefundId()).isEqualTo("pr-" + old.jobId());
        assertThat(store.rows.paymentOf(old.jobId()).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.begin(store.claimed(old.jobId()), NextAction.SEND)).isInstanceOf(BeginCallResult.Begun.class);
    }

    @Test
    void fenced_update_cannot_undo_a_takeover() {
        Fence old = store.newStartedSend();
        Fence successor = runDelayed(AUTOCOMMIT, withTheFence(old), () -> takingOver(old));
        assertThat(store.begin(successor, NextAction.RECONCILE)).isInstanceOf(BeginCallResult.Begun.class);
        assertThat(complete(successor).result()).isEqualTo(APPLIED);
    }

    @Test
    void unfenced_update_undoes_a_takeover() {
        Fence old = store.newStartedSend();
        Fence successor = runDelayed(AUTOCOMMIT, withoutTheFence(old), () -> takingOver(old));
        assertThat(complete(successor)).isEqualTo(WriteResult.SUPERSEDED);
        assertThat(store.rows.job(old.jobId()).getNextAction()).isEqualTo(NextAction.SEND);
    }

    @Test
    void delayed_update_without_fence_is_harmless_if_never_committed() {
        Fence old = store.newStartedSend();
        runDelayed(TRANSACTION, withoutTheFence(old), () -> completing(store.takeOver(old)));
        // Takes the row lock, which is free once the server has rolled the open transaction back.
        RefundJobsRecord row = store.transactions.read(sql -> LockedRefund.lock(sql, old.jobId()).row);
        assertThat(row.getState()).isEqualTo(RefundState.SUCCEEDED);
    }

    private static Callable<WriteResult> completing(Fence holder) {
        return () -> complete(holder);
    }

    private static WriteResult complete(Fence holder) {
        return store.write(holder, new Decision.Complete("pr-" + holder.jobId()));
    }

    private static Callable<Fence> takingOver(Fence old) {
        store.rows.expireLease(old.jobId());
        return () -> store.claimed(old.jobId());
    }

    /**
     * Runs the scenario, and returns the result that the next worker got.
     *
     * @param successor the next worker, which writes first and holds the row lock until the delayed statement waits for it
     */
    private static <T> T runDelayed(
            boolean autocommit, Function<Tx, Runnable> delayed, Supplier<Callable<T>> successor) {
        DatabaseLogin login = proxy.through(store.login());
        try (Connection cut = DriverManager.getConnection(login.url(), login.user(), login.password())) {
            Tx sql = RawTransactions.on(cut, store.transactions);
            // Runs under autocommit, so that the lock is released immediately.
            Runnable statement = delayed.apply(sql);
            cut.setAutoCommit(autocommit);
            long session = sql.fetchSingle("SELECT CONNECTION_ID()").get(0, Long.class);
            try (Paused<T> holdsTheLock = Paused.at(PausePoint.BEFORE_COMMIT, successor.get())) {
                proxy.cutAtNext("update", Cut.DURING_STATEMENT);
                assertThatThrownBy(statement::run).isInstanceOf(DataAccessException.class);
                awaitStatementOf(session);
                assertThat(proxy.hasLostResponse()).isFalse();
                T result = holdsTheLock.goOn();
                proxy.awaitLostResponse();
                return result;
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static void awaitStatementOf(long session) {
        String countRunning = "SELECT COUNT(*) FROM information_schema.processlist WHERE info LIKE 'update%' AND id = ";
        while (store.transactions.read(
                        sql -> sql.fetchSingle(countRunning + session).get(0, Long.class))
                == 0) {
            Thread.onSpinWait();
        }
    }
}
