package dev.refundfence.core;

import java.util.regex.Pattern;

/**
 * The namespace of an operation key: the authenticated caller, never a session. The same key in two scopes names two refunds.
 *
 * @param value 1 to 64 characters of {@code a-z 0-9 -}
 */
public record Scope(String value) {

    private static final Pattern FORM = Pattern.compile("[a-z0-9-]{1,64}");

    /** Throws {@link IllegalArgumentException} for a malformed scope. */
    public Scope {
        if (!isValid(value)) {
            throw new IllegalArgumentException(
                    "scope must match " + FORM + " (it has " + value.length() + " characters)");
        }
    }

    /** Whether {@code value} has the form of a scope. */
    public static boolean isValid(String value) {
        return FORM.matcher(value).matches();
    }

    @Override
    public String toString() {
        return value;
    }
}
