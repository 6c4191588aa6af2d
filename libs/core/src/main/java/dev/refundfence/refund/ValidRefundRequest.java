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
 * @param paymentId the caller's own ID of the payment to refund; see {@link dev.refundfence.core.PaymentIds}
 * @param amount the amount to refund. If {@code all} is true, it is zero until the remaining balance has been calculated
 * @param extras the optional fields, such as the reason and metadata
 * @param payment a payment to register before the refund is stored; null if it is already registered. After registration, {@code paymentId}
 *     is the ID under which the payment is stored
 * @param all whether to refund the payment's whole remaining balance
 * @param seenRefundableMinor the refundable balance that the requester saw, in minor units; null if not specified
 */
public record ValidRefundRequest(
        RefundKey key,
        String paymentId,
        Money amount,
        Extras extras,
        @Nullable ValidPaymentRequest payment,
        boolean all,
        @Nullable Long seenRefundableMinor) {

    /** A request for a plain amount of a registered payment, without any optional field. */
    public static ValidRefundRequest ofAmount(RefundKey key, String paymentId, Money amount) {
        return new ValidRefundRequest(key, paymentId, amount, Extras.NONE, null, false, null);
    }

    /**
     * The optional fields of a request. A repeated request must not change the fields that are sent to the provider:
     * {@code providerFields}, and {@code metadata} if the account sends it. Changes to the other fields are ignored.
     *
     * @param reason the caller's free text; null if none
     * @param metadata the caller's own labels; may be empty
     * @param bulk whether the refund is part of a bulk job that can wait. Other refunds take priority over bulk refunds
     * @param providerFields see {@link ProviderFields}; may be empty
     */
    public record Extras(
            @Nullable String reason, Map<String, String> metadata, boolean bulk, Map<String, Object> providerFields) {

        public static final Extras NONE = new Extras(null, Map.of(), false, Map.of());

        public Extras {
            metadata = Map.copyOf(metadata);
            providerFields = ProviderFields.copyOf(providerFields);
        }
    }

    public ValidRefundRequest withPaymentId(String storedId) {
        return new ValidRefundRequest(key, storedId, amount, extras, payment, all, seenRefundableMinor);
    }

    /** Returns a copy that requests the whole remaining balance, which was calculated as {@code minor} minor units. */
    public ValidRefundRequest asAll(long minor) {
        return new ValidRefundRequest(
                key, paymentId, new Money(minor, amount.currency()), extras, payment, true, seenRefundableMinor);
    }

    /** Returns text such as {@code 30.00 EUR} or {@code the remaining balance}. */
    public String describeAmount() {
        return all ? "the remaining balance" : amount.toString();
    }

    /** Whether the request specifies a seen balance that differs from {@code refundableMinor}. */
    public boolean seenBalanceDiffersFrom(long refundableMinor) {
        return seenRefundableMinor != null && seenRefundableMinor != refundableMinor;
    }

    /**
     * Returns the SHA-256 of the payment ID, amount and currency, in lower-case hex. A repeated request must have the same hash, and must
     * also follow the rules of {@link Extras}.
     *
     * <p>A request for the whole remaining balance is hashed with "all" as its amount. The seen balance is not included, because the
     * request itself changes the balance.
     */
    public String hash() {
        return all ? hashOfAll(paymentId, amount.currency()) : hash(paymentId, "" + amount.minor(), amount.currency());
    }

    /** Returns the {@link #hash} of a request for this payment's whole remaining balance. */
    public static String hashOfAll(String paymentId, String currency) {
        return hash(paymentId, "all", currency);
    }

    private static String hash(String paymentId, String amount, String currency) {
        // No field can contain a NUL, so different requests give different text.
        String fields = paymentId + '\0' + amount + '\0' + currency;
        return Sha256.hex(fields.getBytes(StandardCharsets.UTF_8));
    }
}
