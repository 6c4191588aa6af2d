package dev.refundfence.ledger.book;

import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.sql.TransactionResult;
import dev.refundfence.sql.TransactionRunner;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jooq.DSLContext;

/** The ledger's transactions: retries lock conflicts, and reports contention as {@link Busy}. Thread-safe. */
public final class LedgerTransactions extends TransactionRunner {

    /** With the session's lock wait of 2 s, the last try ends after about 6 s. */
    private static final int TRIES = 3;

    private final DataSource database;

    public LedgerTransactions(DataSource database) {
        this.database = database;
    }

    @Override
    public <T> T run(Function<DSLContext, TransactionResult<T>> work) {
        try {
            return super.run(work);
        } catch (DatabaseFailedException failure) {
            if (failure.isOverload()) {
                throw new Busy(String.valueOf(failure.getMessage()), failure);
            }
            if (isLockConflict(errorCode(failure))) {
                throw new Busy("rolled back " + TRIES + " times because of lock conflicts", failure);
            }
            throw failure;
        }
    }

    @Override
    protected Connection connect() throws SQLException {
        return database.getConnection();
    }

    @Override
    protected int maxTries(int errorCode) {
        return isLockConflict(errorCode) ? TRIES : 1;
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
