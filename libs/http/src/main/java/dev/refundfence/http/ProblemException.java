package dev.refundfence.http;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.ErrorResponseException;

/** Ends an HTTP request with an error response that has a stable code. Thrown before anything is stored, or after a rollback. */
public final class ProblemException extends ErrorResponseException {

    private static final long serialVersionUID = 1L;

    private final String code;
    private final String detail;
    private final @Nullable Duration retryAfter;

    /** Creates a problem without a Retry-After header. {@code detail} is a sentence that names the field and the fix. */
    public ProblemException(ProblemCode code, String detail) {
        this(code, detail, null);
    }

    /** Creates a problem whose response has a Retry-After header, unless {@code retryAfter} is null. */
    public ProblemException(ProblemCode code, String detail, @Nullable Duration retryAfter) {
        super(HttpStatusCode.valueOf(code.status()), code.toProblem(detail), null);
        this.code = code.word();
        this.detail = detail;
        this.retryAfter = retryAfter;
        if (retryAfter != null) {
            // Rounded up, because an early retry would be rejected again.
            long seconds = Math.max(1, retryAfter.plusMillis(999).toSeconds());
            getHeaders().set(HttpHeaders.RETRY_AFTER, "" + seconds);
        }
    }

    public int status() {
        return getStatusCode().value();
    }

    /** The code as it is sent, such as {@code body_invalid}. */
    public String code() {
        return code;
    }

    public String detail() {
        return detail;
    }

    /** How long the client should wait before a retry; null if the response has no Retry-After header. */
    public @Nullable Duration retryAfter() {
        return retryAfter;
    }

    @Override
    public String getMessage() {
        return code + ": " + detail;
    }
}
