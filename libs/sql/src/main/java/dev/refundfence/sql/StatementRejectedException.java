package dev.refundfence.sql;

/**
 * The database rejected a statement, and will reject it again until an administrator fixes the cause: a missing privilege, a missing table, a
 * violated constraint or a bug. The transaction was rolled back, and {@link TransactionRunner} has logged the cause as an error.
 */
public final class StatementRejectedException extends DatabaseFailedException {

    private static final long serialVersionUID = 1L;

    StatementRejectedException(String message, Throwable cause) {
        super(message, cause);
    }
}
