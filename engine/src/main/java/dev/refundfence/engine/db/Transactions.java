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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
 * Adds the store's pools, retry limits, detection of lost commits, {@link Seal}, metric events and test hooks to
 * {@link TransactionRunner}. A transaction that would commit to a sealed database throws {@link DatabaseSealedException}. Thread-safe.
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

    private final DataSource dataSource;
    private volatile int maxDeadlockTries = MAX_DEADLOCK_TRIES;
    private final Consumer<MetricEvent> listener;
    private final Witnesses witnesses = new Witnesses();
    private final Set<DataSource> pools = ConcurrentHashMap.newKeySet();
    private volatile boolean hasMetSeal;
    private volatile boolean isSealInForce;
    private volatile @Nullable CheckedServer checkedServer;

    @SuppressWarnings("ThreadLocalUsage") // Per instance, so that it cannot redirect another database's transactions.
    private final ThreadLocal<@Nullable DataSource> requestPool = new ThreadLocal<>();

    /**
     * {@code dataSource} must come from {@link Databases}, which sets the isolation level. {@code listener} is called outside
     * transactions, by many threads at once. Its exceptions are logged and ignored, so that metrics cannot break a refund.
     */
    public Transactions(DataSource dataSource, Consumer<MetricEvent> listener) {
        this.dataSource = dataSource;
        this.listener = listener;
        pools.add(dataSource);
    }

    public Transactions(DataSource dataSource) {
        this(dataSource, event -> {});
    }

    /** Until {@link #endRequest}, this thread serves an HTTP request: it uses {@code pool}, and does not retry after a lock time-out. */
    public void beginRequest(DataSource pool) {
        requestPool.set(pool);
        pools.add(pool);
    }

    /** Switches this thread back to the workers' pool. Harmless outside a request. */
    public void endRequest() {
        requestPool.remove();
    }

    /** This process's latest commits, remembered in order to notice when a failover or a restore has lost them. */
    public Witnesses witnesses() {
        return witnesses;
    }

    /** Closes the connections of all pools, each as soon as it is idle. After a move, only a new connection reaches the new server. */
    public void replaceConnections() {
        hasMetSeal = false;
        for (DataSource pool : pools) {
            if (pool instanceof HikariDataSource hikari && hikari.isRunning()) {
                hikari.getHikariPoolMXBean().softEvictConnections();
            }
        }
    }

    /** Whether a transaction has found the database sealed, or reached a server that is not checked, since {@link #replaceConnections}. */
    public boolean hasMetSeal() {
        return hasMetSeal;
    }

    /** While this is set, this process treats every server as sealed, because its address may lead to a copy that lacks the seal. */
    public void setSealInForce(boolean isInForce) {
        isSealInForce = isInForce;
    }

    /**
     * A database server, and the id of its replication group, which is null unless we trust its elections.
     *
     * @param mayBeCopy whether another server may still be in use instead. This one then takes no commit that anybody is told of
     */
    public record CheckedServer(String name, @Nullable String group, boolean mayBeCopy) {}

    /** From now on this process commits only on that server or in its group, because any other may be a copy that lacks a seal. */
    public void setCheckedServer(CheckedServer server) {
        checkedServer = server;
    }

    /** If the last check was on that server, it no longer counts as a possible copy. Do not call this during a check. */
    public void allowCommitsOn(String server) {
        CheckedServer checked = checkedServer;
        if (checked != null && checked.name().equals(server)) {
            checkedServer = new CheckedServer(server, checked.group(), false);
        }
    }

    /** Whether this process refuses commits because its last check has found a seal, or a server that may be a copy. */
    public boolean refusesCommits() {
        return isSealInForce || mayBeOnCopy();
    }

    boolean mayBeOnCopy() {
        CheckedServer checked = checkedServer;
        return checked != null && checked.mayBeCopy();
    }

    /** Whether this process's last check of the database was on another server, outside this one's group. False before its first check. */
    public boolean hasCheckedAnotherServer(DSLContext sql, String server) {
        CheckedServer checked = checkedServer;
        return checked != null
                && !checked.name().equals(server)
                && (checked.group() == null
                        || !checked.group().equals(ReplicationGroup.read(sql).id()));
    }

    boolean isSealInForce() {
        return isSealInForce;
    }

    void rememberSeal() {
        hasMetSeal = true;
    }

    public static Transactions of(DSLContext sql) {
        return (Transactions) Objects.requireNonNull(sql.data(Transactions.class));
    }

    /**
     * Stops the transaction of {@code sql} from raising the counter by which {@link Witnesses} detects lost commits, which saves two
     * statements. Use it only if losing the commit would be harmless: nobody is told of it, and its work would simply be done again.
     */
    public static void skipLostCommitCounter(DSLContext sql) {
        sql.data(Witnesses.class, true);
    }

    @Override
    public <T> T writeHousekeeping(Function<DSLContext, T> work) {
        return write(sql -> {
            skipLostCommitCounter(sql);
            return work.apply(sql);
        });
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
                            "nothing was committed: further payments were locked each time", again);
                }
                firstLocks = again.firstLocks;
            }
        }
    }

    private <T> T run(Consumer<DSLContext> firstLocks, Function<DSLContext, TransactionResult<T>> work) {
        return super.run(sql -> {
            sql.data(Transactions.class, this);
            sql.configuration().set(ENUMS_AS_WORDS);

            afterCommit(sql, PausePoint.COMMITTED::reach);
            PausePoint.TRANSACTION_OPEN.reach();
            firstLocks.accept(sql);
            TransactionResult<T> result = work.apply(sql);
            if (result.commits()) {
                Queue<Runnable> beforeCommit = BeforeCommit.actionsOf(sql);
                while (!beforeCommit.isEmpty()) {
                    beforeCommit.remove().run();
                }
                if (sql.data(Witnesses.class) == null) {
                    witnesses.countCommit(sql);
                }
                // Last, because all transactions share the seal's lock: whoever holds it must not wait for another.
                Seal.requireOpenUntilCommit(sql);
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
