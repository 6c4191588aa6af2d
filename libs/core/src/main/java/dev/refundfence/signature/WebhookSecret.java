package dev.refundfence.signature;

import java.util.Base64;

/** Parses a webhook signing secret in the Standard Webhooks format. */
public final class WebhookSecret {

    private static final String PREFIX = "whsec_";

    // The limits that Standard Webhooks specifies.
    private static final int MIN_BYTES = 24;
    private static final int MAX_BYTES = 64;

    private WebhookSecret() {}

    /**
     * The bytes of a secret, written {@code whsec_} and base64.
     *
     * @throws IllegalArgumentException if it is invalid; the message does not contain it
     */
    public static byte[] decode(String text) {
        byte[] bytes = decodeOrEmpty(text);
        if (bytes.length < MIN_BYTES || bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("must be " + PREFIX + " and the base64 of " + MIN_BYTES + " to "
                    + MAX_BYTES + " random bytes; make one with: echo " + PREFIX + "$(openssl rand -base64 32)");
        }
        return bytes;
    }

    private static byte[] decodeOrEmpty(String text) {
        try {
            return Base64.getDecoder().decode(text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : "");
        } catch (IllegalArgumentException noBase64) {
            return new byte[0];
        }
    }
}
