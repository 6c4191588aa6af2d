package dev.refundfence.engine.refund;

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
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.Callable;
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
 * connection is cut, the next worker commits, and the server then runs the delayed UPDATE.
 */
@Tag("service")
class DelayedStatementTest {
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

    /** Reads the row while the stale worker still holds the claim. */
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
        runDelayed(old, () -> completing(store.takeOver(old)));
        assertThat(store.rows.job(old.jobId()).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.claim(old.jobId()).result()).isEqualTo(CLOSED);
    }

    @Test
    void fenced_update_cannot_undo_a_takeover() {
        Fence old = store.newStartedSend();
        Fence successor = runDelayed(old, () -> takingOver(old));
        assertThat(store.begin(successor, NextAction.RECONCILE)).isInstanceOf(BeginCallResult.Begun.class);
        assertThat(complete(successor).result()).isEqualTo(APPLIED);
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
    private static <T> T runDelayed(Fence old, Supplier<Callable<T>> successor) {
        DatabaseLogin login = proxy.through(store.login());
        try (Connection cut = DriverManager.getConnection(login.url(), login.user(), login.password())) {
            Tx sql = RawTransactions.on(cut, store.transactions);
            // Runs under autocommit, so that the lock is released immediately.
            LockedRefund refund = sendAgain(sql, old);
            long session = sql.fetchSingle("SELECT CONNECTION_ID()").get(0, Long.class);
            try (Paused<T> holdsTheLock = Paused.at(PausePoint.BEFORE_COMMIT, successor.get())) {
                proxy.cutAtNext("update", Cut.DURING_STATEMENT);
                assertThatThrownBy(() -> new FenceStatements(sql, old).endClaim(RefundState.READY, refund.row))
                        .isInstanceOf(DataAccessException.class);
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
