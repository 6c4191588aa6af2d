package dev.refundfence.engine.db;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.types.Policy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jooq.DSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A statement that the server broke off must not spoil the answer that the pool's next borrower gets. */
@Tag("service")
class InterruptedStatementTest {
    // Once interrupted, MySQL's prepared form of this statement keeps the derived table of its last run.
    private static final String LOCK_THROUGH_DERIVED_TABLE = """
            SELECT STRAIGHT_JOIN refund_jobs.id
            FROM (SELECT id, caller, payment_id FROM refund_jobs WHERE id = ? LIMIT 1) found
            JOIN payments ON payments.caller = found.caller AND payments.payment_id = found.payment_id
            JOIN refund_jobs ON refund_jobs.id = found.id FOR UPDATE""";

    enum Interruption {
        LOCK_TIME_OUT(Transactions.LOCK_WAIT_TIMEOUT),
        DEADLOCK(Transactions.DEADLOCK),
        KILLED_QUERY(1317);

        final int errorCode;

        Interruption(int errorCode) {
            this.errorCode = errorCode;
        }
    }

    @ParameterizedTest
    @EnumSource
    void interrupted_query_does_not_corrupt_the_result_of_the_next_query(Interruption interruption) {
        try (StoreFixture store = StoreFixture.shared();
                HikariDataSource pool = Databases.pool(store.login(), "interrupted", 1)) {
            long busy = store.accepted();
            long other = store.accepted();
            var transactions = Engine.transactions(pool, Policy.DEFAULT);
            transactions.failOnDeadlock();
            Object session = transactions.read(sql -> sql.fetchValue("SELECT CONNECTION_ID()"));
            int lockWaitSeconds = interruption == Interruption.LOCK_TIME_OUT ? 1 : 60;
            transactions.read(sql -> sql.execute("SET innodb_lock_wait_timeout = " + lockWaitSeconds));

            Throwable failure = store.transactions.read(holder -> {
                // InnoDB ends a deadlock by rolling back the transaction that has written less, which is the waiter.
                holder.execute("UPDATE payments SET read_version = read_version + 1");
                holder.execute("UPDATE outbox_events SET type = 'changed'");
                var waiter = CompletableFuture.supplyAsync(
                        () -> catchThrowable(() -> {
                            transactions.beginRequest(pool);
                            transactions.read(sql -> {
                                sql.fetch("SELECT id FROM refund_jobs WHERE id = ? LOCK IN SHARE MODE", other);
                                return lock(sql, busy);
                            });
                        }),
                        Thread::startVirtualThread);
                if (interruption != Interruption.LOCK_TIME_OUT) {
                    Blocked.untilWaiting(store, waiter, "SELECT STRAIGHT_JOIN%");
                    holder.execute(
                            interruption == Interruption.DEADLOCK
                                    ? "UPDATE refund_jobs SET permits = 1 WHERE id = " + other
                                    : "KILL QUERY " + session);
                }
                return waiter.join();
            });

            assertThat(Transactions.errorCode(failure)).isEqualTo(interruption.errorCode);
            List<Long> found = transactions.read(sql -> lock(sql, other));
            assertThat(found).containsExactly(other);
        }
    }

    private static List<Long> lock(DSLContext sql, long jobId) {
        return sql.fetch(LOCK_THROUGH_DERIVED_TABLE, jobId).getValues(0, Long.class);
    }
}
