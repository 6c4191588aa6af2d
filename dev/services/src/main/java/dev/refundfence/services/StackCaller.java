package dev.refundfence.services;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Properties;

/**
 * The only client service that may request refunds from a local stack. Commands such as {@code ./refunds submit} sign their
 * requests as this caller.
 *
 * @param caller the caller's name; without a dash, because it becomes part of an environment variable's name
 * @param secret its signing secret
 * @param bearerKey a key that it may send in place of a signature
 */
public record StackCaller(String caller, String secret, String bearerKey) {

    public static final String NAME = "shop";

    // A signing secret needs at least 32 bytes.
    private static final int SECRET_LENGTH = 64;

    /** Takes the secrets from the {@link LoginFile} of an earlier start, and generates those that it lacks. */
    static StackCaller restoreOrGenerate(Properties logins) {
        return new StackCaller(
                NAME,
                logins.getProperty(LoginFile.CALLER_SECRET, Randoms.alphanumeric(SECRET_LENGTH)),
                logins.getProperty(LoginFile.BEARER_KEY, Randoms.alphanumeric(SECRET_LENGTH)));
    }

    String bearerKeyHash() {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(bearerKey.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every Java platform has SHA-256", missing);
        }
    }

    /** Omits the secrets. */
    @Override
    public String toString() {
        return caller;
    }
}
