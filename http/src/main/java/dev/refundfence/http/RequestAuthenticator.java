package dev.refundfence.http;

import dev.refundfence.signature.Signable;
import dev.refundfence.signature.SignatureVerifier;
import dev.refundfence.signature.SignatureVerifier.Headers;
import dev.refundfence.signature.Verdict;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who calls. Three checks in this order: a signature of now, how often this client may call, and a nonce that it never used on this path.
 * Only what passes them meets the idempotency of the books, which repeats answers instead of refusing.
 */
public final class RequestAuthenticator {

    private final SignatureVerifier verifier;
    private final Nonces nonces;
    private final ClientRateLimit allowance;
    private final Clock clock;

    /** {@code allowance}: how often each of them may call. */
    public RequestAuthenticator(SignatureVerifier verifier, Nonces nonces, ClientRateLimit allowance, Clock clock) {
        this.verifier = verifier;
        this.nonces = nonces;
        this.allowance = allowance;
        this.clock = clock;
    }

    /** The scope of a request that may be obeyed. {@code body}: raw; empty for none. */
    String authenticated(HttpServletRequest request, byte[] body) {
        String path = request.getRequestURI();
        if (path.length() > Nonces.LONGEST_PATH) {
            throw new ProblemException(CallProblem.NOT_FOUND, "nothing here has so long a name");
        }
        Headers headers = new Headers(header(request, "Signature-Input"), header(request, "Signature"));
        return switch (verifier.verify(signable(request), headers, body, clock.instant())) {
            case Verdict.Refused refused ->
                throw new ProblemException(
                        CallProblem.of(refused.why()), refused.why().advice());
            case Verdict.Verified verified -> {
                // Before the nonce, which is a write: a client that runs wild must not use up the database that all
                // share.
                allowance.spend(verified.keyId());
                refuseIfSeen(verified, path, isRead(request) ? nonces::takeForRead : nonces);
                yield verified.keyId();
            }
        };
    }

    /** Whether the request's method is one that changes nothing. */
    public static boolean isRead(HttpServletRequest request) {
        return request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
    }

    private static void refuseIfSeen(Verdict.Verified verified, String path, Nonces nonces) {
        if (!nonces.take(verified.keyId(), path, verified.nonce())) {
            throw new ProblemException(
                    CallProblem.REPLAYED_REQUEST,
                    "this signature was used before; to send the request again, sign it again with a new nonce");
        }
    }

    private static Signable signable(HttpServletRequest request) {
        return new Signable(
                request.getMethod(),
                request.getRequestURI(),
                request.getQueryString(),
                header(request, "Content-Digest"),
                header(request, "Idempotency-Key"));
    }

    // A header that comes several times is one with commas between (RFC 9421, section 2.1).
    private static @Nullable String header(HttpServletRequest request, String name) {
        List<String> values = Collections.list(request.getHeaders(name));
        return values.isEmpty() ? null : String.join(", ", values);
    }
}
