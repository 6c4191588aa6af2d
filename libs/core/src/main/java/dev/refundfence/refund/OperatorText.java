package dev.refundfence.refund;

import java.time.Duration;
import java.util.regex.Pattern;

/** Formats text for operators, mainly in Temporal's UI. No logic depends on it, so the wording may change. */
public final class OperatorText {

    // Temporal limits a summary to 400 bytes.
    private static final int MAX_LINE_LENGTH = 300;
    private static final Pattern NOT_PRINTABLE_ASCII = Pattern.compile("[^\\x20-\\x7e]");

    private OperatorText() {}

    /** Converts text to one line of printable ASCII that fits in a Temporal summary. Safe to use on any text from a provider. */
    public static String oneLine(String text) {
        String plain = NOT_PRINTABLE_ASCII.matcher(text).replaceAll("?");
        return plain.length() <= MAX_LINE_LENGTH ? plain : plain.substring(0, MAX_LINE_LENGTH) + "...";
    }

    /** Formats a duration as {@code 350 ms}, {@code 5 s}, {@code 2 min} or {@code 1 h 5 min}. */
    public static String formatDuration(Duration time) {
        if (time.compareTo(Duration.ofSeconds(1)) < 0) {
            return time.toMillis() + " ms";
        }
        if (time.compareTo(Duration.ofMinutes(2)) < 0) {
            return time.toSeconds() + " s";
        }
        String minutes = time.toMinutesPart() + " min";
        return time.toHours() == 0 ? minutes : time.toHours() + " h " + minutes;
    }
}
