package dev.refundfence.store.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.conf.Settings;
import org.jooq.exception.DataAccessException;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One explicit transaction on one connection, READ COMMITTED, autocommit off. Autocommit writes are forbidden: a server may apply one
 * after its client has got a time-out. Everything that goes wrong is answered by a ROLLBACK, because a lock-wait time-out leaves the
 * transaction open with its earlier statements (docs/fencing.md). Thread-safe.
 */
public final class Transactions {

    private static final Logger LOG = LoggerFactory.getLogger(Transactions.class);

    /** A row that is locked for this many lock-wait times is somebody's defect. */
    static final int ROUNDS = 4;

    /** A deadlock is noticed at once and says only that many want the same rows: its victim gets through, but not always soon. */
    private static final int DEADLOCK_ROUNDS = 20;

    private static final int LOCK_WAIT_TIMEOUT = 1205;
    private static final int DEADLOCK = 1213;
    private static final int DUPLICATE_KEY = 1062;

    // After a failure the pool may have closed the connection already, and the driver answers a question about its
    // warnings with a NullPointerException, which would hide what went wrong.
    private static final Settings SETTINGS =
            new Settings().withFetchWarnings(false).withExecuteLogging(false);

    private final DataSource dataSource;
    private final MetricListener listener;

    @SuppressWarnings("ThreadLocalUsage") // Per instance, so that it cannot redirect another database's transactions.
    private final ThreadLocal<@Nullable DataSource> requestPool = new ThreadLocal<>();

    /** Over a pool of {@link Databases}, which sets the isolation level that this class relies on. */
    public Transactions(DataSource dataSource, MetricListener listener) {
        this.dataSource = dataSource;
        this.listener = listener;
    }

    /** With nobody who counts. */
    public Transactions(DataSource dataSource) {
        this(dataSource, news -> {});
    }

    /** Until {@link #endRequest}, a caller waits for this thread: its transactions use {@code pool}, and wait for a lock only once. */
    public void beginRequest(DataSource pool) {
        requestPool.set(pool);
    }

    /** This thread uses the workers' pool again. Harmless outside a request. */
    public void endRequest() {
        requestPool.remove();
    }

    /** What is told if this transaction is committed, and not otherwise. */
    private record News(List<Consumer<Transactions>> noted) {}

    /** Has it told once the transaction of {@code sql} is committed. */
    public static void tellOnceCommitted(DSLContext sql, MetricEvent news) {
        noted(sql).add(transactions -> transactions.tell(news));
    }

    /** Runs it once the transaction of {@code sql} is committed. It must not throw. */
    public static void afterCommit(DSLContext sql, Runnable action) {
        noted(sql).add(transactions -> action.run());
    }

    private static List<Consumer<Transactions>> noted(DSLContext sql) {
        return ((News) Objects.requireNonNull(sql.data(News.class))).noted();
    }

    /** Tells it now; for outside of transactions. */
    public void tell(MetricEvent news) {
        try {
            listener.hear(news);
        } catch (RuntimeException e) {
            // Only its kind: what was asked for may hold a caller's own words.
            LOG.error("not counted: {}", news.getClass().getSimpleName(), e);
        }
    }

    /** Commits what {@code work} wrote. May run it again from the start after a deadlock or a lock-wait time-out. */
    public <T> T run(Function<DSLContext, T> work) {
        return end(sql -> TransactionResult.commit(work.apply(sql)));
    }

    /** As {@link #run}, for what only reads. It ends with a ROLLBACK, so that no uncertain COMMIT can come of it. */
    public <T> T read(Function<DSLContext, T> work) {
        return end(sql -> TransactionResult.rollBack(work.apply(sql)));
    }

    /**
     * As {@link #run}; {@code work} says whether its writes stay.
     *
     * @throws CommitUnknownException if the COMMIT's answer was lost
     * @throws DatabaseFailedException if nothing was committed, a {@link DuplicateKeyException} among them
     */
    public <T> T end(Function<DSLContext, TransactionResult<T>> work) {
        for (int round = 1; ; round++) {
            News news = new News(new ArrayList<>());
            try {
                T answer = once(news, work);
                news.noted().forEach(action -> action.accept(this));
                return answer;
            } catch (DataAccessException e) {
                int code = code(e);
                if (round < rounds(code)) {
                    LOG.info("transaction rolled back by the server (error {}), round {}", code, round);
                    continue;
                }
                throw failed(e, code);
            } catch (SQLException e) {
                throw failed(e, e.getErrorCode());
            }
        }
    }

    private int rounds(int code) {
        return switch (code) {
            case DEADLOCK -> DEADLOCK_ROUNDS;
            case LOCK_WAIT_TIMEOUT -> requestPool.get() == null ? ROUNDS : 1;
            default -> 1;
        };
    }

    private <T> T once(News news, Function<DSLContext, TransactionResult<T>> work) throws SQLException {
        Connection connection =
                Objects.requireNonNullElse(requestPool.get(), dataSource).getConnection();
        try {
            if (connection.getAutoCommit()) {
                connection.setAutoCommit(false);
            }
            PausePoint.TRANSACTION_OPEN.reach();
            TransactionResult<T> ending = inside(connection, news, work);
            if (ending.commits()) {
                PausePoint.BEFORE_COMMIT.reach();
                commit(connection);
                PausePoint.COMMITTED.reach();
            } else {
                connection.rollback();
                news.noted().clear();
            }
            return ending.answer();
        } finally {
            giveBack(connection);
        }
    }

    // What is committed stays committed: a pool that fails to take its connection back must not make it look undone.
    private static void giveBack(Connection connection) {
        try {
            connection.close();
        } catch (SQLException e) {
            LOG.warn("a connection could not be given back to its pool, which replaces it", e);
        }
    }

    // Any exception, not only SQL's: a defect in the middle of a transaction must not leave half of it for the next
    // borrower to commit.
    private static <T> TransactionResult<T> inside(
            Connection connection, News news, Function<DSLContext, TransactionResult<T>> work) {
        try {
            DSLContext sql = DSL.using(connection, SQLDialect.MYSQL, SETTINGS);
            sql.data(News.class, news);
            return work.apply(sql);
        } catch (RuntimeException | Error e) {
            try {
                connection.rollback();
            } catch (SQLException lost) {
                // The connection is gone; the server rolls back by itself when it notices.
                e.addSuppressed(lost);
            }
            throw e;
        }
    }

    private static void commit(Connection connection) {
        try {
            connection.commit();
        } catch (SQLException e) {
            throw new CommitUnknownException(e);
        }
    }

    private static int code(DataAccessException e) {
        SQLException cause = e.getCause(SQLException.class);
        return cause == null ? 0 : cause.getErrorCode();
    }

    private static DatabaseFailedException failed(Exception e, int code) {
        String message = message(e);
        return code == DUPLICATE_KEY
                ? new DuplicateKeyException(message, e)
                : new DatabaseFailedException("nothing was committed: " + message, e);
    }

    private static String message(Exception e) {
        @Nullable SQLException cause = e instanceof DataAccessException d ? d.getCause(SQLException.class) : null;
        return String.valueOf(cause == null ? e.getMessage() : cause.getMessage());
    }
}
