package dev.refundfence.signature;

import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A secret shared by a caller and a server. Never printed. Immutable and thread-safe. */
public final class SigningSecret {

    /** The minimum length of a secret, which is the size of a SHA-256 hash. A shorter key would weaken the signature. */
    public static final int MIN_BYTES = 32;

    private static final String ALGORITHM = "HmacSHA256";

    private final byte[] key;

    private SigningSecret(byte[] key) {
        this.key = key;
    }

    /**
     * Uses the text's UTF-8 bytes as the key, without decoding.
     *
     * @throws IllegalArgumentException if the text is shorter than {@link #MIN_BYTES} bytes. The message does not include the text
     */
    public static SigningSecret of(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        if (bytes.length < MIN_BYTES) {
            throw new IllegalArgumentException("a signing secret must have at least " + MIN_BYTES + " bytes, but has "
                    + bytes.length + "; generate one with: openssl rand -hex 32");
        }
        return new SigningSecret(bytes);
    }

    /** The HMAC-SHA256 of the text's UTF-8 bytes. */
    public byte[] sign(String text) {
        return hmacSha256(key, text.getBytes(StandardCharsets.UTF_8));
    }

    /** For secrets of other origin, such as a provider's, which may be shorter. {@code key} must not be empty. */
    public static byte[] hmacSha256(byte[] key, byte[] content) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac.doFinal(content);
        } catch (NoSuchAlgorithmException | InvalidKeyException missing) {
            throw new IllegalStateException("this JDK does not support " + ALGORITHM, missing);
        }
    }

    @Override
    public String toString() {
        return "SigningSecret[hidden]";
    }
}
