package dev.refundfence.http;

import dev.refundfence.sql.StatementRefusedException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.bind.ServletRequestBindingException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.servlet.NoHandlerFoundException;
import org.springframework.web.servlet.resource.NoResourceFoundException;

/**
 * Maps every exception to an error response (a {@link Problem}, RFC 9457) with a stable code. Unexpected exceptions are logged and their
 * details are not returned. Each service extends this with handlers for its own exceptions.
 */
public abstract class ProblemResponses {

    /** The Retry-After for short outages such as a lock or a restart. */
    protected static final Duration SHORT_RETRY_AFTER = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(ProblemResponses.class);

    @ExceptionHandler
    ResponseEntity<Problem> refused(ProblemException refused) {
        return respond(refused.problem(), refused.headers());
    }

    @ExceptionHandler({NoHandlerFoundException.class, NoResourceFoundException.class})
    ResponseEntity<Problem> unknownPath(HttpServletRequest request) {
        return respond(
                RequestProblem.NOT_FOUND.toProblem("nothing is served at " + request.getRequestURI()),
                new HttpHeaders());
    }

    @ExceptionHandler
    ResponseEntity<Problem> wrongMethod(HttpRequestMethodNotSupportedException wrong) {
        return respond(
                RequestProblem.METHOD_NOT_ALLOWED.toProblem(
                        "this path does not take " + wrong.getMethod() + "; the header Allow names what it takes"),
                wrong.getHeaders());
    }

    /** Tomcat and Spring notice a malformed query or path variable only when the controller's method is called. */
    @ExceptionHandler({
        InvalidParameterException.class,
        ServletRequestBindingException.class,
        TypeMismatchException.class
    })
    ResponseEntity<Problem> malformedParameter() {
        return respond(
                RequestProblem.REQUEST_INVALID.toProblem(
                        "a path variable or a query parameter is missing or malformed"),
                new HttpHeaders());
    }

    // A request can span several transactions, and earlier ones may have committed. So the message tells the caller to
    // repeat the same request, not to make a new one.
    @ExceptionHandler(StatementRefusedException.class)
    ResponseEntity<Problem> databaseRefused() {
        return respond(
                RequestProblem.DATABASE_REFUSED.toProblem(
                        "the database refused a statement of this service, and repeating the request will not help until an"
                                + " administrator has fixed the cause, which is in the service's log; after that, send the"
                                + " same request again, not a new one"),
                new HttpHeaders());
    }

    @ExceptionHandler
    ResponseEntity<Problem> unexpected(Exception failure, HttpServletRequest request, HttpServletResponse response)
            throws Exception {
        if (response.isCommitted()) {
            // The response has begun. Rethrowing cuts the connection, so that half a download does not look complete.
            throw failure;
        }
        LOG.error("Unexpected exception at {} {}", request.getMethod(), request.getRequestURI(), failure);
        return respond(
                RequestProblem.INTERNAL_ERROR.toProblem(
                        "this service failed; its log says where. Send the same request with the"
                                + " same Idempotency-Key again to learn what became of it"),
                new HttpHeaders());
    }

    public static ResponseEntity<Problem> respond(Problem problem, HttpHeaders headers) {
        return ResponseEntity.status(problem.status())
                .headers(headers)
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .body(problem);
    }

    /** A Retry-After header, rounded up because an early retry would be refused again. */
    public static HttpHeaders retryAfter(Duration wait) {
        HttpHeaders headers = new HttpHeaders();
        headers.set(
                HttpHeaders.RETRY_AFTER, "" + Math.max(1, wait.plusMillis(999).toSeconds()));
        return headers;
    }
}
