package dev.refundfence.spring;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tracks whether this thread's connection to a {@code DataSource} is in a transaction that has not ended yet. Thread-safe.
 *
 * <p>Spring's {@code isActualTransactionActive} is not enough. It is still true in an {@code afterCommit} callback, and in a transaction on
 * another database. A write in those places is lost if the pool has auto-commit off. This class therefore observes the transaction
 * managers, and tracks each connection from the start of its transaction to the commit or rollback.
 */
final class OpenTransactions implements TransactionExecutionListener {

    private final DataSource database;
    private final TransactionTemplate joinExistingTransaction;
    private final Set<ConnectionHolder> connectionsInTransaction = ConcurrentHashMap.newKeySet();
    private final Map<TransactionExecution, ConnectionHolder> connectionsBoundBeforeBegin = new ConcurrentHashMap<>();

    OpenTransactions(DataSource database) {
        this.database = database;
        joinExistingTransaction = new TransactionTemplate(new DataSourceTransactionManager(database));
        joinExistingTransaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
    }

    void observe(ConfigurableTransactionManager manager) {
        // Adds to a copy, because the manager's own collection may be immutable, or iterated by another thread.
        Set<TransactionExecutionListener> listeners = new LinkedHashSet<>(manager.getTransactionExecutionListeners());
        listeners.add(this);
        manager.setTransactionExecutionListeners(listeners);
    }

    /** Whether this thread's connection is in a read-write transaction that has not yet committed or rolled back. */
    boolean isOpenOnThisThread() {
        ConnectionHolder connection = boundConnection();
        return connection != null
                && (connectionsInTransaction.contains(connection) || isInUnobservedTransaction(connection));
    }

    /**
     * Covers a transaction manager that is not a bean and so is not observed, such as a {@code new
     * DataSourceTransactionManager(dataSource)} in a service. Its transaction counts as open only if no transaction
     * manager is on the call stack, because this might otherwise be an {@code afterCommit} callback.
     */
    private boolean isInUnobservedTransaction(ConnectionHolder connection) {
        // In a transaction of another database, JdbcTemplate binds a connection too, which nobody commits. Such a
        // connection is marked as synchronized, but has no transaction. JPA's manager never sets that mark.
        boolean boundByManager = !connection.isSynchronizedWithTransaction()
                || Boolean.TRUE.equals(joinExistingTransaction.execute(TransactionExecution::hasTransaction));
        String manager = AbstractPlatformTransactionManager.class.getName();
        return boundByManager
                && TransactionSynchronizationManager.isActualTransactionActive()
                && !TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                && StackWalker.getInstance()
                        .walk(frames ->
                                frames.noneMatch(frame -> frame.getClassName().equals(manager)));
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        ConnectionHolder connection = boundConnection();
        if (connection != null) {
            connectionsBoundBeforeBegin.put(transaction, connection);
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        ConnectionHolder earlier = connectionsBoundBeforeBegin.remove(transaction);
        ConnectionHolder connection = boundConnection();
        // The transaction is on our DataSource only if it has bound a new connection to the thread. A savepoint, or a
        // transaction of another database, binds none.
        if (failure == null
                && connection != null
                && !connection.equals(earlier)
                && !transaction.isReadOnly()
                && TransactionSynchronizationManager.isSynchronizationActive()) {
            connectionsInTransaction.add(connection);
            TransactionSynchronizationManager.registerSynchronization(new RemoveWhenTransactionEnds(connection));
        }
    }

    private @Nullable ConnectionHolder boundConnection() {
        return TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder connection
                ? connection
                : null;
    }

    /**
     * Marks a connection's transaction as ended, before any of the application's callbacks runs.
     * {@link TransactionExecutionListener#afterCommit} would be too late, because Spring calls it after those
     * callbacks.
     */
    private final class RemoveWhenTransactionEnds implements TransactionSynchronization, PriorityOrdered {
        private final ConnectionHolder connection;

        RemoveWhenTransactionEnds(ConnectionHolder connection) {
            this.connection = connection;
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCommit() {
            connectionsInTransaction.remove(connection);
        }

        @Override
        public void afterCompletion(int status) {
            connectionsInTransaction.remove(connection);
        }
    }
}
