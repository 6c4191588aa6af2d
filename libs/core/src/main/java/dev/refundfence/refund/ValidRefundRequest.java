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
 * @param paymentId the payment to be refunded, by the caller's own id; see {@link dev.refundfence.core.PaymentIds}
 * @param amount with {@code all}, zero until the amount is worked out
 * @param extras the fields that do not say how much of which payment is refunded
 * @param payment a payment to register before the refund is stored; null if it is registered already. After registering it, {@code
 *     paymentId} is the id under which the payment is stored
 * @param all whether the request is for all that is left of the payment
 * @param seenRefundableMinor the refundable balance that the sender believes the payment to have, in minor units; null if it names none
 */
public record ValidRefundRequest(
        RefundKey key,
        String paymentId,
        Money amount,
        Extras extras,
        @Nullable ValidPaymentRequest payment,
        boolean all,
        @Nullable Long seenRefundableMinor) {

    /** For a stated amount, whatever the balance is. */
    public ValidRefundRequest(
            RefundKey key, String paymentId, Money amount, Extras extras, @Nullable ValidPaymentRequest payment) {
        this(key, paymentId, amount, extras, payment, false, null);
    }

    /** The same for a payment that is registered already. */
    public ValidRefundRequest(RefundKey key, String paymentId, Money amount, Extras extras) {
        this(key, paymentId, amount, extras, null);
    }

    /**
     * A repeated request must have the same values in those of these fields that go to the provider: {@code providerFields}, and
     * {@code metadata} if the account sends it. It may change the others, and the first request's values are kept.
     *
     * @param reason the caller's free text; null if none
     * @param metadata the caller's own labels; may be empty
     * @param bulk whether the refund is one of many that can wait, so that single refunds overtake it
     * @param providerFields see {@link ProviderFields}; may be empty
     */
    public record Extras(
            @Nullable String reason, Map<String, String> metadata, boolean bulk, Map<String, Object> providerFields) {

        public static final Extras NONE = new Extras(null, Map.of(), false);

        public Extras {
            metadata = Map.copyOf(metadata);
            providerFields = ProviderFields.copyOf(providerFields);
        }

        /** Without provider fields. */
        public Extras(@Nullable String reason, Map<String, String> metadata, boolean bulk) {
            this(reason, metadata, bulk, Map.of());
        }
    }

    public ValidRefundRequest withPaymentId(String storedId) {
        return new ValidRefundRequest(key, storedId, amount, extras, payment, all, seenRefundableMinor);
    }

    /** A request for all that is left, which comes to this many minor units. */
    public ValidRefundRequest asAll(long minor) {
        return new ValidRefundRequest(
                key, paymentId, new Money(minor, amount.currency()), extras, payment, true, seenRefundableMinor);
    }

    /** Whether the request names another balance than this one, in minor units. */
    public boolean hasSeenOtherBalanceThan(long refundableMinor) {
        return seenRefundableMinor != null && seenRefundableMinor != refundableMinor;
    }

    /**
     * The SHA-256 of payment, amount and currency, in lower-case hex. A repeat has the same hash, and see {@link Extras}. A request for all that
     * is left has the word "all" as its amount. The seen balance is left out, because the request itself changes the balance.
     */
    public String hash() {
        return all ? hashOfAll(paymentId, amount.currency()) : hash(paymentId, "" + amount.minor(), amount.currency());
    }

    /** The {@link #hash} of a request for all that is left of this payment. */
    public static String hashOfAll(String paymentId, String currency) {
        return hash(paymentId, "all", currency);
    }

    private static String hash(String paymentId, String amount, String currency) {
        // No field can contain a NUL, so different requests give different text.
        String fields = paymentId + '\0' + amount + '\0' + currency;
        return Sha256.hex(fields.getBytes(StandardCharsets.UTF_8));
    }
}
