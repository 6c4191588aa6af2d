package dev.refundfence.app.cli.submit;

import dev.refundfence.core.Worded;
import org.jspecify.annotations.Nullable;

/**
 * The application's final result for one line.
 *
 * @param status how the line ended
 * @param code the problem's stable code; null if there is no problem
 * @param detail the problem's message; null if there is no problem
 */
public record Answer(
        Status status, @Nullable String code, @Nullable String detail) {

    /** How a line ended. */
    public enum Status implements Worded {
        /** Accepted for the first time. */
        ACCEPTED,
        /** Already accepted earlier. */
        REPLAYED,
        /** Refused; the code gives the reason. */
        REFUSED,
        /** The key was used for a different request. */
        CONFLICT;

        /** Whether the application has stored the line's refund or payment. */
        public boolean isTaken() {
            return this == ACCEPTED || this == REPLAYED;
        }
    }

    static Answer of(Status status) {
        return new Answer(status, null, null);
    }
}
