package dev.refundfence.app.reviews;

import dev.refundfence.http.CallProblem;
import dev.refundfence.http.Problem;
import dev.refundfence.http.RequestReader;
import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/**
 * What every request to the desk must obey, whatever its route. A browser that has logged in adds the password to requests that other
 * sites make (CSRF), so the password alone does not show that the operator wants it. Each rule answers null if it is obeyed.
 */
final class RequestRules {

    // "none": the user typed the address. "same-site" includes other ports and subdomains.
    private static final Set<String> OWN_SITE = Set.of("same-origin", "none");

    private RequestRules() {}

    static @Nullable Problem encrypted(HttpServletRequest request) {
        InetAddress from = address(request);
        // Tomcat removes the header of a proxy that it trusts. With one left, the sender is elsewhere.
        boolean isForwarded = request.getHeader("X-Forwarded-For") != null || request.getHeader("Forwarded") != null;
        return request.isSecure() || (from != null && from.isLoopbackAddress() && !isForwarded)
                ? null
                : DeskProblem.HTTPS_REQUIRED.with("passwords are taken only over https or from this machine;"
                        + " behind a TLS proxy set server.forward-headers-strategy=native (docs/security.md)");
    }

    static @Nullable Problem sameOrigin(HttpServletRequest request) {
        String own = request.getScheme() + "://" + request.getHeader(HttpHeaders.HOST);
        boolean isOwn = OWN_SITE.containsAll(Collections.list(request.getHeaders("Sec-Fetch-Site")))
                && Collections.list(request.getHeaders(HttpHeaders.ORIGIN)).stream()
                        .allMatch(own::equalsIgnoreCase);
        return isOwn ? null : DeskProblem.ORIGIN_FOREIGN.with("the desk takes no requests from pages of other sites");
    }

    /** For browsers that name no origin: no form can send this media type, and a script of another site must ask first. */
    static @Nullable Problem changesAreJson(HttpServletRequest request) {
        return request.getMethod().equals("GET") || RequestReader.isJson(request.getContentType())
                ? null
                : CallProblem.MEDIA_TYPE_UNSUPPORTED.with("send Content-Type: application/json");
    }

    /** Where the request comes from; null if a proxy's header names no IP address. Never asks DNS. */
    static @Nullable InetAddress address(HttpServletRequest request) {
        String text = request.getRemoteAddr();
        try {
            // In brackets only an IPv6 literal is taken, and ::ffff:a.b.c.d is read as IPv4.
            return InetAddress.getByName(text.contains(":") ? "[" + text + "]" : "[::ffff:" + text + "]");
        } catch (UnknownHostException noLiteral) {
            return null;
        }
    }
}
