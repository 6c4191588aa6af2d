package dev.refundfence.sql;

/**
 * The database refused a statement, and will refuse it again until a person fixes the cause: a missing privilege, a missing table, a
 * violated constraint or a bug. The transaction was rolled back, and {@link TransactionRunner} has logged the cause as an error.
 */
public final class StatementRefusedException extends DatabaseFailedException {

    private static final long serialVersionUID = 1L;

    StatementRefusedException(String message, Throwable cause) {
        super(message, cause);
    }
}
