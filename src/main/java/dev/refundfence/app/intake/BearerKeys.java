package dev.refundfence.app.intake;

import dev.refundfence.app.operator.RequestSecurityChecks;
import dev.refundfence.core.Sha256;
import dev.refundfence.http.ProblemException;
import dev.refundfence.http.RequestAuthenticator;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a caller by {@code Authorization: Bearer <key>}. Keys are long and random, so storing a plain SHA-256 of each is safe.
 *
 * @param callersByKeyHash the callers' names by the SHA-256 of their keys, in lower-case hex
 * @param allowPlainHttp whether a key is accepted from another machine without TLS
 */
record BearerKeys(Map<String, String> callersByKeyHash, boolean allowPlainHttp)
        implements RequestAuthenticator.BearerKeyResolver {

    private static final Pattern BEARER_HEADER = Pattern.compile("(?i:Bearer) (\\p{Graph}{32,})");

    @Override
    public @Nullable String callerOf(HttpServletRequest request) {
        String header = request.getHeader("Authorization");
        // A signed request is authenticated by its signature alone, because its Authorization header may be meant for a
        // proxy.
        if (header == null || request.getHeader("Signature") != null) {
            return null;
        }
        if (!allowPlainHttp && RequestSecurityChecks.checkTls(request) != null) {
            throw new ProblemException(
                    IntakeProblem.HTTPS_REQUIRED,
                    "a bearer key is taken only over https or from this machine, and one that was sent in the clear"
                            + " should be replaced; behind a TLS proxy set server.forward-headers-strategy=native");
        }
        Matcher key = BEARER_HEADER.matcher(header);
        String caller = key.matches() ? callersByKeyHash.get(Sha256.hex(key.group(1))) : null;
        if (caller == null) {
            throw new ProblemException(
                    IntakeProblem.BEARER_KEY_INVALID,
                    "Authorization must be Bearer and a key of at least 32 characters, whose SHA-256 is one of"
                            + " refunds.callers.<caller>.bearer-key-hashes");
        }
        return caller;
    }
}
