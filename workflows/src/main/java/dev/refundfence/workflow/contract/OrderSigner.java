package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.refund.RefundRequest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Signs orders that are sent through Temporal, with the caller's HTTP secret: HMAC-SHA256 in hex over the kind of order, its
 * scope and its fields (docs/signed-requests.md). Immutable and thread-safe.
 */
public final class OrderSigner {

    private static final String ALGORITHM = "HmacSHA256";
    private static final int MIN_BYTES = 32;

    private final SecretKeySpec key;

    /** Refuses a secret of fewer than 32 bytes in UTF-8 with an {@link IllegalArgumentException}. */
    public OrderSigner(String secret) {
        byte[] bytes = secret.getBytes(StandardCharsets.UTF_8);
        if (bytes.length < MIN_BYTES) {
            throw new IllegalArgumentException("the secret must have at least " + MIN_BYTES
                    + " bytes: take one of refunds.clients.<scope>.secrets");
        }
        key = new SecretKeySpec(bytes, ALGORITHM);
    }

    /** The signature that requests this refund. Reason and metadata are not covered. */
    public String refund(RefundRequest request) {
        return sign(
                "refund",
                request.key().scope().value(),
                request.key().operationKey().value(),
                request.paymentId(),
                "" + request.amount().minor(),
                request.amount().currency());
    }

    /** The signature that registers this payment. */
    public String payment(PaymentRequest request) {
        return sign(
                "payment",
                request.scope().value(),
                request.paymentId(),
                request.at().provider(),
                Objects.requireNonNullElse(request.at().account(), ""),
                request.at().providerPaymentId(),
                "" + request.captured().minor(),
                request.captured().currency());
    }

    /** The signature that cancels this refund. */
    public String cancel(RefundKey refund) {
        return sign("cancel", refund.scope().value(), refund.operationKey().value());
    }

    /** The order as it may cross Temporal: signed, with reason and metadata encrypted. */
    RefundOrder protect(RefundOrder order, RefundRequest request) {
        RefundOrder signed = order.signed(refund(request));
        return signed.hasText() ? TextCipher.encrypt(signed, textKey(signed)) : signed;
    }

    /** The order with its reason and metadata; empty unless they were encrypted for this order with this secret. */
    public Optional<RefundOrder> decrypt(RefundOrder order) {
        return TextCipher.decrypt(order, textKey(order));
    }

    // One key per order, so that a ciphertext cannot be moved to another order.
    private byte[] textKey(RefundOrder order) {
        return HexFormat.of().parseHex(sign("text", String.valueOf(order.signature())));
    }

    // No field of a well-formed order contains a line feed, and no signed HTTP request begins with this first line.
    private String sign(String... fields) {
        String text = "refund-fence order v1\n" + String.join("\n", fields);
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return HexFormat.of().formatHex(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("every Java platform has " + ALGORITHM, missing);
        }
    }

    /** Encrypts an order's reason and metadata: AES-256-GCM over JSON, written as base64 of nonce and ciphertext. Thread-safe. */
    private static final class TextCipher {
        private static final int NONCE_BYTES = 12;
        private static final int TAG_BITS = 128;
        private static final SecureRandom RANDOM = new SecureRandom();
        private static final ObjectMapper JSON = new ObjectMapper();

        private record Text(
                @Nullable String reason, @Nullable Map<String, String> metadata) {}

        private TextCipher() {}

        static RefundOrder encrypt(RefundOrder order, byte[] key) {
            byte[] nonce = new byte[NONCE_BYTES];
            RANDOM.nextBytes(nonce);
            try {
                byte[] text = cipher(Cipher.ENCRYPT_MODE, key, nonce)
                        .doFinal(JSON.writeValueAsBytes(new Text(order.reason(), order.metadata())));
                byte[] both = ByteBuffer.allocate(NONCE_BYTES + text.length)
                        .put(nonce)
                        .put(text)
                        .array();
                return order.withText(null, null, Base64.getEncoder().encodeToString(both));
            } catch (GeneralSecurityException | IOException e) {
                throw new IllegalStateException("reason and metadata could not be encrypted", e);
            }
        }

        /** Empty if the text is damaged or was encrypted with another key. */
        static Optional<RefundOrder> decrypt(RefundOrder order, byte[] key) {
            try {
                byte[] both = Base64.getDecoder().decode(String.valueOf(order.encryptedText()));
                if (both.length < NONCE_BYTES + TAG_BITS / Byte.SIZE) {
                    return Optional.empty();
                }
                byte[] json =
                        cipher(Cipher.DECRYPT_MODE, key, both).doFinal(both, NONCE_BYTES, both.length - NONCE_BYTES);
                return Optional.ofNullable(JSON.readValue(json, Text.class))
                        .map(text -> order.withText(text.reason(), text.metadata(), null));
            } catch (GeneralSecurityException | IOException | IllegalArgumentException unreadable) {
                return Optional.empty();
            }
        }

        private static Cipher cipher(int mode, byte[] key, byte[] nonce) throws GeneralSecurityException {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
            return cipher;
        }
    }
}
