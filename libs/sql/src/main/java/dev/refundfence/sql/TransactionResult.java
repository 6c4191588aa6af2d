package dev.refundfence.sql;

/** The value that {@link TransactionRunner#run} returns, and whether the transaction commits or rolls back. */
public record TransactionResult<T>(T value, boolean commits) {

    public static <T> TransactionResult<T> commit(T value) {
        return new TransactionResult<>(value, true);
    }

    public static <T> TransactionResult<T> rollBack(T value) {
        return new TransactionResult<>(value, false);
    }
}
