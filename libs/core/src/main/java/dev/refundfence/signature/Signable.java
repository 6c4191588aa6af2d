package dev.refundfence.signature;

import dev.refundfence.core.Sha256;
import java.net.URI;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.greenbytes.http.sfv.ByteSequenceItem;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a request that a signature covers: everything that determines its effect, and nothing that a proxy may change. The host is
 * not covered, so two environments must not share secrets.
 *
 * @param method the HTTP method, in upper case
 * @param path as in the request line, still percent-encoded
 * @param query as in the request line, without the question mark; null if there is none
 * @param contentDigest the {@code Content-Digest} header; null if the request has none, which is allowed only without a body
 * @param idempotencyKey the {@code Idempotency-Key} header; null if the request has none
 */
public record Signable(
        String method,
        String path,
        @Nullable String query,
        @Nullable String contentDigest,
        @Nullable String idempotencyKey) {

    /** Returns the parts of an outgoing request that must be signed. {@code body} is an empty array if the request has no body. */
    public static Signable of(String method, URI address, byte[] body, @Nullable String idempotencyKey) {
        return ofBodyHash(method, address, body.length == 0 ? null : Sha256.digest(body), idempotencyKey);
    }

    /** Like {@link #of}, for a body that is not in memory. {@code sha256} is the body's 32-byte hash; null if there is no body. */
    public static Signable ofBodyHash(
            String method, URI address, byte @Nullable [] sha256, @Nullable String idempotencyKey) {
        String path = address.getRawPath();
        return new Signable(
                method,
                path == null || path.isEmpty() ? "/" : path,
                address.getRawQuery(),
                sha256 == null ? null : contentDigest(sha256),
                idempotencyKey);
    }

    /** Whether the body with this SHA-256 matches {@code Content-Digest}. Without that header the body must be empty. */
    public boolean matchesBodyDigest(byte[] sha256) {
        return contentDigest == null
                ? Arrays.equals(sha256, Sha256.digest(new byte[0]))
                : contentDigest.equals(contentDigest(sha256));
    }

    /** The header {@code Content-Digest} (RFC 9530), in the only form that we accept: SHA-256. */
    private static String contentDigest(byte[] sha256) {
        return "sha-256=" + ByteSequenceItem.valueOf(sha256).serialize();
    }

    /** The signed parts by their RFC 9421 names, in signing order. Each of the two optional headers is signed if it is present. */
    Map<String, String> components() {
        Map<String, String> components = new LinkedHashMap<>();
        components.put("@method", method);
        components.put("@path", path);
        components.put("@query", "?" + (query == null ? "" : query));
        if (contentDigest != null) {
            components.put("content-digest", contentDigest);
        }
        if (idempotencyKey != null) {
            components.put("idempotency-key", idempotencyKey);
        }
        return components;
    }

    /** The signature base (RFC 9421, section 2.5). {@code parameters} is the value of {@code @signature-params}. */
    String signatureBase(String parameters) {
        StringBuilder base = new StringBuilder();
        components()
                .forEach((name, value) -> base.append('"')
                        .append(name)
                        .append("\": ")
                        .append(value)
                        .append('\n'));
        return base.append("\"@signature-params\": ").append(parameters).toString();
    }
}
