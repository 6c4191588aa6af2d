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
 * Reads calls, always in the same order, because callers see it: path and method (before this class), size, media type,
 * signature, rate, replay, query, key, body. What costs less and stays wrong for ever is refused first. Every method throws a {@link ProblemException} for
 * what it refuses. Thread-safe.
 */
public final class RequestReader {

    /** Far above any honest body. */
    public static final int MAX_BODY_BYTES = 64 * 1024;

    private static final String KEY = "Idempotency-Key";

    private final RequestAuthenticator callers;

    /** Takes calls of those that {@code callers} knows. */
    public RequestReader(RequestAuthenticator callers) {
        this.callers = callers;
    }

    /** A call with a body. */
    public record Call<T>(String scope, T body) {}

    /** A call with a body that books under a key. */
    public record KeyedCall<T>(String scope, String key, T body) {}

    /** A signed call with a body. */
    public <T> Call<T> read(HttpServletRequest request, Class<T> type) {
        byte[] body = json(request);
        return new Call<>(admit(request, body), StrictJson.read(body, type));
    }

    /** A signed call with a body and the header {@code Idempotency-Key}. */
    public <T> KeyedCall<T> readKeyed(HttpServletRequest request, Class<T> type) {
        byte[] body = json(request);
        String scope = admit(request, body);
        return new KeyedCall<>(scope, key(request), StrictJson.read(body, type));
    }

    /** The body of a call that nobody signs: within the limits, JSON, and what {@code type} says. */
    public static <T> T readBody(HttpServletRequest request, Class<T> type) {
        return StrictJson.read(json(request), type);
    }

    /** Whose call it is, of one that only looks. */
    public String client(HttpServletRequest request) {
        return admit(request, body(request, MAX_BODY_BYTES));
    }

    private String admit(HttpServletRequest request, byte[] body) {
        String scope = callers.authenticated(request, body);
        StrictQuery.check(request);
        return scope;
    }

    private static String key(HttpServletRequest request) {
        List<String> given = Collections.list(request.getHeaders(KEY));
        if (given.isEmpty()) {
            throw new ProblemException(
                    CallProblem.IDEMPOTENCY_KEY_MISSING,
                    "the header " + KEY + " must name the business fact, the same in every repetition");
        }
        if (given.size() > 1 || !Names.isName(given.getFirst())) {
            throw new ProblemException(
                    CallProblem.IDEMPOTENCY_KEY_INVALID,
                    "the header " + KEY + " must be given once and be " + Names.RULE);
        }
        return given.getFirst();
    }

    private static byte[] json(HttpServletRequest request) {
        byte[] body = body(request, MAX_BODY_BYTES);
        if (!isJson(request.getContentType())) {
            throw new ProblemException(
                    CallProblem.MEDIA_TYPE_UNSUPPORTED, "send " + HttpHeaders.CONTENT_TYPE + ": application/json");
        }
        return body;
    }

    /** The raw body, of so many bytes at most; empty for none. */
    public static byte[] body(HttpServletRequest request, int most) {
        // A length that is announced is refused unread; one that is not (chunked) is read up to the limit.
        if (request.getContentLengthLong() > most) {
            throw tooLarge(most);
        }
        try {
            byte[] body = request.getInputStream().readNBytes(most + 1);
            if (body.length > most) {
                throw tooLarge(most);
            }
            return body;
        } catch (IOException broken) {
            throw new ProblemException(
                    CallProblem.REQUEST_INVALID, "the body broke off before its end; send the request again");
        }
    }

    private static ProblemException tooLarge(int most) {
        return new ProblemException(
                CallProblem.BODY_TOO_LARGE, "a body has at most " + most + " bytes; this one has more");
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
