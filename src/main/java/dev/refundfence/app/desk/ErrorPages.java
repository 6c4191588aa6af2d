package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.Language;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.http.ProblemException;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.sql.StatementRejectedException;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Map;
import java.util.Objects;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatusCode;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.web.firewall.RequestRejectedException;
import org.springframework.validation.BindException;
import org.springframework.web.bind.ServletRequestBindingException;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.method.annotation.HandlerMethodValidationException;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.ViewResolver;

/** Shows the desk's errors as pages in plain words. */
@ControllerAdvice(basePackageClasses = ErrorPages.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
class ErrorPages {

    private static final Logger LOG = LoggerFactory.getLogger(ErrorPages.class);

    /**
     * The content of an error page.
     *
     * @param name selects the messages {@code trouble.NAME}, the title, and {@code remedy.NAME}, the text
     * @param explanation shown instead of {@code remedy.NAME}; null to show that message
     */
    record Failure(int status, String name, @Nullable Message explanation) {

        Failure(int status, String name) {
            this(status, name, null);
        }

        public String title() {
            return Messages.firstOf("trouble." + name, "trouble.not_done");
        }

        public Message text() {
            return explanation == null ? Message.of(message("remedy." + name)) : explanation;
        }
    }

    static final Failure NOT_ENCRYPTED = new Failure(403, "not_encrypted");
    static final Failure CROSS_SITE_REQUEST = new Failure(403, "other_site");
    static final Failure TWO_SESSION_COOKIES = new Failure(403, "two_sessions");
    static final Failure INVALID_CSRF_TOKEN = new Failure(403, "old_form");
    static final Failure MISSING_ROLE = new Failure(403, "no_role");
    private static final Failure STATEMENT_REJECTED = new Failure(500, "database_error");
    private static final Failure DATABASE_UNAVAILABLE = new Failure(503, "no_database");
    private static final Failure RECOVERY_MODE = new Failure(503, "recovery_mode");
    static final Failure INTERNAL_ERROR = new Failure(500, "internal_error");

    private final ViewResolver views;

    ErrorPages(@Lazy @Qualifier("thymeleafViewResolver") ViewResolver views) {
        this.views = views;
    }

    @ExceptionHandler
    ModelAndView rejected(ProblemException rejected) {
        int status = rejected.status();
        return page(new Failure(status, status == 404 ? "not_found" : "not_done", Message.of(rejected)));
    }

    @ExceptionHandler({
        InvalidParameterException.class,
        ServletRequestBindingException.class,
        TypeMismatchException.class,
        BindException.class,
        HandlerMethodValidationException.class,
        RequestRejectedException.class
    })
    ModelAndView malformedRequest() {
        return page(new Failure(400, "incomplete"));
    }

    @ExceptionHandler(AccessDeniedException.class)
    ModelAndView denied() {
        return page(MISSING_ROLE);
    }

    @ExceptionHandler(RecoveryModeException.class)
    ModelAndView recoveryMode() {
        return page(RECOVERY_MODE);
    }

    @ExceptionHandler({DatabaseFailedException.class, CommitUnknownException.class})
    ModelAndView databaseUnavailable(RuntimeException failure) {
        LOG.warn("A desk page failed with a database error: {}", failure.getMessage());
        return page(databaseFailure(failure));
    }

    static Failure databaseFailure(RuntimeException failure) {

        return failure instanceof StatementRejectedException ? STATEMENT_REJECTED : DATABASE_UNAVAILABLE;
    }

    @ExceptionHandler
    ModelAndView unexpected(Exception failure, HttpServletRequest request, HttpServletResponse response)
            throws Exception {
        if (response.isCommitted()) {
            // Rethrowing makes the server cut the connection, so that half a download does not look complete.
            throw failure;
        }
        LOG.error("Unexpected exception at {} {}", request.getMethod(), request.getRequestURI(), failure);
        return page(INTERNAL_ERROR);
    }

    /** Renders an error page for a servlet filter, which the exception handlers above do not cover. */
    void write(HttpServletRequest request, HttpServletResponse response, Failure failure) throws ServletException {
        response.setStatus(failure.status());
        try {
            Objects.requireNonNull(views.resolveViewName(
                            "failure", Language.of(request).locale()))
                    .render(Map.of("failure", failure), request, response);
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }

    private static ModelAndView page(Failure failure) {
        return new ModelAndView("failure", Map.of("failure", failure), HttpStatusCode.valueOf(failure.status()));
    }
}
