package dev.refundfence.sql;

/**
 * The result of a transaction's work, and whether to keep its writes.
 *
 * @param value what {@link TransactionRunner#run} returns
 * @param commits true for COMMIT, false for ROLLBACK
 */
public record TransactionResult<T>(T value, boolean commits) {

    public static <T> TransactionResult<T> commit(T value) {
        return new TransactionResult<>(value, true);
    }

    public static <T> TransactionResult<T> rollBack(T value) {
        return new TransactionResult<>(value, false);
    }
}
