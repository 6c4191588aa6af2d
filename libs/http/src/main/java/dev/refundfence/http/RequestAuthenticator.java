package dev.refundfence.http;

import dev.refundfence.signature.Signable;
import dev.refundfence.signature.SignatureVerifier;
import dev.refundfence.signature.SignatureVerifier.Headers;
import dev.refundfence.signature.VerificationResult;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Authenticates a request with three checks, in this order: a valid and current signature, the caller's request limits, and an unused
 * {@link RequestNonce}. A request with a valid API key (a bearer key) needs no signature or nonce. Idempotency keys are checked elsewhere,
 * after authentication.
 */
public record RequestAuthenticator(
        SignatureVerifier verifier,
        Nonces nonces,
        CallerRequestLimits limits,
        Clock clock,
        BearerKeyResolver bearerKeys) {

    /** Identifies a caller by a bearer key, which it sends instead of a signature. */
    public interface BearerKeyResolver {
        /** Accepts no bearer key, so every request must be signed. */
        BearerKeyResolver NONE = request -> null;

        /** The caller's name; null if the request has no key. Throws a {@link ProblemException} for a rejected key. */
        @Nullable
        String callerOf(HttpServletRequest request);
    }

    /** The authenticated caller. {@code nonce} is not yet recorded as used, and is null if the request has an API key. */
    record AuthenticatedCaller(String caller, @Nullable RequestNonce nonce) {}

    /**
     * Returns who sent the request, or throws a {@link ProblemException}. {@code body} is the raw body, empty if there is none, and null
     * for a {@link CsvBody}.
     */
    AuthenticatedCaller authenticate(HttpServletRequest request, byte @Nullable [] body) {
        String path = request.getRequestURI();
        if (path.length() > Nonces.MAX_PATH_LENGTH) {
            throw new ProblemException(RequestProblem.NOT_FOUND, "the path is too long");
        }
        String caller = bearerKeys.callerOf(request);
        if (caller != null) {
            limits.countOrReject(caller, request);
            return new AuthenticatedCaller(caller, null);
        }
        Headers headers = new Headers(joinedHeader(request, "Signature-Input"), joinedHeader(request, "Signature"));
        return switch (verifier.verify(signable(request), headers, body, clock.instant())) {
            case VerificationResult.Rejected rejected ->
                throw new ProblemException(RequestProblem.of(rejected.reason()), rejected.advice());
            case VerificationResult.Verified verified -> {
                // Check the limits before the nonce is written, so that one caller cannot overload the shared database.
                limits.countOrReject(verified.keyId(), request);
                Nonces seen = isReadOnly(request) ? nonces::tryRecordForRead : nonces;
                yield new AuthenticatedCaller(
                        verified.keyId(), new RequestNonce(verified.keyId(), path, verified.nonce(), seen));
            }
        };
    }

    public static boolean isReadOnly(HttpServletRequest request) {
        return request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
    }

    static Signable signable(HttpServletRequest request) {
        return new Signable(
                request.getMethod(),
                request.getRequestURI(),
                request.getQueryString(),
                joinedHeader(request, "Content-Digest"),
                joinedHeader(request, "Idempotency-Key"));
    }

    // Repeated headers are joined with commas (RFC 9421, section 2.1).
    private static @Nullable String joinedHeader(HttpServletRequest request, String name) {
        List<String> values = Collections.list(request.getHeaders(name));
        return values.isEmpty() ? null : String.join(", ", values);
    }
}
