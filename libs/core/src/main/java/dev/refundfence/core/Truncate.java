package dev.refundfence.core;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Truncates external text to fit its column, so that a long message cannot make a write fail. Lengths are in UTF-16 units, and a cut never splits a grapheme cluster, such as a flag or a letter with its accent. */
public final class Truncate {

    // The width of the database column that stores a provider's status code.
    private static final int MAX_CODE_LENGTH = 64;
    private static final int MAX_EXCERPT_LENGTH = 4_000;

    private static final Pattern GRAPHEME_CLUSTER = Pattern.compile("\\X");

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
        Matcher cluster = GRAPHEME_CLUSTER.matcher(text);
        int end = 0;
        while (cluster.find() && cluster.end() <= length) {
            end = cluster.end();
        }
        return text.substring(0, end);
    }

    /** Like {@link #text}, for display: a shortened text ends with an ellipsis, which counts towards the length. Empty for null. */
    public static String abbreviate(@Nullable String text, int length) {
        String whole = text == null ? "" : text;
        return whole.length() <= length ? whole : text(whole, length - 1) + "…";
    }
}
