package dev.refundfence.engine;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jooq.DSLContext;

/** Makes a call wait for a row's lock that the test holds. */
public final class Blocked {
    private Blocked() {}

    /**
     * Locks the row, lets {@code call} begin, and once it waits for the lock runs {@code meanwhile} and lets go.
     *
     * @return what the call answered once it got the lock
     */
    public static <T> T whileLocked(StoreFixture store, long jobId, String meanwhile, Callable<T> call) {
        CountDownLatch locked = new CountDownLatch(1);
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<T> answer = thread.submit(() -> {
                locked.await();
                return call.call();
            });
            store.transactions.write(sql -> {
                sql.selectFrom(REFUND_JOBS)
                        .where(REFUND_JOBS.ID.eq(jobId))
                        .forUpdate()
                        .fetch();
                locked.countDown();
                awaitWaiting(sql);
                return sql.execute(meanwhile);
            });
            return answer.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError("the waiting call failed", e);
        }
    }

    /** Returns once {@code call} waits for a lock that another session holds. Fails if the call ends first. */
    public static void untilWaiting(StoreFixture store, Future<?> call) {
        untilWaiting(store, call, "%");
    }

    /** For a call that runs other locking statements first: only a statement that is {@code LIKE} this pattern counts. */
    public static void untilWaiting(StoreFixture store, Future<?> call, String statement) {
        while (!store.transactions.read(sql -> isSomebodyWaiting(sql, statement))) {
            if (call.isDone()) {
                throw new AssertionError("it needed no lock that is held: " + call);
            }
            Thread.onSpinWait();
        }
    }

    private static void awaitWaiting(DSLContext sql) {
        while (!isSomebodyWaiting(sql, "%")) {
            Thread.onSpinWait();
        }
    }

    // A user sees its own sessions: the locking statement is in the list from when it starts, so its own clock is fixed
    // by then, and it cannot leave the list while another session holds the row. It is also listed while it is only
    // prepared.
    private static boolean isSomebodyWaiting(DSLContext sql, String statement) {
        String waiting = "SELECT COUNT(*) FROM information_schema.processlist"
                + " WHERE id <> CONNECTION_ID() AND command IN ('Execute', 'Query') AND info LIKE ?"
                + " AND (info LIKE '%for update%' OR info LIKE 'update %'"
                + " OR info LIKE '%lock in share mode' OR info LIKE 'insert into %provider_controls%'"
                + " OR info LIKE 'insert into %daily_totals_alone%' OR info LIKE 'insert %operation_keys%')";
        return sql.fetchSingle(waiting, statement).get(0, Long.class) > 0;
    }
}
