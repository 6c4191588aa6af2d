package dev.refundfence.app.cli.submit;

import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestReader;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/** One line of a file. {@code number} counts from 1 and includes the header, as in spreadsheets and editors. */
sealed interface Line {

    long number();

    /** A valid line. */
    record Good(long number, Order order) implements Line {}

    /** An invalid line. {@code fault} names the field and the fix. */
    record Bad(long number, String fault) implements Line {}

    /** Parses and validates a line. A parse error becomes a {@link Bad} line. */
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
