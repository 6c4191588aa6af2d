package dev.refundfence.app.cli.submit;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * How the application answered a line for good.
 *
 * @param what in one word
 * @param code the problem's stable code; null if there is none
 * @param detail the problem's words; null as above
 */
public record Answer(
        Status what, @Nullable String code, @Nullable String detail) {

    /** The four ways in which a line ends. */
    public enum Status {
        /** Taken in, for the first time. */
        ACCEPTED,
        /** Taken in before. */
        REPLAYED,
        /** Not taken in: the code says why. */
        REFUSED,
        /** The key stands for something else. */
        CONFLICT;

        /** As it stands in the results. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Whether the application has what the line asks for, for ever. */
        public boolean isTaken() {
            return this == ACCEPTED || this == REPLAYED;
        }
    }

    static Answer of(Status what) {
        return new Answer(what, null, null);
    }
}
