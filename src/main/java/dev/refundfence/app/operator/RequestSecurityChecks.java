package dev.refundfence.app.operator;

import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.RequestReader;
import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ProblemDetail;

/**
 * Security checks for every operator request. A logged-in browser also sends the password with requests from other sites (CSRF), so the
 * password alone does not prove the operator's intent. Each check returns null if the request passes.
 */
public final class RequestSecurityChecks {

    // Values of Sec-Fetch-Site. "none": the user typed the address. "same-site" would admit other ports and subdomains.
    private static final Set<String> ALLOWED_FETCH_SITES = Set.of("same-origin", "none");

    private RequestSecurityChecks() {}

    /** Rejects a request without TLS, because it carries a password or key, unless it comes directly from this machine. */
    public static @Nullable ProblemDetail checkTls(HttpServletRequest request) {
        InetAddress from = remoteAddress(request);
        // Tomcat removes a trusted proxy's forwarding header, so a remaining header means that an untrusted proxy sent
        // the request.
        boolean isForwarded = request.getHeader("X-Forwarded-For") != null || request.getHeader("Forwarded") != null;
        return request.isSecure() || (from != null && from.isLoopbackAddress() && !isForwarded)
                ? null
                : OperatorProblem.HTTPS_REQUIRED.toProblem(
                        "logging in requires HTTPS, except from localhost. Behind a TLS proxy,"
                                + " set server.forward-headers-strategy=native (docs/how-to/deploy.md)");
    }

    public static @Nullable ProblemDetail checkSameOrigin(HttpServletRequest request) {
        // Do not use the Host header: a proxy may have replaced it, or added or removed the port.
        int port = request.getServerPort();
        String own = request.getScheme() + "://" + request.getServerName()
                + (port == (request.isSecure() ? 443 : 80) ? "" : ":" + port);
        boolean isSameOrigin = ALLOWED_FETCH_SITES.containsAll(Collections.list(request.getHeaders("Sec-Fetch-Site")))
                && Collections.list(request.getHeaders(HttpHeaders.ORIGIN)).stream()
                        .allMatch(own::equalsIgnoreCase);
        return isSameOrigin
                ? null
                : OperatorProblem.CROSS_ORIGIN_REQUEST.toProblem("requests from other websites are not allowed");
    }

    /** Stops CSRF from browsers that send no origin: HTML forms cannot send JSON or CSV, and a cross-site script would need a preflight. */
    public static @Nullable ProblemDetail checkContentType(HttpServletRequest request) {
        boolean isFile = request.getServletPath().matches("/operator/v1/settlements/[^/]+")
                && RequestReader.isCsv(request.getContentType());
        return request.getMethod().equals("GET") || isFile || RequestReader.isJson(request.getContentType())
                ? null
                : RequestProblem.MEDIA_TYPE_UNSUPPORTED.toProblem(
                        "send Content-Type: application/json, or text/csv for a file");
    }

    /** The sender's IP address, by which failed logins are limited. */
    public static String remoteIp(HttpServletRequest request) {
        InetAddress address = remoteAddress(request);
        return address == null ? "unknown" : address.getHostAddress();
    }

    /** Returns the sender's address; null if a proxy header holds no IP address. Never uses DNS. */
    private static @Nullable InetAddress remoteAddress(HttpServletRequest request) {
        // Spring's own handling of proxies' headers puts an IPv6 address in brackets.
        String text = request.getRemoteAddr().replaceAll("^\\[|]$", "");
        try {
            // Brackets accept only an IPv6 literal, and ::ffff:a.b.c.d is read as IPv4.
            return InetAddress.getByName(text.contains(":") ? "[" + text + "]" : "[::ffff:" + text + "]");
        } catch (UnknownHostException noLiteral) {
            return null;
        }
    }
}
