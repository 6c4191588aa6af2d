package dev.refundfence.core;

import java.util.regex.Pattern;

/**
 * The caller's idempotency key for one refund. The caller creates the key when it decides to refund, and stores it before the first
 * request.
 *
 * <p>Each new key pays another refund, so a key must not contain anything that changes on a retry, such as an attempt number or a
 * timestamp.
 *
 * @param value 1 to 128 characters of {@code A-Z a-z 0-9 . _ : @ -}, and not {@code .} or {@code ..} alone; compared byte for byte
 *     ({@code A} and {@code a} are two keys)
 */
public record OperationKey(String value) {

    /** The format of a key, for error messages. */
    public static final String FORMAT_DESCRIPTION =
            "1 to 128 characters of A-Z a-z 0-9 . _ : @ - (and not . or .. alone)";

    public static final String FORMAT_REGEX = "[A-Za-z0-9._:@-]{1,128}";

    // "." and ".." are rejected because URLs treat them as relative paths, so the refund could not be read over HTTP.
    private static final Pattern VALID_FORMAT = Pattern.compile("(?!\\.{1,2}$)" + FORMAT_REGEX);

    /** Throws {@link IllegalArgumentException} for a malformed key. */
    public OperationKey {
        if (!isValid(value)) {
            throw new IllegalArgumentException(
                    "operation key must be " + FORMAT_DESCRIPTION + " (it has " + value.length() + " characters)");
        }
    }

    /** Whether {@code value} is a well-formed operation key. */
    public static boolean isValid(String value) {
        return VALID_FORMAT.matcher(value).matches();
    }

    @Override
    public String toString() {
        return value;
    }
}
