package dev.refundfence.engine.db;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.sql.TransactionRunner;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.Converter;
import org.jooq.ConverterProvider;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the store's pools, retry limits, metric events and test hooks to {@link TransactionRunner}. Thread-safe.
 */
public final class Transactions extends TransactionRunner {

    private static final Logger LOG = LoggerFactory.getLogger(Transactions.class);

    /** How often a transaction is tried when locks are busy. A row that stays locked for longer indicates a bug. */
    static final int MAX_TRIES = 4;

    // Locking rows in a fixed order prevents deadlocks between transactions on one payment. InnoDB's checks of unique
    // keys can still cause one between payments.
    private static final int MAX_DEADLOCK_TRIES = 4;

    /** Where {@code into(Some.class)} fills a String from an enum's column, as for the APIs, the String gets the lower-case word. */
    private static final ConverterProvider ENUMS_AS_WORDS = new ConverterProvider() {
        @Override
        public <T, U> @Nullable Converter<T, U> provide(Class<T> from, Class<U> to) {
            return LowerCaseEnum.class.isAssignableFrom(from) && to == String.class
                    ? Converter.fromNullable(from, to, constant -> to.cast(((LowerCaseEnum) constant).word()))
                    : null;
        }
    };

    /** The default of {@code refunds.duplicate-threshold-percent}. */
    public static final int DEFAULT_DUPLICATE_THRESHOLD_PERCENT = 50;

    private final DataSource dataSource;
    private final int duplicateThresholdPercent;
    private volatile int maxDeadlockTries = MAX_DEADLOCK_TRIES;
    private final Consumer<MetricEvent> listener;
    private final RecentCommits recentCommits = new RecentCommits();
    private final AtomicLong commitCount = new AtomicLong();

    @SuppressWarnings("ThreadLocalUsage") // Per instance, so that it cannot redirect another database's transactions.
    private final ThreadLocal<@Nullable DataSource> requestPool = new ThreadLocal<>();

    /**
     * {@code dataSource} must come from {@link Databases}, which sets the isolation level. {@code listener} is called outside
     * transactions, by many threads at once. Its exceptions are logged and ignored, so that metrics cannot break a refund.
     *
     * @param duplicateThresholdPercent from 0 to 100; see {@link #duplicateThresholdPercent()}
     */
    public Transactions(DataSource dataSource, Consumer<MetricEvent> listener, int duplicateThresholdPercent) {
        this.dataSource = dataSource;
        this.listener = listener;
        this.duplicateThresholdPercent = duplicateThresholdPercent;
    }

    public Transactions(DataSource dataSource, Consumer<MetricEvent> listener) {
        this(dataSource, listener, DEFAULT_DUPLICATE_THRESHOLD_PERCENT);
    }

    public Transactions(DataSource dataSource) {
        this(dataSource, event -> {});
    }

    /** Until {@link #endRequest}, this thread serves an HTTP request: it uses {@code pool}, and does not retry after a lock timeout. */
    public void beginRequest(DataSource pool) {
        requestPool.set(pool);
    }

    /** Switches this thread back to the workers' pool. Harmless outside a request. */
    public void endRequest() {
        requestPool.remove();
    }

    /** This process's latest commits, remembered in order to notice when a failover or a restore has lost them. */
    public RecentCommits recentCommits() {
        return recentCommits;
    }

    /** How many transactions this process has committed so far. */
    public long commitCount() {
        return commitCount.get();
    }

    /** The threshold of {@code DuplicateRule}. It is kept here because any transaction that changes a payment evaluates that rule. */
    public int duplicateThresholdPercent() {
        return duplicateThresholdPercent;
    }

    public static Transactions of(DSLContext sql) {
        return (Transactions) Objects.requireNonNull(sql.data(Transactions.class));
    }

    public static void reportAfterCommit(DSLContext sql, MetricEvent event) {
        Transactions transactions = of(sql);
        afterCommit(sql, () -> transactions.report(event));
    }

    /** Reports the event now; for use outside a transaction. */
    public void report(MetricEvent event) {
        try {
            listener.accept(event);
        } catch (RuntimeException e) {
            // Log only the event's type, because the event may contain text from a caller.
            LOG.error("metric event {} could not be counted", event.getClass().getSimpleName(), e);
        }
    }

    /** Runs {@code action} in the transaction of {@code sql}, after its work and only if that is to be committed. */
    public static void beforeCommit(DSLContext sql, Runnable action) {
        BeforeCommit.actionsOf(sql).add(action);
    }

    private record BeforeCommit(Queue<Runnable> actions) {
        static Queue<Runnable> actionsOf(DSLContext sql) {
            return ((BeforeCommit)
                            sql.data().computeIfAbsent(BeforeCommit.class, key -> new BeforeCommit(new ArrayDeque<>())))
                    .actions;
        }
    }

    /** Rolls back and reruns a transaction that could deadlock by waiting for a lock. The rerun begins with {@code firstLocks}. */
    public static final class RestartTransactionException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Consumer<DSLContext> firstLocks;

        public RestartTransactionException(Consumer<DSLContext> firstLocks, Throwable busy) {
            super(busy);
            this.firstLocks = firstLocks;
        }
    }

    /** Makes every deadlock fail its transaction, so that a test notices a wrong order of locks. */
    public void failOnDeadlock() {
        maxDeadlockTries = 1;
    }

    @Override
    public <T> T run(Function<DSLContext, TransactionResult<T>> work) {
        Consumer<DSLContext> firstLocks = sql -> {};
        for (int tries = 1; ; tries++) {
            try {
                return run(firstLocks, work);
            } catch (RestartTransactionException again) {
                if (tries == MAX_TRIES) {
                    throw new DatabaseFailedException(
                            "nothing was committed: on every try, another transaction had locked a payment that this one needs",
                            again);
                }
                firstLocks = again.firstLocks;
            }
        }
    }

    private <T> T run(Consumer<DSLContext> firstLocks, Function<DSLContext, TransactionResult<T>> work) {
        return super.run(sql -> {
            sql.data(Transactions.class, this);
            sql.configuration().set(ENUMS_AS_WORDS);

            afterCommit(sql, commitCount::incrementAndGet);
            afterCommit(sql, PausePoint.COMMITTED::reach);
            PausePoint.TRANSACTION_OPEN.reach();
            firstLocks.accept(sql);
            TransactionResult<T> result = work.apply(sql);
            if (result.commits()) {
                Queue<Runnable> beforeCommit = BeforeCommit.actionsOf(sql);
                while (!beforeCommit.isEmpty()) {
                    beforeCommit.remove().run();
                }

                PausePoint.BEFORE_COMMIT.reach();
            }
            return result;
        });
    }

    @Override
    protected Connection connect() throws SQLException {
        return currentPool().getConnection();
    }

    @Override
    protected void releaseAfterServerError(Connection connection) throws SQLException {
        if (!connection.isClosed() && currentPool() instanceof HikariDataSource pool) {
            pool.evictConnection(connection);
        } else {
            connection.close();
        }
    }

    private DataSource currentPool() {
        return Objects.requireNonNullElse(requestPool.get(), dataSource);
    }

    @Override
    protected int maxTries(int errorCode) {
        return switch (errorCode) {
            case DEADLOCK -> maxDeadlockTries;
            case LOCK_WAIT_TIMEOUT -> requestPool.get() == null ? MAX_TRIES : 1;
            default -> 1;
        };
    }
}
