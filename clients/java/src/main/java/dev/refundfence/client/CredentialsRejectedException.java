package dev.refundfence.client;

/**
 * The service rejects this caller's signature, because the caller's name, secret or clock is wrong. Every call fails until that is fixed.
 * Then repeat the failed call with the same idempotency key.
 */
public final class CredentialsRejectedException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** {@code caller} is the caller's name, and {@code why} is the error that the service has returned. */
    public CredentialsRejectedException(String caller, String why) {
        super("the refund service rejects the signature of caller " + caller + " (" + why
                + "). Its secret must be one of refunds.callers." + caller + ".secrets there");
    }
}
