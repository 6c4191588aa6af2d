package dev.refundfence.engine.contracts;

import java.time.Duration;

/** Formats a duration as in the configuration: {@code 1d}, {@code 1m 30s}. */
final class Durations {

    private Durations() {}

    static String time(Duration time) {
        StringBuilder text = new StringBuilder();
        append(text, time.toDays(), "d");
        append(text, time.toHoursPart(), "h");
        append(text, time.toMinutesPart(), "m");
        append(text, time.toSecondsPart(), "s");
        return text.isEmpty() ? "0s" : text.toString().strip();
    }

    private static void append(StringBuilder text, long amount, String unit) {
        if (amount > 0) {
            text.append(amount).append(unit).append(' ');
        }
    }
}
