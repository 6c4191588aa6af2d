package dev.refundfence.engine.db;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.sql.TransactionRunner;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.Converter;
import org.jooq.ConverterProvider;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens each {@link Tx}: chooses its pool, and repeats it if locks are busy. {@code Engine} creates this class. Thread-safe. */
public final class Transactions extends TransactionRunner<Tx> {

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

    private final DataSource dataSource;
    private final Policy policy;
    private final Tx.PaymentEffects paymentEffects;
    private volatile int maxDeadlockTries = MAX_DEADLOCK_TRIES;
    private final Consumer<MetricEvent> listener;
    private final RecentCommits recentCommits = new RecentCommits();
    private final AtomicLong commitCount = new AtomicLong();

    @SuppressWarnings("ThreadLocalUsage") // Per instance, so that it cannot redirect another database's transactions.
    private final ThreadLocal<@Nullable DataSource> requestPool = new ThreadLocal<>();

    /**
     * {@code dataSource} must come from {@link Databases}, which sets the isolation level. {@code listener} is called outside
     * transactions, by many threads at once. Its exceptions are logged and ignored, so that metrics cannot break a refund.
     */
    public Transactions(
            DataSource dataSource, Policy policy, Tx.PaymentEffects paymentEffects, Consumer<MetricEvent> listener) {
        this.dataSource = dataSource;
        this.listener = listener;
        this.policy = policy;
        this.paymentEffects = paymentEffects;
    }

    /** Transactions with the same settings on another pool, which they use even during a request. */
    public Transactions on(DataSource pool) {
        return new Transactions(pool, policy, paymentEffects, listener);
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

    void countCommit() {
        commitCount.incrementAndGet();
    }

    public Policy policy() {
        return policy;
    }

    Tx.PaymentEffects paymentEffects() {
        return paymentEffects;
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

    /** Rolls back and reruns a transaction that could deadlock by waiting for a lock. The rerun begins with {@code firstLocks}. */
    public static final class RestartTransactionException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient Consumer<Tx> firstLocks;

        public RestartTransactionException(Consumer<Tx> firstLocks, Throwable busy) {
            super(busy);
            this.firstLocks = firstLocks;
        }
    }

    /** Makes every deadlock fail its transaction, so that a test notices a wrong order of locks. */
    public void failOnDeadlock() {
        maxDeadlockTries = 1;
    }

    @Override
    public <T> T run(Function<Tx, TransactionResult<T>> work) {
        Consumer<Tx> firstLocks = tx -> {};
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

    private <T> T run(Consumer<Tx> firstLocks, Function<Tx, TransactionResult<T>> work) {
        return super.run(tx -> {
            PausePoint.TRANSACTION_OPEN.reach();
            firstLocks.accept(tx);
            return work.apply(tx);
        });
    }

    @Override
    protected Tx begin(Connection connection) {
        var tx = new Tx(connection, JOOQ_SETTINGS, this);
        tx.configuration().set(ENUMS_AS_WORDS);
        return tx;
    }

    @Override
    protected void commit(Tx tx, Runnable commitAndRelease) {
        tx.commit(commitAndRelease);
    }

    @Override
    protected void afterRollback(Tx tx) {
        tx.rolledBack();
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
