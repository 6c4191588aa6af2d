package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.refundfence.signature.SigningSecret;
import io.temporal.common.converter.JacksonJsonPayloadConverter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Signs refund requests with the caller's secret, for installations that require signatures (docs/reference/workflow.md). The signature is
 * the hex HMAC-SHA256 of the request's JSON, without null fields. Immutable and thread-safe.
 */
public final class RequestSigner {

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();
    // Writes canonical JSON as in RFC 8785, which callers in other languages can reproduce.
    private static final ObjectMapper JSON = JacksonJsonPayloadConverter.newDefaultObjectMapper()
            .setDefaultPropertyInclusion(JsonInclude.Include.NON_NULL)
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .configure(JsonWriteFeature.WRITE_HEX_UPPER_CASE.mappedFeature(), false);

    private record Text(
            @Nullable String reason,
            @Nullable Map<String, String> metadata,
            @Nullable Map<String, Object> providerFields) {}

    private final SigningSecret secret;

    /** Rejects a secret of fewer than 32 bytes in UTF-8 with an {@link IllegalArgumentException}. */
    public RequestSigner(String secret) {
        this.secret = SigningSecret.of(secret);
    }

    /** Whether the request was signed with this secret. The reason, metadata and provider fields must already be decrypted. */
    public boolean hasSigned(RefundRequest request) {
        return MessageDigest.isEqual(
                signatureOf(request).getBytes(StandardCharsets.UTF_8),
                String.valueOf(request.signature()).getBytes(StandardCharsets.UTF_8));
    }

    /** Whether the JSON was signed with this secret, exactly as it arrived. */
    public boolean hasSigned(RawRequest request) {
        return MessageDigest.isEqual(
                hmac("refund", json(request.signedFields())).getBytes(StandardCharsets.UTF_8),
                String.valueOf(request.text("signature")).getBytes(StandardCharsets.UTF_8));
    }

    private String signatureOf(RefundRequest request) {
        return hmac("refund", json(JSON.convertValue(request.withSignature(null), Map.class)));
    }

    /**
     * Returns a signed copy of the request. The reason, metadata and provider fields are encrypted, so that Temporal's history does not
     * show them.
     */
    public RefundRequest sign(RefundRequest request) {
        String signature = signatureOf(request);
        RefundRequest signed = request.withSignature(signature);
        return signed.hasText()
                ? signed.withText(
                        null,
                        null,
                        null,
                        encrypt(
                                json(new Text(request.reason(), request.metadata(), request.providerFields())),
                                signature))
                : signed;
    }

    /** Decrypts the reason, metadata and provider fields. Returns empty unless they were encrypted with this secret for this request. */
    public Optional<RefundRequest> decrypt(RefundRequest request) {
        String json = decrypt(String.valueOf(request.encryptedText()), String.valueOf(request.signature()))
                .orElse("null");
        try {
            return Optional.ofNullable(JSON.readValue(json, Text.class))
                    .map(text -> request.withText(text.reason(), text.metadata(), text.providerFields(), null));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns empty if the ciphertext is corrupt, or was encrypted with a different secret or for a different signature. */
    private Optional<String> decrypt(String encrypted, String signature) {
        try {
            byte[] nonceAndCiphertext = Base64.getDecoder().decode(encrypted);
            if (nonceAndCiphertext.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
                return Optional.empty();
            }
            byte[] text = cipher(Cipher.DECRYPT_MODE, signature, nonceAndCiphertext)
                    .doFinal(nonceAndCiphertext, NONCE_BYTES, nonceAndCiphertext.length - NONCE_BYTES);
            return Optional.of(new String(text, StandardCharsets.UTF_8));
        } catch (GeneralSecurityException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    /** Encrypts text for the request that has this signature, using AES-256-GCM. Returns the nonce and the ciphertext in base64. */
    private String encrypt(String text, String signature) {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        try {
            byte[] ciphertext =
                    cipher(Cipher.ENCRYPT_MODE, signature, nonce).doFinal(text.getBytes(StandardCharsets.UTF_8));
            return Base64.getEncoder()
                    .encodeToString(ByteBuffer.allocate(NONCE_BYTES + ciphertext.length)
                            .put(nonce)
                            .put(ciphertext)
                            .array());
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("this JDK does not support AES-GCM", missing);
        }
    }

    // The key is derived from the request's signature, so that a ciphertext cannot be moved to another request.
    private Cipher cipher(int mode, String signature, byte[] nonce) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(HexFormat.of().parseHex(hmac("text", signature)), "AES"),
                new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
        return cipher;
    }

    private static String json(Object value) {
        try {
            return JSON.writeValueAsString(value);
        } catch (IOException e) {
            throw new IllegalStateException("a request could not be written as JSON", e);
        }
    }

    // Joining with line feeds is unambiguous, because the JSON contains no line feeds. HTTP requests are signed with
    // the same secret, so the fixed first line keeps this signature from being valid for an HTTP request.
    private String hmac(String... fields) {
        String text = "refund-fence request v1\n" + String.join("\n", fields);
        return HexFormat.of().formatHex(secret.sign(text));
    }
}
