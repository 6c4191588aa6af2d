package dev.refundfence.http;

import java.util.Locale;

/** A stable problem code. {@link RequestProblem} has the common ones; each service adds its own enum. */
public interface ProblemCode {

    /** The constant's name; every enum has it. */
    String name();

    /** The HTTP status of the response. */
    int status();

    /** A short description. */
    String title();

    /** The code as it appears in responses. */
    default String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The problem with this code; {@code detail} names what is wrong and the fix. */
    default Problem with(String detail) {
        return new Problem("about:blank", title(), status(), detail, word());
    }
}
