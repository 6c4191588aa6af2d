package dev.refundfence.http;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Collections;
import java.util.Locale;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import tools.jackson.databind.json.JsonMapper;

/** Refuses a request with a long header or a misspelt sub-path, before any other filter or controller parses it. Thread-safe. */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class HeaderLimit implements Filter {

    // In characters. The longest header of our own clients, Signature-Input, has under 400.
    private static final int MAX_HEADER_LENGTH = 2_048;

    @Override
    public void doFilter(ServletRequest received, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        for (String name : Collections.list(request.getHeaderNames())) {
            // Parsers join the lines of a repeated header.
            if (!isSetByBrowser(name)
                    && !isJwt(request, name)
                    && String.join(",", Collections.list(request.getHeaders(name)))
                                    .length()
                            > MAX_HEADER_LENGTH) {
                refuse(response, "the header " + name + " may have at most " + MAX_HEADER_LENGTH + " characters");
                return;
            }
        }
        // Tomcat takes //refunds for /refunds, and Spring then throws.
        String subPath = request.getServletContext().getContextPath();
        if (!subPath.isEmpty() && !request.getRequestURI().startsWith(subPath)) {
            refuse(response, "the path must begin with " + subPath);
            return;
        }
        chain.doFilter(inEnglish(request), response);
    }

    private static void refuse(ServletResponse response, String why) throws IOException {
        Problem problem = RequestProblem.REQUEST_INVALID.with(why);
        ((HttpServletResponse) response).setStatus(problem.status());
        response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
        response.getOutputStream().write(JsonMapper.shared().writeValueAsBytes(problem));
    }

    // Spring asks for the locale of every request, and Tomcat throws if Accept-Language names more than ten.
    private static HttpServletRequest inEnglish(HttpServletRequest request) {
        return new HttpServletRequestWrapper(request) {
            @Override
            public Locale getLocale() {
                return Locale.ENGLISH;
            }
        };
    }

    // A JWT of a single sign-on, which grows with its owner's groups.
    private static boolean isJwt(HttpServletRequest request, String name) {
        return name.equalsIgnoreCase(HttpHeaders.AUTHORIZATION)
                && request.getHeader(name).startsWith("Bearer eyJ");
    }

    // A person cannot shorten these. Tomcat's limit of 8 KiB for all headers together bounds them.
    private static boolean isSetByBrowser(String name) {
        return name.equalsIgnoreCase(HttpHeaders.COOKIE) || name.equalsIgnoreCase(HttpHeaders.REFERER);
    }
}
