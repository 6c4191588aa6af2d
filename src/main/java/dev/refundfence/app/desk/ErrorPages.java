package dev.refundfence.app.desk;

import dev.refundfence.http.ProblemException;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DatabaseFailedException;
import dev.refundfence.sql.StatementRefusedException;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.tomcat.util.http.InvalidParameterException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpStatusCode;
import org.springframework.util.StringUtils;
import org.springframework.validation.BindException;
import org.springframework.web.bind.ServletRequestBindingException;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.ViewResolver;

/** Shows the desk's errors as pages in plain words. */
@ControllerAdvice(basePackageClasses = ErrorPages.class)
@Order(Ordered.HIGHEST_PRECEDENCE)
class ErrorPages {

    private static final Logger LOG = LoggerFactory.getLogger(ErrorPages.class);

    /** What happened, and what to do. {@code status}: of HTTP. */
    record Failure(int status, String title, String text) {}

    static final Failure NOT_ENCRYPTED = new Failure(
            403,
            "This connection is not encrypted",
            "Open the desk at its https address. If you did, ask your administrator to set up the proxy as docs/security.md says.");
    static final Failure OTHER_SITE = new Failure(
            403,
            "This request came from another site",
            "Nothing was changed. The desk accepts forms and downloads only from its own pages.");
    static final Failure TWO_SESSIONS = new Failure(
            403,
            "Your browser sent two logins",
            "Nothing was changed. Another site may have planted one. Delete this site's cookies, log in again and tell your administrator.");
    static final Failure OLD_FORM = new Failure(
            403,
            "This form is out of date",
            "Nothing was changed. Go back, reload the page and try again. The desk needs cookies.");
    static final Failure NO_ROLE = new Failure(
            403,
            "Your role does not allow this",
            "Nothing was changed. A reviewer decides refunds and pauses providers; an approver approves and resumes. Ask a colleague or your administrator.");
    private static final Failure DATABASE_REFUSED = new Failure(
            500,
            "The database refused this",
            "Trying again will not help. Tell your administrator the time; the log has the cause.");
    private static final Failure NO_DATABASE = new Failure(
            503,
            "The database did not answer",
            "Try again in a moment. If you sent a form, it may or may not have been saved: check before you send it again.");
    static final Failure OUR_FAULT = new Failure(
            500,
            "Something went wrong on our side",
            "Tell your administrator the time; the log has the details. If you sent a form, check whether it was saved.");

    private final ViewResolver views;

    ErrorPages(@Lazy @Qualifier("thymeleafViewResolver") ViewResolver views) {
        this.views = views;
    }

    @ExceptionHandler
    ModelAndView refused(ProblemException refused) {
        int status = refused.problem().status();
        return page(new Failure(
                status,
                status == 404 ? "Not found" : "This was not done",
                sentence(refused.problem().detail())));
    }

    @ExceptionHandler({
        InvalidParameterException.class,
        ServletRequestBindingException.class,
        TypeMismatchException.class,
        BindException.class
    })
    ModelAndView unreadable() {
        return page(new Failure(
                400,
                "This address or form is incomplete",
                "Nothing was changed. If you copied the address, check that you copied all of it."));
    }

    @ExceptionHandler({DatabaseFailedException.class, CommitUnknownException.class})
    ModelAndView databaseUnavailable(RuntimeException failure) {
        LOG.warn("A page failed on the database: {}", failure.getMessage());
        return page(ofDatabase(failure));
    }

    static Failure ofDatabase(RuntimeException failure) {
        return failure instanceof StatementRefusedException ? DATABASE_REFUSED : NO_DATABASE;
    }

    @ExceptionHandler
    ModelAndView unexpected(Exception failure, HttpServletRequest request) {
        LOG.error("Unexpected exception at {} {}", request.getMethod(), request.getRequestURI(), failure);
        return page(OUR_FAULT);
    }

    /** For filters, which run outside the controllers. */
    void write(HttpServletRequest request, HttpServletResponse response, Failure failure) throws ServletException {
        response.setStatus(failure.status());
        try {
            Objects.requireNonNull(views.resolveViewName("failure", Locale.ENGLISH))
                    .render(Map.of("failure", failure), request, response);
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }

    /** Makes a sentence of a problem's detail. */
    static String sentence(String detail) {
        return StringUtils.capitalize(detail) + (detail.endsWith(".") ? "" : ".");
    }

    private static ModelAndView page(Failure failure) {
        return new ModelAndView("failure", Map.of("failure", failure), HttpStatusCode.valueOf(failure.status()));
    }
}
