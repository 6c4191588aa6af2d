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
     * Decodes a secret that consists of {@code whsec_} followed by base64.
     *
     * @throws IllegalArgumentException if the secret is invalid. The message does not include the secret
     */
    public static byte[] decode(String text) {
        byte[] bytes = decodeOrEmpty(text);
        if (bytes.length < MIN_BYTES || bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("must be " + PREFIX + " followed by the base64 of " + MIN_BYTES + " to "
                    + MAX_BYTES + " random bytes; generate one with: echo " + PREFIX + "$(openssl rand -base64 32)");
        }
        return bytes;
    }

    private static byte[] decodeOrEmpty(String text) {
        try {
            return Base64.getDecoder().decode(text.startsWith(PREFIX) ? text.substring(PREFIX.length()) : "");
        } catch (IllegalArgumentException notBase64) {
            return new byte[0];
        }
    }
}
