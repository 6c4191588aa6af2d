package dev.refundfence.client;

/**
 * Refund Fence rejected the request's signature, because the caller's name, secret or clock is wrong. Every call fails until that is fixed.
 * Afterward, retry the failed call with the same idempotency key.
 */
public final class CredentialsRejectedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates the exception. {@code caller} is the caller's name, and {@code why} is the error that Refund Fence returned. */
    public CredentialsRejectedException(String caller, String why) {
        super("Refund Fence rejected the signature of caller " + caller + " (" + why
                + "). The secret must be listed in Refund Fence's setting refunds.callers." + caller + ".secrets");
    }
}
