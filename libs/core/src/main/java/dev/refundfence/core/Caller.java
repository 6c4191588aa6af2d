package dev.refundfence.core;

import java.util.regex.Pattern;

/**
 * The name of a service that asks for refunds, as authenticated. The same operation key from two callers names two refunds.
 *
 * @param value 1 to 64 characters of {@code a-z 0-9 -}
 */
public record Caller(String value) {

    private static final Pattern FORM = Pattern.compile("[a-z0-9-]{1,64}");

    /** Throws {@link IllegalArgumentException} for a malformed name. */
    public Caller {
        if (!isValid(value)) {
            throw new IllegalArgumentException(
                    "caller must match " + FORM + " (it has " + value.length() + " characters)");
        }
    }

    /** Whether {@code value} has the form of a caller's name. */
    public static boolean isValid(String value) {
        return FORM.matcher(value).matches();
    }

    @Override
    public String toString() {
        return value;
    }
}
