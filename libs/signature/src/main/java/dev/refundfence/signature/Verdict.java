package dev.refundfence.signature;

import java.util.Locale;

/** The result of verifying a signature. */
public sealed interface Verdict {

    /**
     * The client is authentic and the request is unchanged. Replays are not checked here.
     *
     * @param keyId the client's scope
     * @param nonce must be refused if this client already used it on this path
     */
    record Verified(String keyId, String nonce) implements Verdict {}

    /** The request must be refused. The reason does not reveal which clients exist. */
    record Refused(Why why) implements Verdict {}

    /** The reasons, in the order in which they are checked. */
    enum Why {
        /** One of the two headers is missing. */
        SIGNATURE_MISSING("sign the request: it lacks the header Signature-Input or Signature"),
        /** Wrong format, unknown client, wrong secret, or signed for another request. */
        SIGNATURE_INVALID(
                "the signature does not match this request; see \"Signed requests\" in the documentation for what is covered"),
        /** Created too long ago, or too far in the future. */
        SIGNATURE_EXPIRED("the signature's created is too far from the time here; sign again, and check the clock");

        private final String advice;

        Why(String advice) {
            this.advice = advice;
        }

        /** The stable code that clients see. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** The fix, for the client. */
        public String advice() {
            return advice;
        }
    }
}
