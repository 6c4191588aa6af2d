package dev.refundfence.http;

import dev.refundfence.core.LowerCaseEnum;
import java.net.URI;
import org.springframework.http.ProblemDetail;

/**
 * A stable error code of the HTTP API, sent as the field {@code code} of a {@link ProblemDetail} (RFC 9457). {@link RequestProblem} has
 * the common ones; each service
 * adds its own enum.
 */
public interface ProblemCode extends LowerCaseEnum {

    int status();

    String title();

    /** The problem with this code; {@code detail} names what is wrong and the fix. */
    default ProblemDetail toProblem(String detail) {
        ProblemDetail problem = ProblemDetail.forStatus(status());
        problem.setType(URI.create("about:blank"));
        problem.setTitle(title());
        problem.setDetail(detail);
        problem.setProperty("code", word());
        return problem;
    }
}
