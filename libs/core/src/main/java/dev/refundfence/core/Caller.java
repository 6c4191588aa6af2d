package dev.refundfence.core;

import java.util.regex.Pattern;

/**
 * The name of an authenticated service that requests refunds, such as {@code shop}. Operation keys are unique per caller.
 *
 * @param value 1 to 64 characters of {@code a-z 0-9 -}
 */
public record Caller(String value) {

    private static final Pattern VALID_FORMAT = Pattern.compile("[a-z0-9-]{1,64}");

    /** Throws {@link IllegalArgumentException} for a malformed name. */
    public Caller {
        if (!isValid(value)) {
            throw new IllegalArgumentException(
                    "caller must match " + VALID_FORMAT + " (it has " + value.length() + " characters)");
        }
    }

    public static boolean isValid(String value) {
        return VALID_FORMAT.matcher(value).matches();
    }

    @Override
    public String toString() {
        return value;
    }
}
