package dev.refundfence.core;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/**
 * The idempotency key and merchant reference that we send to a provider. The key is computed and stored when the refund is accepted, so
 * changing the algorithm cannot affect a refund in progress.
 *
 * <p>Every send of a refund uses the same key, with one exception. If the provider declined the refund and would replay that response for
 * the same key, {@link #next} derives a new key.
 *
 * @param value the lower-case base32 SHA-256 hash of the caller's name, a NUL and the operation key, truncated to the length that the
 *     provider accepts; or a UUID derived from that hash
 */
public record ProviderKey(String value) {

    // RFC 4648 base32 in lower case, which every provider accepts.
    private static final String ALPHABET = "abcdefghijklmnopqrstuvwxyz234567";
    private static final int BITS_PER_CHARACTER = 5;

    /** The minimum length, in characters (80 bits). With a shorter key, two refunds of a large caller could collide. */
    public static final int MIN_LENGTH = 16;

    /** The maximum length, in characters, which holds the whole 256-bit hash. */
    public static final int MAX_LENGTH = 52;

    public static final int UUID_LENGTH = 36;

    /** The key is used in URLs, so anything but {@code a-z 0-9 -} throws {@link IllegalArgumentException}. */
    public ProviderKey {
        if (!value.matches("[a-z0-9-]+")) {
            throw new IllegalArgumentException("provider_key must contain only a-z 0-9 -");
        }
    }

    /**
     * Derives a refund's provider key.
     *
     * @param length the number of characters that the provider accepts; at least {@link #MIN_LENGTH}. Values above {@link #MAX_LENGTH} are
     *     capped
     */
    public static ProviderKey derive(RefundKey key, int length) {
        if (length < MIN_LENGTH) {
            throw new IllegalArgumentException(
                    "a provider key needs at least " + MIN_LENGTH + " characters, not " + length);
        }
        String whole = base32(digest(key));
        return new ProviderKey(whole.substring(0, Math.min(length, MAX_LENGTH)));
    }

    /** Derives a refund's key for a provider that accepts only UUIDs. The UUID holds 122 bits of the hash (RFC 9562, version 8). */
    public static ProviderKey deriveUuid(RefundKey key) {
        return deriveUuid(digest(key));
    }

    /**
     * Derives the key for sending the same refund again after a decline. The new key has the same format, and is a hash of this key. If a
     * database restore loses the new key, we derive the same key again, so the provider still detects a duplicate.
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

    /** Whether the text is a version 8 UUID, like our keys. The random UUIDs of other systems are version 4. */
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
