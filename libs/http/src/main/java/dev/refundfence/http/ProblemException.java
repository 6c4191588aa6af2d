package dev.refundfence.http;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/** Ends an HTTP request with an error response, a {@link Problem}. Thrown before anything is stored, or after a rollback. */
public final class ProblemException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final Problem problem;
    private final @Nullable Duration retryAfter;

    /** Creates a problem without a Retry-After header. {@code detail} is a sentence that names the field and the fix. */
    public ProblemException(ProblemCode code, String detail) {
        this(code, detail, null);
    }

    /** Creates a problem whose response has a Retry-After header, unless {@code retryAfter} is null. */
    public ProblemException(ProblemCode code, String detail, @Nullable Duration retryAfter) {
        super(code.word() + ": " + detail);
        this.problem = code.toProblem(detail);
        this.retryAfter = retryAfter;
    }

    public Problem problem() {
        return problem;
    }

    /** How long the client should wait before a retry; null if the response has no Retry-After header. */
    public @Nullable Duration retryAfter() {
        return retryAfter;
    }

    HttpHeaders headers() {
        return retryAfter == null ? new HttpHeaders() : ProblemResponses.retryAfter(retryAfter);
    }
}
