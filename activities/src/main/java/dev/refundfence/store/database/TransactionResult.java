package dev.refundfence.store.database;

/**
 * How a transaction ends: an answer, and whether what was written stays.
 *
 * @param answer what the caller hears
 * @param commits whether to COMMIT; otherwise ROLLBACK
 */
public record TransactionResult<T>(T answer, boolean commits) {

    public static <T> TransactionResult<T> commit(T answer) {
        return new TransactionResult<>(answer, true);
    }

    /** Changes nothing: also what a statement of the same transaction wrote before is undone. */
    public static <T> TransactionResult<T> rollBack(T answer) {
        return new TransactionResult<>(answer, false);
    }
}
