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
 * Knows whether a transaction manager has yet to commit this thread's connection to one {@code DataSource}. Thread-safe.
 *
 * <p>Spring's {@code isActualTransactionActive} does not answer that. It is still true in an {@code afterCommit} callback, and it is true
 * in a transaction of another database. A write in those places is lost if the pool has auto-commit off. So this class observes the
 * transaction managers, and keeps each connection from its transaction's begin to its commit or rollback.
 */
final class OpenTransactions implements TransactionExecutionListener {

    private final DataSource database;
    private final TransactionTemplate joinIfAny;
    private final Set<ConnectionHolder> open = ConcurrentHashMap.newKeySet();
    private final Map<TransactionExecution, ConnectionHolder> boundBeforeBegin = new ConcurrentHashMap<>();

    OpenTransactions(DataSource database) {
        this.database = database;
        joinIfAny = new TransactionTemplate(new DataSourceTransactionManager(database));
        joinIfAny.setPropagationBehavior(TransactionDefinition.PROPAGATION_SUPPORTS);
    }

    void observe(ConfigurableTransactionManager manager) {
        // A copy, because the manager's own collection may be immutable or in use.
        Set<TransactionExecutionListener> listeners = new LinkedHashSet<>(manager.getTransactionExecutionListeners());
        listeners.add(this);
        manager.setTransactionExecutionListeners(listeners);
    }

    /** Whether a write on this thread's connection is committed or rolled back with a transaction that may write. */
    boolean isOpenOnThisThread() {
        ConnectionHolder connection = boundConnection();
        return connection != null && (open.contains(connection) || isOpenUnobserved(connection));
    }

    /**
     * For a manager that is no bean, such as {@code new DataSourceTransactionManager(dataSource)} in a service. Its transaction is known to
     * be open only while no manager is committing or rolling back on this thread.
     */
    private boolean isOpenUnobserved(ConnectionHolder connection) {
        // JdbcTemplate also binds a connection, which nobody commits, and marks it as synchronized. JPA's manager does
        // not set that mark.
        boolean boundByManager = !connection.isSynchronizedWithTransaction()
                || Boolean.TRUE.equals(joinIfAny.execute(TransactionExecution::hasTransaction));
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
            boundBeforeBegin.put(transaction, connection);
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        ConnectionHolder earlier = boundBeforeBegin.remove(transaction);
        ConnectionHolder connection = boundConnection();
        // A savepoint, or a transaction of another database, binds no new connection.
        if (failure == null
                && connection != null
                && !connection.equals(earlier)
                && !transaction.isReadOnly()
                && TransactionSynchronizationManager.isSynchronizationActive()) {
            open.add(connection);
            TransactionSynchronizationManager.registerSynchronization(new RemoveWhenTransactionEnds(connection));
        }
    }

    private @Nullable ConnectionHolder boundConnection() {
        return TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder connection
                ? connection
                : null;
    }

    /** Runs before all of the shop's callbacks. A listener's own {@code afterCommit} would run after them. */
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
            open.remove(connection);
        }

        @Override
        public void afterCompletion(int status) {
            open.remove(connection);
        }
    }
}
