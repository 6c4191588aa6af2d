package dev.refundfence.engine;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jooq.DSLContext;

/** Makes a call wait for a row lock that the test holds. */
public final class Blocked {
    private Blocked() {}

    /**
     * Locks the refund's row and starts {@code call}. Once the call is waiting for the lock, runs the SQL statement {@code meanwhile} and
     * releases the lock.
     *
     * @return the result of the call
     */
    public static <T> T whileLocked(StoreFixture store, long jobId, String meanwhile, Callable<T> call) {
        CountDownLatch locked = new CountDownLatch(1);
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<T> result = thread.submit(() -> {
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
            return result.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError("the waiting call failed", e);
        }
    }

    /** Returns once {@code call} waits for a lock that another session holds. Fails if the call ends first. */
    public static void untilWaiting(StoreFixture store, Future<?> call) {
        untilWaiting(store, call, "%");
    }

    /** The same, for a call that runs other locking statements first. Only a statement that is {@code LIKE} the given pattern counts. */
    public static void untilWaiting(StoreFixture store, Future<?> call, String statement) {
        while (!store.transactions.read(sql -> isSomebodyWaiting(sql, statement))) {
            if (call.isDone()) {
                throw new AssertionError("the call finished without waiting for a lock: " + call);
            }
            Thread.onSpinWait();
        }
    }

    private static void awaitWaiting(DSLContext sql) {
        while (!isSomebodyWaiting(sql, "%")) {
            Thread.onSpinWait();
        }
    }

    // A MySQL user can see its own sessions in the process list. A locking statement appears there when it starts, so
    // its clock is already fixed, and it stays there while another session holds the row. The command filter excludes
    // statements that are only being prepared.
    private static boolean isSomebodyWaiting(DSLContext sql, String statement) {
        String waiting = "SELECT COUNT(*) FROM information_schema.processlist"
                + " WHERE id <> CONNECTION_ID() AND command IN ('Execute', 'Query') AND info LIKE ?"
                + " AND (info LIKE '%for update%' OR info LIKE 'update %'"
                + " OR info LIKE '%lock in share mode' OR info LIKE 'insert into %provider_controls%'"
                + " OR info LIKE 'insert into %daily_totals_alone%' OR info LIKE 'insert %operation_keys%')";
        return sql.fetchSingle(waiting, statement).get(0, Long.class) > 0;
    }
}
