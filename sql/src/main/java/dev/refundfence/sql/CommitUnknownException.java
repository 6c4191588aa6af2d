package dev.refundfence.sql;

/**
 * A COMMIT was sent but not acknowledged, so the transaction may or may not be committed. It is never retried automatically. Repeat the
 * operation with the same idempotency key or token; the stored rows then show what happened.
 */
public final class CommitUnknownException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    CommitUnknownException(Throwable cause) {
        super(
                "the answer to a COMMIT was lost, so it may have been committed or not: ask again with the same identity",
                cause);
    }
}
