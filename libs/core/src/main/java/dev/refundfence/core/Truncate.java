package dev.refundfence.core;

import org.jspecify.annotations.Nullable;

/** Truncates external text to fit its column, so that a long message cannot make a write fail. Never splits a surrogate pair. */
public final class Truncate {

    // The width of the database column that stores a provider's status code.
    private static final int MAX_CODE_LENGTH = 64;
    private static final int MAX_EXCERPT_LENGTH = 4_000;

    private Truncate() {}

    /** Truncates a provider's status or error code to 64 characters. */
    public static String code(String code) {
        return text(code, MAX_CODE_LENGTH);
    }

    /** Truncates the body of a provider's response or webhook to 4,000 characters. */
    public static String excerpt(String body) {
        return text(body, MAX_EXCERPT_LENGTH);
    }

    /** Like {@link #text}, but returns null for null. */
    public static @Nullable String textOrNull(@Nullable String text, int length) {
        return text == null ? null : text(text, length);
    }

    public static String text(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        int end = Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length;
        return text.substring(0, end);
    }
}
