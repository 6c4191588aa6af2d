package dev.refundfence.workflow.contract;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Encrypts an order's reason and metadata: AES-256-GCM over JSON, written as base64 of nonce and ciphertext. Thread-safe. */
final class TextCipher {
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final ObjectMapper JSON = new ObjectMapper();

    private record Text(@Nullable String reason, @Nullable Map<String, String> metadata) {}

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
            byte[] json = cipher(Cipher.DECRYPT_MODE, key, both).doFinal(both, NONCE_BYTES, both.length - NONCE_BYTES);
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
