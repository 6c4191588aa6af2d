package dev.refundfence.sql;

import dev.refundfence.core.Causes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jooq.DSLContext;
import org.jooq.conf.Settings;
import org.jooq.exception.DataAccessException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs work in one explicit transaction on one connection. Autocommit is never used: the server may apply an autocommit write after the
 * client has timed out. Every failure is followed by a ROLLBACK, because a lock-wait timeout leaves the transaction open with its earlier
 * statements. Subclasses choose the pool and the retry limits. Thread-safe.
 *
 * @param <X> what the work runs its statements on
 */
public abstract class TransactionRunner<X extends DSLContext> {

    /** The error number of a lock-wait timeout. MySQL and MariaDB use the same numbers. */
    public static final int LOCK_WAIT_TIMEOUT = 1205;

    /** The error number of FOR UPDATE NOWAIT on a locked row in MySQL. MariaDB reports a lock-wait timeout instead. */
    public static final int LOCK_NOWAIT = 3572;

    /** The error number that the victim of a deadlock gets. */
    public static final int DEADLOCK = 1213;

    private static final int DUPLICATE_KEY = 1062;

    // The classes of SQLSTATE that a retry cannot fix: unsupported feature, wrong number of rows or columns, bad data,
    // constraint, syntax or privilege.
    private static final Set<String> PERMANENT_SQLSTATE_CLASSES = Set.of("0A", "21", "22", "23", "42");

    // Errors that a retry cannot fix, although their SQLSTATE is the generic HY000: mixed collations, a column without
    // a value, a wrong value, a violated CHECK.
    private static final Set<Integer> PERMANENT_ERRORS = Set.of(1267, 1364, 1366, 3819);

    // Temporary, although in SQLSTATE class 42: too many connections, queries per hour or prepared statements.
    private static final Set<Integer> QUOTA_ERRORS = Set.of(1203, 1226, 1461);

    private static final Logger LOG = LoggerFactory.getLogger(TransactionRunner.class);

    // SQL warnings are not fetched, because after a failure the pool may have closed the connection. The driver would
    // then throw a NullPointerException, which would hide the real error.
    protected static final Settings JOOQ_SETTINGS = new Settings()
            .withFetchWarnings(false)
            .withExecuteLogging(false)
            // The schema comes from the JDBC URL, so jOOQ need not look one up for every column.
            .withRenderSchema(false)
            .withRenderCatalog(false)
            // into(Some.class) fills a record's component paymentId from the column payment_id, and ignores other
            // columns.
            .withMapRecordComponentParameterNames(true)
            // Otherwise seek() renders (a, b) > (?, ?), for which MySQL scans the index from its start.
            .withRenderRowConditionForSeekClause(false);

    /** Borrows a connection at READ COMMITTED, with a lock wait shorter than its socket timeout. */
    protected abstract Connection connect() throws SQLException;

    /**
     * Releases a connection on which the server aborted a statement. A pool that caches server-side prepared statements must not reuse the
     * connection: after a lock timeout, MySQL can execute such a statement again with the values of the failed execution.
     */
    protected void releaseAfterServerError(Connection connection) throws SQLException {
        connection.close();
    }

    /** How many times in total to try a transaction that fails with this error number. */
    protected abstract int maxTries(int errorCode);

    /** Wraps the connection of a new transaction, with {@link #JOOQ_SETTINGS}. */
    protected abstract X begin(Connection connection);

    /** Commits, by running {@code commitAndRelease}. A subclass can add steps before and after that. */
    protected void commit(X transaction, Runnable commitAndRelease) {
        commitAndRelease.run();
    }

    /** Runs once a transaction has ended without a confirmed commit. Must not throw. */
    protected void afterRollback(X transaction) {}

    /**
     * Runs {@code work}, then commits or rolls back as its result says. After a deadlock or a lock-wait timeout, {@code work} may run
     * again from the start.
     *
     * @throws CommitUnknownException if the COMMIT was not acknowledged
     * @throws DatabaseFailedException if nothing was committed; a {@link DuplicateKeyException} if a unique key was violated, and a
     *     {@link StatementRejectedException} if a retry cannot help
     */
    public <T> T run(Function<X, TransactionResult<T>> work) {
        for (int tries = 1; ; tries++) {
            try {
                return runOnce(work);
            } catch (DataAccessException e) {
                if (tries >= maxTries(errorCode(e))) {
                    throw translateException(e);
                }
                LOG.info(
                        "transaction rolled back by the server (error {}) on attempt {}, retrying",
                        errorCode(e),
                        tries);
            } catch (SQLException e) {
                throw translateException(e);
            }
        }
    }

