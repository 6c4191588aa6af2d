package dev.refundfence.workflow.contract;

import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundRequest;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs what a caller asks for through Temporal, with the secret that it also has for HTTP: HMAC-SHA256 over the kind of order, its scope and
 * its meaning, in hex (docs/signed-requests.md). Immutable and thread-safe.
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

    /** The signature that asks for this refund. Reason, priority and metadata are not covered. */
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

    // One key for each order, so that no text can be moved to another.
    private byte[] textKey(RefundOrder order) {
        return HexFormat.of().parseHex(sign("text", String.valueOf(order.signature())));
    }

    // No field of a well-formed order holds a line feed, and no signed HTTP request begins with this first line.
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
}
