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
import java.util.Objects;
import java.util.regex.Pattern;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.http.HttpHeaders;

/**
 * Rejects a request whose URL or header is too long, or whose path is outside the servlet context path, before any other filter or controller
 * parses it. Thread-safe.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class HeaderLimitFilter implements Filter {

    // In characters. The longest header of our own clients, Signature-Input, has under 400.
    private static final int MAX_HEADER_LENGTH = 2_048;

    // The headers that we parse or echo. Other headers, including Authorization, are subject only to Tomcat's total
    // limit, because an authenticating proxy may add many kilobytes of tokens, groups and certificates.
    private static final Pattern LIMITED_HEADER = Pattern.compile(
            "(?i).*signature.*|(accept|content-|paypal-|webhook-).*|idempotency-key|origin|host|x-forwarded-(host|prefix)");

    // Applies to the request's URL and to the Referer header, which a redirect may repeat.
    private static final int MAX_URL_LENGTH = 8_192;

    @Override
    public void doFilter(ServletRequest received, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) received;
        for (String name : Collections.list(request.getHeaderNames())) {
            int limit = limitOf(name);
            // A repeated header is measured as a whole, because parsers join its values.
            if (String.join(",", Collections.list(request.getHeaders(name))).length() > limit) {
                reject(response, "the header " + name + " must have at most " + limit + " characters");
                return;
            }
        }
        if (request.getRequestURI().length()
                        + Objects.toString(request.getQueryString(), "").length()
                > MAX_URL_LENGTH) {
            reject(response, "the path and query must have at most " + MAX_URL_LENGTH + " characters");
            return;
        }
        // With the context path /refunds, Tomcat also accepts //refunds, for which Spring would throw. Reject such a
        // path here.
        String contextPath = request.getServletContext().getContextPath();
        if (!contextPath.isEmpty() && !request.getRequestURI().startsWith(contextPath)) {
            reject(response, "the path must start with " + contextPath);
            return;
        }
        chain.doFilter(withEnglishLocale(request), response);
    }

    private static void reject(ServletResponse response, String why) throws IOException {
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

    private static int limitOf(String header) {
        if (header.equalsIgnoreCase(HttpHeaders.REFERER)) {
            return MAX_URL_LENGTH;
        }
        return LIMITED_HEADER.matcher(header).matches() ? MAX_HEADER_LENGTH : Integer.MAX_VALUE;
    }
}
