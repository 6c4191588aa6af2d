package dev.refundfence.http;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

/**
 * Reads and checks requests. The order of checks is visible to clients: path and method (before this class), size, media type,
 * signature, the client's limits, replay, query, key, body. Cheap and permanent failures come first. Every method throws a {@link
 * ProblemException} for a refused request. Thread-safe.
 */
public final class RequestReader {

    /** Far above any legitimate body. */
    public static final int MAX_BODY_BYTES = 64 * 1024;

    private static final String KEY = "Idempotency-Key";

    private final RequestAuthenticator authenticator;

    public RequestReader(RequestAuthenticator authenticator) {
        this.authenticator = authenticator;
    }

    /** An authenticated request with a body. */
    public record Request<T>(String scope, T body) {}

    /** An authenticated request with a body and an idempotency key. */
    public record KeyedRequest<T>(String scope, String key, T body) {}

    /** Reads a signed request with a body. */
    public <T> Request<T> read(HttpServletRequest request, Class<T> type) {
        byte[] body = json(request);
        return new Request<>(admit(request, body), StrictJson.read(body, type));
    }

    /** Reads a signed request with a body and the header {@code Idempotency-Key}. */
    public <T> KeyedRequest<T> readKeyed(HttpServletRequest request, Class<T> type) {
        byte[] body = json(request);
        String scope = admit(request, body);
        return new KeyedRequest<>(scope, key(request), StrictJson.read(body, type));
    }

    /** Reads the JSON body of an unsigned request, with the usual size and media type checks. */
    public static <T> T readBody(HttpServletRequest request, Class<T> type) {
        return StrictJson.read(json(request), type);
    }

    /** Authenticates a request whose body is not used, and returns the client's scope. */
    public String client(HttpServletRequest request) {
        return admit(request, body(request, MAX_BODY_BYTES));
    }

    private String admit(HttpServletRequest request, byte[] body) {
        String scope = authenticator.authenticate(request, body);
        StrictQuery.check(request);
        return scope;
    }

    private static String key(HttpServletRequest request) {
        List<String> given = Collections.list(request.getHeaders(KEY));
        if (given.isEmpty()) {
            throw new ProblemException(
                    RequestProblem.IDEMPOTENCY_KEY_MISSING,
                    "the header " + KEY + " must name the business fact, the same in every repetition");
        }
        if (given.size() > 1 || !Names.isName(given.getFirst())) {
            throw new ProblemException(
                    RequestProblem.IDEMPOTENCY_KEY_INVALID,
                    "the header " + KEY + " must be given once and be " + Names.RULE);
        }
        return given.getFirst();
    }

    private static byte[] json(HttpServletRequest request) {
        byte[] body = body(request, MAX_BODY_BYTES);
        if (!isJson(request.getContentType())) {
            throw new ProblemException(
                    RequestProblem.MEDIA_TYPE_UNSUPPORTED, "send " + HttpHeaders.CONTENT_TYPE + ": application/json");
        }
        return body;
    }

    /** The raw body of at most {@code maxBytes}; empty if there is none. */
    public static byte[] body(HttpServletRequest request, int maxBytes) {
        // An excessive Content-Length is refused without reading; a chunked body is read up to the limit.
        if (request.getContentLengthLong() > maxBytes) {
            throw tooLarge(maxBytes);
        }
        try {
            byte[] body = request.getInputStream().readNBytes(maxBytes + 1);
            if (body.length > maxBytes) {
                throw tooLarge(maxBytes);
            }
            return body;
        } catch (IOException broken) {
            throw new ProblemException(
                    RequestProblem.REQUEST_INVALID, "the body broke off before its end; send the request again");
        }
    }

    private static ProblemException tooLarge(int maxBytes) {
        return new ProblemException(
                RequestProblem.BODY_TOO_LARGE, "a body has at most " + maxBytes + " bytes; this one has more");
    }

    /** Whether a Content-Type, null for none, is application/json. */
    public static boolean isJson(@Nullable String contentType) {
        if (contentType == null) {
            return false;
        }
        try {
            return MediaType.APPLICATION_JSON.equalsTypeAndSubtype(MediaType.parseMediaType(contentType));
        } catch (InvalidMediaTypeException unreadable) {
            return false;
        }
    }
}
