package dev.refundfence.app.web;

import dev.refundfence.http.ProblemWriter;
import dev.refundfence.http.RequestProblem;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.core.annotation.Order;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/** Keeps the rejections that Spring Security throws inside Spring MVC from being handled as unexpected exceptions. */
@RestControllerAdvice
@Order(0)
class SecurityProblems {

    /** Rethrows, so that the filter chain responds in the same way as for its own denials. */
    @ExceptionHandler
    void denied(AccessDeniedException denied) {
        throw denied;
    }

    /** The firewall checks a parameter's name or a header only when it is read. */
    @ExceptionHandler(RequestRejectedException.class)
    void illegalCharacter(HttpServletResponse response) throws IOException {
        ProblemWriter.write(
                response,
                RequestProblem.REQUEST_INVALID.toProblem(
                        "a parameter name or header contains a control character or an unassigned Unicode character; remove it"));
    }
}
