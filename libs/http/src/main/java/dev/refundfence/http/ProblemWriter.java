package dev.refundfence.http;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.http.converter.json.ProblemDetailJacksonMixin;
import org.springframework.web.ErrorResponse;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes every error response (RFC 9457), for exception handlers, servlet filters and Tomcat alike. Spring MVC's own writer reaches only
 * the first of these. Thread-safe.
 */
public final class ProblemWriter {

    private static final JsonMapper JSON = JsonMapper.builder()
            .addMixIn(ProblemDetail.class, ProblemDetailJacksonMixin.class)
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
            .build();

    private ProblemWriter() {}

    /** Writes the error's headers and its problem. */
    public static void write(HttpServletResponse response, ErrorResponse error) throws IOException {
        error.getHeaders().forEach((name, values) -> values.forEach(value -> response.addHeader(name, value)));
        write(response, error.getBody());
    }

    public static void write(HttpServletResponse response, ProblemDetail problem) throws IOException {
        response.setStatus(problem.getStatus());
        response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
        response.getOutputStream().write(toJson(problem).getBytes(StandardCharsets.UTF_8));
    }

    static String toJson(ProblemDetail problem) {
        return JSON.writeValueAsString(problem);
    }
}
