package dev.refundfence.http;

/**
 * The nonce of a request with a valid signature, not yet recorded as used. A controller that receives it as the request attribute {@link
 * SignedPaths#NONCE} must record it: either in the controller's own transaction, to save a commit, or by calling {@link #recordOrRefuse}
 * before it writes or answers.
 */
public record RequestNonce(String caller, String path, String value, Nonces nonces) {

    /** Records the nonce in a transaction of its own. Throws a {@link ProblemException} if the request is a replay. */
    public void recordOrRefuse() {
        if (!nonces.tryRecord(caller, path, value)) {
            throw new ProblemException(
                    RequestProblem.REPLAYED_REQUEST,
                    "this signature was used before; to send the request again, sign it again with a new nonce");
        }
    }
}
