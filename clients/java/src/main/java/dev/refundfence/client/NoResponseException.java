package dev.refundfence.client;

import org.jspecify.annotations.Nullable;

/** The service gave no usable answer in time. The call may have taken effect, or still may. Repeat it with the same arguments. */
public final class NoResponseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;

    /** {@code reason} says what happened instead of an answer, such as "HTTP 502". */
    public NoResponseException(String reason, @Nullable Throwable cause) {
        super(reason + "; the call may have taken effect, so repeat it with the same key", cause);
        this.reason = reason;
    }

    /** The message without its advice to repeat the call. */
    public String reason() {
        return reason;
    }
}
