package dev.refundfence.app.cli.submit;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestReader;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/** One line of a file. {@code number}: counted from 1 with the head, as spreadsheets and editors do. */
sealed interface Line {

    long number();

    /** It can be sent. */
    record Good(long number, Order order) implements Line {}

    /** {@code fault}: the field and the fix. */
    record Bad(long number, String fault) implements Line {}

    /** Judges what {@code reading} gives, or why it gives nothing. */
    static Line read(long number, Supplier<? extends Order> reading) {
        try {
            Order order = reading.get();
            String fault = order.fault();
            if (fault == null
                    && order.call().body().getBytes(StandardCharsets.UTF_8).length > RequestReader.MAX_BODY_BYTES) {
                fault = "it is too long: a request has at most " + RequestReader.MAX_BODY_BYTES
                        + " bytes; shorten its metadata";
            }
            return fault == null ? new Good(number, order) : new Bad(number, fault);
        } catch (ProblemException malformed) {
            return new Bad(number, malformed.problem().detail());
        } catch (IllegalArgumentException malformed) {
            return new Bad(number, "" + malformed.getMessage());
        }
    }
}
