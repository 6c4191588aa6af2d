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

/**
 * Refuses a request with an overlong header, or a path outside the servlet context path, before any other filter or
 * controller parses it. Thread-safe.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class HeaderLimitFilter implements Filter {

    // In characters. The longest header of our own clients, Signature-Input, has under 400.
    private static final int MAX_HEADER_LENGTH = 2_048;

    @Override
    public void doFilter(ServletRequest received, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        for (String name : Collections.list(request.getHeaderNames())) {
            // A repeated header is measured as a whole, because parsers join its values.
            if (!isCookieOrReferer(name)
                    && !isJwt(request, name)
                    && String.join(",", Collections.list(request.getHeaders(name)))
                                    .length()
                            > MAX_HEADER_LENGTH) {
                refuse(response, "the header " + name + " may have at most " + MAX_HEADER_LENGTH + " characters");
                return;
            }
        }
        // With the context path /refunds, Tomcat also accepts //refunds, for which Spring would throw. Refuse such a
        // path here.
        String contextPath = request.getServletContext().getContextPath();
        if (!contextPath.isEmpty() && !request.getRequestURI().startsWith(contextPath)) {
            refuse(response, "the path must begin with " + contextPath);
            return;
        }
        chain.doFilter(withEnglishLocale(request), response);
    }

    private static void refuse(ServletResponse response, String why) throws IOException {
        ProblemWriter.write((HttpServletResponse) response, RequestProblem.REQUEST_INVALID.toProblem(why));
    }

    // Ignores Accept-Language, because Tomcat throws if it lists more than ten languages, and Spring reads every
    // request's locale.
    private static HttpServletRequest withEnglishLocale(HttpServletRequest request) {
        return new HttpServletRequestWrapper(request) {
            @Override
            public Locale getLocale() {
                return Locale.ENGLISH;
            }
        };
    }

    // A single sign-on token (JWT) is exempt from the header length limit, because it lists all of the user's groups.
    private static boolean isJwt(HttpServletRequest request, String name) {
        return name.equalsIgnoreCase(HttpHeaders.AUTHORIZATION)
                && request.getHeader(name).startsWith("Bearer eyJ");
    }

    // Cookie and Referer are exempt from the header length limit, because a browser's user cannot shorten them. Tomcat
    // still limits all headers together to 8 KiB.
    private static boolean isCookieOrReferer(String name) {
        return name.equalsIgnoreCase(HttpHeaders.COOKIE) || name.equalsIgnoreCase(HttpHeaders.REFERER);
    }
}
