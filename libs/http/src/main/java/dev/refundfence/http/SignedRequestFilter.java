package dev.refundfence.http;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.NoHandlerFoundException;

/**
 * Authenticates a caller by its signature or bearer key. The request that is passed on has the caller as its {@code Principal}, and as its body
 * exactly the bytes that were verified. Only a {@link CsvBody} is left unread, for the controller to stream.
 *
 * <p>The order of checks is visible to callers: path and method, size, media type, signature, the caller's limits, replay. Spring MVC then
 * checks the query, the idempotency key and the body. Cheap and permanent failures come first. Thread-safe.
 */
public final class SignedRequestFilter extends OncePerRequestFilter {

    /** The request attribute with the verified body as a {@code byte[]}, for reading it again after an error. Absent for a {@link CsvBody}. */
    public static final String BODY_ATTRIBUTE = "refundfence.body";

    private final RequestAuthenticator authenticator;
    private final HandlerLookup handlers;
    private final HandlerExceptionResolver errors;

    /**
     * {@code errors}: Spring MVC's bean {@code handlerExceptionResolver}, so that a rejection gets the same response as a rejection by a
     * controller.
     */
    public SignedRequestFilter(
            RequestAuthenticator authenticator, HandlerLookup handlers, HandlerExceptionResolver errors) {
        this.authenticator = authenticator;
        this.handlers = handlers;
        this.errors = errors;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        HttpServletRequest authenticated;
        try {
            authenticated = authenticate(request);
        } catch (ServletException | RuntimeException rejected) {
            if (errors.resolveException(request, response, null, rejected) == null) {
                throw rejected;
            }
            return;
        }
        chain.doFilter(authenticated, response);
    }

    private HttpServletRequest authenticate(HttpServletRequest request) throws ServletException, IOException {
        // Opening the stream keeps Tomcat from parsing a form body, whose fields would look like signed query
        // parameters.
        request.getInputStream();
        HandlerMethod handler = handlers.find(request);
        if (handler == null) {
            throw new NoHandlerFoundException(request.getMethod(), request.getRequestURI(), new HttpHeaders());
        }
        byte[] body = null;
        if (takes(handler, CsvBody.class)) {
            RequestReader.requireCsvOrExcel(request);
        } else {
            body = RequestReader.readBytes(request, RequestReader.MAX_BODY_BYTES, () -> {});
            if (needsBody(handler)) {
                RequestReader.requireJson(request.getContentType());
            }
        }
        RequestAuthenticator.AuthenticatedCaller sender = authenticator.authenticate(request, body);
        RequestNonce nonce = sender.nonce();
        if (nonce != null && takes(handler, RequestNonce.class)) {
            request.setAttribute(RequestNonce.ATTRIBUTE, nonce);
        } else if (nonce != null) {
            nonce.recordOrReject();
        }
        if (body == null) {
            request.setAttribute(
                    CsvBody.ATTRIBUTE,
                    new CsvBody(request, nonce == null ? null : RequestAuthenticator.signable(request)));
        }
        request.setAttribute(BODY_ATTRIBUTE, body);
        return new VerifiedRequest(request, sender.caller(), body == null ? new byte[0] : body);
    }

    private static boolean takes(HandlerMethod handler, Class<?> type) {
        return Stream.of(handler.getMethodParameters()).anyMatch(parameter -> parameter.getParameterType() == type);
    }

    private static boolean needsBody(HandlerMethod handler) {
        return Stream.of(handler.getMethodParameters())
                .map(parameter -> parameter.getParameterAnnotation(RequestBody.class))
                .anyMatch(body -> body != null && body.required());
    }
}
