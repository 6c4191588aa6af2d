package dev.refundfence.provider;

import dev.refundfence.signature.SigningSecret;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.function.Function;

/** Computes and checks HMAC-SHA256 signatures. Thread-safe. */
public final class Hmac {

    private Hmac() {}

    /**
     * Whether {@code signature} is the HMAC-SHA256 of {@code signed} under one of the keys. The comparison takes constant time.
     *
     * @param keys none of them empty
     * @param encoding how the provider writes a signature, such as in Base64
     */
    public static boolean matches(
            List<byte[]> keys, byte[] signed, Function<byte[], String> encoding, String signature) {
        byte[] given = signature.getBytes(StandardCharsets.UTF_8);
        return keys.stream()
                .map(key -> encoding.apply(sign(key, signed)).getBytes(StandardCharsets.UTF_8))
                .anyMatch(expected -> MessageDigest.isEqual(expected, given));
    }

    /** The HMAC-SHA256 of {@code signed}. {@code key} must not be empty. */
    public static byte[] sign(byte[] key, byte[] signed) {
        return SigningSecret.hmacSha256(key, signed);
    }
}
