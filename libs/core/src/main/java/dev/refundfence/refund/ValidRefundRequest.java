package dev.refundfence.refund;

import dev.refundfence.core.Money;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A well-formed request for one refund.
 *
 * @param key the caller and its idempotency key (operation key) for this refund
 * @param paymentId the payment to be refunded, by the caller's own id; same form as an operation key
 * @param extras fields that a repeated request may change without a conflict; the first request's values are kept
 * @param payment a payment to register before the refund is stored; null if it is registered already. After registering it, {@code
 *     paymentId} is the id under which the payment is stored
 */
public record ValidRefundRequest(
        RefundKey key,
        String paymentId,
        Money amount,
        Extras extras,
        @Nullable ValidPaymentRequest payment) {

    /** For a payment that is registered already. */
    public ValidRefundRequest(RefundKey key, String paymentId, Money amount, Extras extras) {
        this(key, paymentId, amount, extras, null);
    }

    /**
     * The fields that a repeated request may change without a conflict.
     *
     * @param reason the caller's free text; null if none
     * @param metadata the caller's own labels; may be empty
     * @param bulk whether the refund is one of many that can wait, so that single refunds overtake it
     */
    public record Extras(@Nullable String reason, Map<String, String> metadata, boolean bulk) {

        public static final Extras NONE = new Extras(null, Map.of(), false);

        public Extras {
            metadata = Map.copyOf(metadata);
        }
    }

    /**
     * The SHA-256 of payment, amount and currency, in lower-case hex. The same key with the same hash is a repeat; with another
     * hash it is a conflict.
     */
    public String hash() {
        // No field can contain a NUL, so different requests give different text.
        String fields = paymentId + '\0' + amount.minor() + '\0' + amount.currency();
        return Sha256.hex(fields.getBytes(StandardCharsets.UTF_8));
    }
}
