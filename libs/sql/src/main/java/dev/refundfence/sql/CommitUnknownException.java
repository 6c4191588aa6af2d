package dev.refundfence.sql;

import org.jspecify.annotations.Nullable;

/**
 * A COMMIT was sent but not acknowledged, so the transaction may or may not be committed. It is never retried automatically. Repeat the
 * operation with the same idempotency key or token; the stored rows then show what happened.
 */
public final class CommitUnknownException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public CommitUnknownException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
