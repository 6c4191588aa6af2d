package dev.refundfence.http;

import dev.refundfence.core.LowerCaseEnum;

/**
 * A stable error code of the HTTP API, sent in a {@link Problem} body (RFC 9457). {@link RequestProblem} has the common ones; each service
 * adds its own enum.
 */
public interface ProblemCode extends LowerCaseEnum {

    int status();

    String title();

    /** The problem with this code; {@code detail} names what is wrong and the fix. */
    default Problem toProblem(String detail) {
        return new Problem("about:blank", title(), status(), detail, word());
    }
}
