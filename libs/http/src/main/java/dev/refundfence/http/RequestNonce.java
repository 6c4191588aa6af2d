package dev.refundfence.http;

/**
 * The nonce of a verified request, which is not recorded yet. A controller that asks for it by {@link SignedPaths#NONCE} may record it in
 * the transaction of its own work, which saves a commit. Whenever it does not, it must call {@link #recordOrRefuse} before it writes or
 * answers.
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