    /** Like {@link #run}, and always commits. */
    public final <T> T write(Function<X, T> work) {
        return run(sql -> TransactionResult.commit(work.apply(sql)));
    }

    /** Like {@link #run}, and always rolls back, so a read never ends in an unknown COMMIT. */
    public final <T> T read(Function<X, T> work) {
        return run(sql -> TransactionResult.rollBack(work.apply(sql)));
    }

    /** The server's error number behind {@code failure}; 0 if there is none. */
    public static int errorCode(Throwable failure) {
        return Causes.find(failure, SQLException.class)
                .map(SQLException::getErrorCode)
                .orElse(0);
    }

    private <T> T runOnce(Function<X, TransactionResult<T>> work) throws SQLException {
        var session = new Session(connect());
        X transaction = begin(session.connection);
        try {
            // setAutoCommit costs a round trip even if nothing changes, so it is called only if needed.
            if (session.connection.getAutoCommit()) {
                session.connection.setAutoCommit(false);
            }
            TransactionResult<T> result = work.apply(transaction);
            if (result.commits()) {
                commit(transaction, session::commitAndRelease);
            } else {
                session.connection.rollback();
            }
            return result.value();
        } catch (RuntimeException | Error e) {
            if (session.isCommitted && e instanceof DataAccessException) {
                // Otherwise the work would be repeated, or reported as rolled back.
                throw new IllegalStateException("the transaction was committed, but a step after its commit failed", e);
            }
            session.abort(e);
            throw e;
        } finally {
            session.release();
            if (!session.isCommitted) {
                afterRollback(transaction);
            }
        }
    }

    /** The connection of one transaction. */
    private final class Session {
        final Connection connection;
        boolean isCommitted;
        private boolean isReusable = true;
        private boolean isReleased;

        Session(Connection connection) {
            this.connection = connection;
        }

        void commitAndRelease() {
            try {
                connection.commit();
                isCommitted = true;
            } catch (SQLException e) {
                noteFailure(e);
                throw new CommitUnknownException(
                        "a COMMIT was not acknowledged, so it may or may not have been committed: retry with the same key",
                        e);
            } finally {
                release();
            }
        }

        // Rolls back on any exception, so that a bug cannot leave half a transaction for the next borrower to commit.
        void abort(Throwable failure) {
            if (isReleased) {
                return;
            }
            noteFailure(failure);
            try {
                connection.rollback();
            } catch (SQLException lost) {
                // The connection is broken; the server rolls back when it detects that.
                failure.addSuppressed(lost);
            }
        }

        private void noteFailure(Throwable failure) {
            // A duplicate key is routine: every repeated request causes one, in a plain INSERT.
            isReusable = errorCode(failure) == 0 || errorCode(failure) == DUPLICATE_KEY;
        }

        // A failure to close the connection is only logged, because throwing would make a committed transaction look
        // failed.
        void release() {
            if (isReleased) {
                return;
            }
            isReleased = true;
            try {
                if (isReusable) {
                    connection.close();
                } else {
                    releaseAfterServerError(connection);
                }
            } catch (SQLException e) {
                LOG.warn("a connection could not be returned to its pool, which replaces it", e);
            }
        }
    }

    private static DatabaseFailedException translateException(Exception e) {
        Exception source =
                Causes.find(e, SQLException.class).map(Exception.class::cast).orElse(e);
        String message = String.valueOf(source.getMessage());
        if (errorCode(e) == DUPLICATE_KEY) {
            return new DuplicateKeyException(message, e);
        }
        // A failure to connect never counts as permanent, because the server may only be starting.
        if (e instanceof DataAccessException && source instanceof SQLException rejection && isPermanent(rejection)) {
            LOG.error("database_error: the database rejected a statement, and a retry will not help: {}", message, e);
            return new StatementRejectedException("rejected, and nothing was committed: " + message, e);
        }
        return new DatabaseFailedException("nothing was committed: " + message, e);
    }

    /** An error that is not known to be permanent counts as temporary, because a needless retry is harmless. */
    private static boolean isPermanent(SQLException e) {
        String state = Objects.requireNonNullElse(e.getSQLState(), "");
        return PERMANENT_ERRORS.contains(e.getErrorCode())
                || (PERMANENT_SQLSTATE_CLASSES.stream().anyMatch(state::startsWith)
                        && !QUOTA_ERRORS.contains(e.getErrorCode()));
    }
}
