package dev.refundfence.http;

/**
 * The nonce of a request with a valid signature, not yet recorded as used. A controller that takes it as the request attribute
 * {@link #ATTRIBUTE} must record it: either in the controller's own transaction, to save a commit, and then call {@link #markRecorded}, or
 * by calling {@link #recordOrReject}
 * before it writes or responds. For every other controller, {@link SignedRequestFilter} records it. Not thread-safe.
 */
public final class RequestNonce {

    /** The request attribute. It is absent if the request has a bearer key instead of a signature. */
    public static final String ATTRIBUTE = "refundfence.nonce";

    private final String caller;
    private final String path;
    private final String value;
    private final Nonces nonces;
    private boolean wasChecked;

    RequestNonce(String caller, String path, String value, Nonces nonces) {
        this.caller = caller;
        this.path = path;
        this.value = value;
        this.nonces = nonces;
    }

    public String caller() {
        return caller;
    }

    public String path() {
        return path;
    }

    public String value() {
        return value;
    }

    /** Records the nonce in a transaction of its own. Throws a {@link ProblemException} if the request is a replay. */
    public void recordOrReject() {
        wasChecked = true;
        if (!nonces.tryRecord(caller, path, value)) {
            throw new ProblemException(
                    RequestProblem.REPLAYED_REQUEST,
                    "this signature was used before; to send the request again, sign it again with a new nonce");
        }
    }

    /** Notes that the controller's own transaction has recorded the nonce, so that a later rejection is not mistaken for a replay. */
    public void markRecorded() {
        wasChecked = true;
    }

    boolean wasChecked() {
        return wasChecked;
    }
}
