package dev.refundfence.http;

import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.core.StandardHost;
import org.apache.catalina.valves.ErrorReportValve;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.tomcat.TomcatContextCustomizer;
import org.springframework.boot.webmvc.error.ErrorController;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Renders errors that arise outside the controllers as {@code application/problem+json}, like all other errors. */
@RestController
public class ProblemErrorController implements ErrorController {

    @Bean
    static TomcatContextCustomizer installProblemReportValve() {
        return context ->
                ((StandardHost) context.getParent()).setErrorReportValveClass(ProblemReportValve.class.getName());
    }

    @RequestMapping("${spring.web.error.path:${error.path:/error}}")
    void error(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Object status = request.getAttribute(RequestDispatcher.ERROR_STATUS_CODE);
        ProblemWriter.write(response, problemForStatus(status instanceof Integer number ? number : 404));
    }

    static ProblemDetail problemForStatus(int status) {
        return switch (status) {
            case 404 -> RequestProblem.unknownEndpoint("no such endpoint");
            case 405 -> RequestProblem.METHOD_NOT_ALLOWED.toProblem("this path does not support this HTTP method");
            default ->
                status < 500
                        ? RequestProblem.REQUEST_INVALID.toProblem("the request is not well-formed HTTP")
                        : RequestProblem.INTERNAL_ERROR.toProblem(
                                "an unexpected error occurred; the service's log has the details");
        };
    }

    /**
     * Renders errors that Tomcat raises before routing, such as an encoded slash in the path. Public because Tomcat instantiates it by
     * name. Thread-safe.
     */
    public static final class ProblemReportValve extends ErrorReportValve {

        @Override
        protected void report(Request request, Response response, @Nullable Throwable failure) {
            boolean isError = HttpStatusCode.valueOf(response.getStatus()).isError();
            if (!isError || response.getContentWritten() > 0 || !response.setErrorReported()) {
                return;
            }
            ProblemDetail problem = ProblemErrorController.problemForStatus(response.getStatus());
            response.setStatus(problem.getStatus());
            response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
            response.setCharacterEncoding(StandardCharsets.UTF_8);
            try {
                Writer writer = response.getReporter();
                if (writer != null) {
                    writer.write(ProblemWriter.toJson(problem));
                    response.finishResponse();
                }
            } catch (IOException gone) {
                // The client has disconnected.
            }
        }
    }
}
