package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static dev.refundfence.refund.ClaimResult.Result.CLOSED;
import static dev.refundfence.refund.WriteResult.Result.APPLIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.MysqlLine;
import dev.refundfence.engine.MysqlLine.Cut;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseLogin;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.rules.Decision;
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
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A ghost is a statement that the server runs after its client has given up. Here the old holder tries to reschedule a
 * send, and its statement waits for the row lock, which its successor holds. The old holder's connection is cut, the
 * successor commits, and the server runs the ghost.
 */
@Tag("service")
class GhostTest {
    static final boolean AUTOCOMMIT = true;
    static final boolean TRANSACTION = false;

    static StoreFixture store;
    static MysqlLine line;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
        line = new MysqlLine(store.server.hostAndPort());
    }

    @AfterAll
    static void close() {
        line.close();
        store.close();
    }

    /** The real statement, from a row that was read while the old holder still had it. */
    private static Function<DSLContext, Runnable> withTheFence(Fence old) {
        return sql -> {
            LockedRefund refund = sendAgain(sql, old);
            return () -> new FenceStatements(sql, old).endClaim(RefundState.READY, refund.row);
        };
    }

    /** The same statement, but for its WHERE. */
    private static Function<DSLContext, Runnable> withoutTheFence(Fence old) {
        return sql -> {
            LockedRefund refund = sendAgain(sql, old);
            return () -> sql.update(REFUND_JOBS)
                    .set(refund.row)
                    .where(REFUND_JOBS.ID.eq(old.jobId()))
                    .execute();
        };
    }

    private static LockedRefund sendAgain(DSLContext sql, Fence old) {
        LockedRefund refund = ClaimedRefund.lock(sql, old).refund;
        refund.row.setState(RefundState.READY);
        refund.row.setNextAction(NextAction.SEND);
        refund.row.setNextRunAt(refund.now());
        refund.row.setClaimId(null);
        refund.row.setLeaseUntil(null);
        // Else a CHECK of the schema would reject the row, and not the fence.
        refund.row.setClosedAt(null);
        return refund;
    }

    @Test
    void ghost_with_the_fence_finds_the_refund_booked_by_another_and_changes_no_row() {
        Fence old = store.sending();
        haunt(AUTOCOMMIT, withTheFence(old), () -> completing(store.takenOver(old)));
        assertThat(store.rows.job(old.jobId()).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.claim(old.jobId()).result()).isEqualTo(CLOSED);
    }

    @Test
    void ghost_without_the_fence_lets_a_refund_that_is_booked_be_sent_again() {
        Fence old = store.sending();
        haunt(AUTOCOMMIT, withoutTheFence(old), () -> completing(store.takenOver(old)));
        RefundJobsRecord damaged = store.rows.job(old.jobId());
        assertThat(damaged.getState()).isEqualTo(RefundState.READY);
        assertThat(damaged.getNextAction()).isEqualTo(NextAction.SEND);
        assertThat(damaged.getProviderRefundId()).isEqualTo("pr-" + old.jobId());
        assertThat(store.rows.paymentOf(old.jobId()).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.begin(store.claimed(old.jobId()), NextAction.SEND)).isInstanceOf(BeginCallResult.Begun.class);
    }

    @Test
    void ghost_with_the_fence_finds_the_refund_taken_over_and_changes_no_row() {
        Fence old = store.sending();
        Fence successor = haunt(AUTOCOMMIT, withTheFence(old), () -> takingOver(old));
        assertThat(store.begin(successor, NextAction.RECONCILE)).isInstanceOf(BeginCallResult.Begun.class);
        assertThat(complete(successor).result()).isEqualTo(APPLIED);
    }

    @Test
    void ghost_without_the_fence_takes_the_refund_from_its_holder_and_its_response_is_not_booked() {
        Fence old = store.sending();
        Fence successor = haunt(AUTOCOMMIT, withoutTheFence(old), () -> takingOver(old));
        assertThat(complete(successor)).isEqualTo(WriteResult.SUPERSEDED);
        assertThat(store.rows.job(old.jobId()).getNextAction()).isEqualTo(NextAction.SEND);
    }

    @Test
    void statement_of_a_transaction_is_no_ghost_even_without_the_fence_because_it_is_never_committed() {
        Fence old = store.sending();
        haunt(TRANSACTION, withoutTheFence(old), () -> completing(store.takenOver(old)));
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
        store.rows.leaseIsOver(old.jobId());
        return () -> store.claimed(old.jobId());
    }

    /**
     * Runs the scenario.
     *
     * @param successor writes first and holds the row's lock until the ghost waits for it
     * @return what the successor got
     */
    private static <T> T haunt(
            boolean autocommit, Function<DSLContext, Runnable> ghost, Supplier<Callable<T>> successor) {
        DatabaseLogin login = line.through(store.login());
        try (Connection cut = DriverManager.getConnection(login.url(), login.user(), login.password())) {
            DSLContext sql = DSL.using(cut, SQLDialect.MYSQL);
            sql.data(Transactions.class, store.transactions);
            // Under autocommit, so that the lock is gone at once.
            Runnable statement = ghost.apply(sql);
            cut.setAutoCommit(autocommit);
            long session = sql.fetchSingle("SELECT CONNECTION_ID()").get(0, Long.class);
            try (Paused<T> holdsTheLock = Paused.at(PausePoint.BEFORE_COMMIT, successor.get())) {
                line.cutAtNext("update", Cut.WHILE_IT_IS_CARRIED_OUT);
                assertThatThrownBy(statement::run).isInstanceOf(DataAccessException.class);
                awaitStatementOf(session);
                assertThat(line.hasUnheardAnswer()).isFalse();
                T answer = holdsTheLock.goOn();
                line.awaitUnheardAnswer();
                return answer;
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    private static void awaitStatementOf(long session) {
        String atTheServer = "SELECT COUNT(*) FROM information_schema.processlist WHERE info LIKE 'update%' AND id = ";
        while (store.transactions.read(
                        sql -> sql.fetchSingle(atTheServer + session).get(0, Long.class))
                == 0) {
            Thread.onSpinWait();
        }
    }
}
