package dev.refundfence.http;

import dev.refundfence.sql.StatementRejectedException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springdoc.api.OpenApiResourceNotFoundException;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.HttpMediaTypeNotSupportedException;
import org.springframework.web.HttpRequestMethodNotSupportedException;
import org.springframework.web.bind.MethodArgumentNotValidException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.method.annotation.HandlerMethodValidationException;
import org.springframework.web.method.annotation.MethodArgumentTypeMismatchException;
import org.springframework.web.servlet.NoHandlerFoundException;
import org.springframework.web.servlet.resource.NoResourceFoundException;

/**
 * Maps every exception to an error response (RFC 9457) with a stable code. Unexpected exceptions are logged and their details are not
 * returned. Each service extends this with handlers for its own exceptions.
 */
public abstract class ProblemResponses {

    /** The Retry-After for short outages such as a lock or a restart. */
    protected static final Duration SHORT_RETRY_AFTER = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(ProblemResponses.class);

    @ExceptionHandler
    void rejected(ProblemException rejected, HttpServletResponse response) throws IOException {
        ProblemWriter.write(response, rejected);
    }

    @ExceptionHandler({
        NoHandlerFoundException.class,
        NoResourceFoundException.class,
        OpenApiResourceNotFoundException.class
    })
    void unknownPath(HttpServletRequest request, HttpServletResponse response) throws IOException {
        ProblemWriter.write(response, RequestProblem.unknownEndpoint("no such endpoint: " + request.getRequestURI()));
    }

    @ExceptionHandler
    void wrongMethod(HttpRequestMethodNotSupportedException wrong, HttpServletResponse response) throws IOException {
        var problem = new ProblemException(
                RequestProblem.METHOD_NOT_ALLOWED,
                "this path does not support " + wrong.getMethod() + "; the Allow header lists the supported methods");
        problem.getHeaders().addAll(wrong.getHeaders());
        ProblemWriter.write(response, problem);
    }

    @ExceptionHandler(HttpMediaTypeNotSupportedException.class)
    void wrongMediaType(HttpServletResponse response) throws IOException {
        ProblemWriter.write(response, RequestReader.notJson());
    }

    /** Spring reads a body's first byte itself, to see whether there is one. {@link StrictJsonConverter} reads the rest. */
    @ExceptionHandler
    void noBody(HttpMessageNotReadableException unread, HttpServletResponse response) throws IOException {
        ProblemWriter.write(
                response,
                unread.getCause() instanceof IOException
                        ? RequestReader.incompleteBody()
                        : StrictJson.invalid(StrictJson.ONE_OBJECT));
    }

    /** Tomcat notices a wrongly encoded query only when a parameter is read. */
    @ExceptionHandler(InvalidParameterException.class)
    void malformedQuery(HttpServletResponse response) throws IOException {
        ProblemWriter.write(
                response,
                RequestProblem.REQUEST_INVALID.toProblem(
                        "a path variable or a query parameter is missing or malformed"));
    }

    @ExceptionHandler
    void mistypedArgument(MethodArgumentTypeMismatchException wrong, HttpServletResponse response) throws IOException {
        ProblemWriter.write(response, InvalidArguments.toProblem(wrong));
    }

    @ExceptionHandler
    void invalidRecord(MethodArgumentNotValidException wrong, HttpServletResponse response) throws IOException {
        ProblemWriter.write(response, InvalidArguments.toProblem(wrong.getParameter(), wrong.getAllErrors()));
    }

    @ExceptionHandler
    void invalidArgument(HandlerMethodValidationException wrong, HttpServletResponse response) throws IOException {
        var first = wrong.getParameterValidationResults().getFirst();
        ProblemWriter.write(
                response, InvalidArguments.toProblem(first.getMethodParameter(), first.getResolvableErrors()));
    }

    // A request can span several transactions, and earlier ones may have committed. So the message tells the caller to
    // repeat the same request, not to make a new one.
    @ExceptionHandler(StatementRejectedException.class)
    void databaseRejected(HttpServletResponse response) throws IOException {
        ProblemWriter.write(
                response,
                RequestProblem.DATABASE_ERROR.toProblem(
                        "the database rejected a SQL statement. An administrator must fix the cause, which is in the service's"
                                + " log. After that, retry the same request; do not make a new one"));
    }

    @ExceptionHandler
    void unexpected(Exception failure, HttpServletRequest request, HttpServletResponse response) throws Exception {
        if (response.isCommitted()) {
            // The response has already started. Rethrowing cuts the connection, so that half a download does not look
            // complete.
            throw failure;
        }
        if (failure instanceof ErrorResponse rejection
                && rejection.getStatusCode().is4xxClientError()) {
            ProblemWriter.write(response, withCode(rejection.getBody()));
            return;
        }
        LOG.error("Unexpected exception at {} {}", request.getMethod(), request.getRequestURI(), failure);
        ProblemWriter.write(
                response,
                RequestProblem.INTERNAL_ERROR.toProblem(
                        "an unexpected error occurred; the service's log has the details. Retry the request with the same"
                                + " Idempotency-Key to get its result"));
    }

    /** Gives a code to one of Spring's own rejections, such as a missing header or a {@code ResponseStatusException}. */
    private static ProblemDetail withCode(ProblemDetail rejection) {
        RequestProblem code = rejection.getStatus() == 404 ? RequestProblem.NOT_FOUND : RequestProblem.REQUEST_INVALID;
        ProblemDetail problem = code.toProblem(Objects.requireNonNullElse(rejection.getDetail(), code.title()));
        problem.setStatus(rejection.getStatus());
        return problem;
    }
}
