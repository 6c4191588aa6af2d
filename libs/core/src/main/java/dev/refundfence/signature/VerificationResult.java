package dev.refundfence.signature;

/** The result of verifying a signature. */
public sealed interface VerificationResult {

    /**
     * The caller is authentic and the request is unchanged. Replays are not checked here.
     *
     * @param keyId the caller's name
     * @param nonce the request's nonce. The server must reject the request if this caller has already used the nonce on this path
     */
    record Verified(String keyId, String nonce) implements VerificationResult {}

    /** The request must be rejected. {@code advice} says what is wrong and how to fix it, without revealing which callers exist. */
    record Rejected(Reason reason, String advice) implements VerificationResult {}

    /** The reasons, in the order in which they are checked. */
    enum Reason {
        /** The header {@code Signature} or {@code Signature-Input} is missing. */
        SIGNATURE_MISSING,
        /** Wrong format, unknown caller, wrong secret, or signed for another request. */
        SIGNATURE_INVALID,
        /** Created too long ago, or too far in the future. */
        SIGNATURE_EXPIRED
    }
}
