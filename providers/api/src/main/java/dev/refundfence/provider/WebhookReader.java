package dev.refundfence.provider;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Verifies and parses a provider's webhooks, without a database. It may fetch a signing key, but only from the provider's own host.
 * Thread-safe.
 */
@FunctionalInterface
public interface WebhookReader {

    /** The largest body that is read. An event that we ignore, such as an invoice with its lines, must fit too. */
    int MAX_BODY_BYTES = 1024 * 1024;

    /**
     * Reads one webhook. Never throws for its content.
     *
     * @param headers by name in lower case
     * @param body the raw bytes, which is what is signed
     */
    WebhookMessage read(Map<String, List<String>> headers, byte[] body);

    /** Returns the body that the provider expects in a 200 response to a stored webhook, or null if a 204 is acceptable. */
    default @Nullable String acknowledgement() {
        return null;
    }

    /** The body as text; null unless it is UTF-8. A lenient decoder could give different bytes the same text, and so the same signature. */
    static @Nullable String decodeUtf8(byte[] body) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(body))
                    .toString();
        } catch (CharacterCodingException noText) {
            return null;
        }
    }
}
