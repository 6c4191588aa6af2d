package dev.refundfence.ledger.book;

import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.sql.TransactionRunner;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.DSLContext;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;

/** The ledger's transactions: retries lock conflicts, and reports contention as {@link Busy}. Thread-safe. */
public final class LedgerTransactions extends TransactionRunner<DSLContext> {

    /** Each try waits up to 2 s for a lock (innodb_lock_wait_timeout in ledger.yml), so a blocked transaction gives up after about 6 s. */
    private static final int MAX_TRIES = 3;

    private final DataSource database;

    public LedgerTransactions(DataSource database) {
        this.database = database;
    }

    @Override
    public <T> T run(Function<DSLContext, TransactionResult<T>> work) {
        try {
            return super.run(work);
        } catch (DatabaseFailedException failure) {
            if (failure.isPoolExhausted()) {
                throw new Busy(String.valueOf(failure.getMessage()), failure);
            }
            if (isLockConflict(errorCode(failure))) {
                throw new Busy("rolled back " + MAX_TRIES + " times because of lock conflicts", failure);
            }
            throw failure;
        }
    }

    @Override
    protected Connection connect() throws SQLException {
        return database.getConnection();
    }

    @Override
    protected DSLContext begin(Connection connection) {
        return DSL.using(connection, SQLDialect.MYSQL, JOOQ_SETTINGS);
    }

    @Override
    protected int maxTries(int errorCode) {
        return isLockConflict(errorCode) ? MAX_TRIES : 1;
    }

    private static boolean isLockConflict(int errorCode) {
        return errorCode == LOCK_WAIT_TIMEOUT || errorCode == DEADLOCK;
    }

    /** A lock or a connection did not become free in time. Nothing was booked, so a retry is safe. */
    public static final class Busy extends RuntimeException {

        private static final long serialVersionUID = 1L;

        Busy(String why, Throwable cause) {
            super(why, cause);
        }
    }
}
