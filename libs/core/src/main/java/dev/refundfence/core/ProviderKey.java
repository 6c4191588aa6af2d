package dev.refundfence.core;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The idempotency key and merchant reference that a provider receives. It is computed when the refund is accepted, and stored, so that
 * changing the algorithm cannot affect a refund in progress. Every send of a refund carries the same key, unless the provider has rejected
 * the refund and would replay that rejection for the same key. Then {@link #next} gives a new key.
 *
 * @param value lower-case base32 of SHA-256 over the caller's name, NUL and operation key, cut to the length that the provider accepts; or
 *     a UUID made from that hash
 */
public record ProviderKey(String value) {

    // RFC 4648 base32 in lower case, which every provider accepts.
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";
    private static final int BITS_PER_CHARACTER = 5;

    /** The shortest key, in characters. It has 80 bits; with fewer, two refunds of a large caller could collide. */
    public static final int MIN_LENGTH = 16;

    /** The longest key, in characters: the whole digest of 256 bits. */
    public static final int MAX_LENGTH = 52;

    public static final int UUID_LENGTH = 36;

    /** The key is used in URLs, so anything but {@code a-z 0-9 -} throws {@link IllegalArgumentException}. */
    public ProviderKey {
        if (!value.matches("[a-z0-9-]+")) {
            throw new IllegalArgumentException("provider_key must be of a-z 0-9 -");
        }
    }

    /**
     * Makes the key of a refund.
     *
     * @param length how many characters the provider takes, at least {@link #MIN_LENGTH}; more than {@link #MAX_LENGTH} is cut to it
     */
    public static ProviderKey derive(RefundKey key, int length) {
        if (length < MIN_LENGTH) {
            throw new IllegalArgumentException(
                    "a provider key needs at least " + MIN_LENGTH + " characters, not " + length);
        }
        String whole = base32(digest(key));
        return new ProviderKey(whole.substring(0, Math.min(length, MAX_LENGTH)));
    }

    /** Makes the key of a refund where a provider takes UUIDs only: name-based, 122 bits of the digest (RFC 9562, version 8). */
    public static ProviderKey deriveUuid(RefundKey key) {
        return deriveUuid(digest(key));
    }

    /**
     * The key for sending the same refund again after a rejection, in the same format. It is a hash of this key, not random, so if a database
     * restore loses the new key, the same one is derived again and the provider still detects a repeated refund.
     */
    public ProviderKey next() {
        byte[] digest = Sha256.digest(value.getBytes(StandardCharsets.UTF_8));
        return isVersion8Uuid(value)
                ? deriveUuid(digest)
                : new ProviderKey(base32(digest).substring(0, Math.min(value.length(), MAX_LENGTH)));
    }

    private static ProviderKey deriveUuid(byte[] bytes) {
        ByteBuffer digest = ByteBuffer.wrap(bytes);
        long high = (digest.getLong() & ~0xF000L) | 0x8000L;
        long low = (digest.getLong() >>> 2) | 0x8000_0000_0000_0000L;
        return new ProviderKey(new UUID(high, low).toString());
    }

    /** Whether the text is a version 8 UUID, as our keys are. Another system's random UUID has version 4. */
    public static boolean isVersion8Uuid(String text) {
        return text.matches("[0-9a-f]{8}-[0-9a-f]{4}-8[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}");
    }

    private static byte[] digest(RefundKey key) {
        String name = key.caller().value() + '\0' + key.operationKey().value();
        return Sha256.digest(name.getBytes(StandardCharsets.UTF_8));
    }

    private static String base32(byte[] bytes) {
        StringBuilder text = new StringBuilder(MAX_LENGTH);
        int bitBuffer = 0;
        int bits = 0;
        for (byte next : bytes) {
            bitBuffer = ((bitBuffer << Byte.SIZE) | Byte.toUnsignedInt(next)) & 0xFFFF;
            bits += Byte.SIZE;
            while (bits >= BITS_PER_CHARACTER) {
                bits -= BITS_PER_CHARACTER;
                text.append(ALPHABET.charAt((bitBuffer >>> bits) & 31));
            }
        }
        if (bits > 0) {
            text.append(ALPHABET.charAt((bitBuffer << (BITS_PER_CHARACTER - bits)) & 31));
        }
        return text.toString();
    }

    @Override
    public String toString() {
        return value;
    }
}
