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
                    "bearer keys require HTTPS, except from localhost. Replace any key that was sent unencrypted. Behind a TLS"
                            + " proxy, set server.forward-headers-strategy=native");
        }
        Matcher key = BEARER_HEADER.matcher(header);
        String caller = key.matches() ? callersByKeyHash.get(Sha256.hex(key.group(1))) : null;
        if (caller == null) {
            throw new ProblemException(
                    IntakeProblem.BEARER_KEY_INVALID,
                    "send Authorization: Bearer <key>. The key must have at least 32 characters, and its SHA-256 hash must be"
                            + " listed in refunds.callers.<caller>.bearer-key-hashes");
        }
        return caller;
    }
}
