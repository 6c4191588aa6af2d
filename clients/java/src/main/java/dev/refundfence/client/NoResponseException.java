package dev.refundfence.client;

import org.jspecify.annotations.Nullable;

/**
 * Refund Fence did not return a usable response in time. The call may have taken effect, or still may. Retry it with the same arguments.
 */
public final class NoResponseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String reason;

    /** Creates the exception. {@code reason} says what went wrong, such as "HTTP 502". */
    public NoResponseException(String reason, @Nullable Throwable cause) {
        super(reason + "; the call may have taken effect, so retry it with the same key", cause);
        this.reason = reason;
    }

    /** The message without the advice to retry. */
    public String reason() {
        return reason;
    }
}
