package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.ProviderFields;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A refund to send to a provider or to look up there. Immutable.
 *
 * @param key our ID for the refund, used in logs and in the provider's metadata
 * @param providerKey the idempotency key and reference at the provider
 * @param providerPaymentId the provider's ID for the payment
 * @param providerRefundId the provider's id; null while none is known
 * @param sentRequest the request as {@link ProviderGateway#render} first wrote it, which a resend repeats exactly; null until it is
 *     rendered
 * @param acceptedAt when we accepted the refund request, by the database's clock; null if unknown
 * @param callerFields additional fields from the caller's refund request; {@link RefundLabels} selects which of them are sent to the
 *     provider
 * @param seller the seller's account that holds the payment; null for the merchant's own payment
 */
public record SendRequest(
        RefundKey key,
        String provider,
        ProviderKey providerKey,
        String providerPaymentId,
        Money amount,
        @Nullable String providerRefundId,
        @Nullable String sentRequest,
        @Nullable Instant acceptedAt,
        CallerFields callerFields,
        @Nullable String seller) {

    /** For the merchant's own payment. */
    public SendRequest(
            RefundKey key,
            String provider,
            ProviderKey providerKey,
            String providerPaymentId,
            Money amount,
            @Nullable String providerRefundId,
            @Nullable String sentRequest,
            @Nullable Instant acceptedAt,
            CallerFields callerFields) {
        this(
                key,
                provider,
                providerKey,
                providerPaymentId,
                amount,
                providerRefundId,
                sentRequest,
                acceptedAt,
                callerFields,
                null);
    }

    /** A send with empty caller fields. */
    public SendRequest(
            RefundKey key,
            String provider,
            ProviderKey providerKey,
            String providerPaymentId,
            Money amount,
            @Nullable String providerRefundId,
            @Nullable String sentRequest,
            @Nullable Instant acceptedAt) {
        this(
                key,
                provider,
                providerKey,
                providerPaymentId,
                amount,
                providerRefundId,
                sentRequest,
                acceptedAt,
                CallerFields.NONE);
    }

    /** Omits the request and the caller's fields, which may hold personal data. */
    @Override
    public String toString() {
        return "SendRequest[key=" + key + ", provider=" + provider + ", amount=" + amount + "]";
    }

    /**
     * Fields of the caller's refund request. They never change while the refund has the same provider key.
     *
     * @param paymentId the caller's own id of the payment
     * @param reason the reason for the refund. Empty if there is none, and for a refund that an operator has requested,
     *     whose reason is meant for the approver only
     * @param sendsMetadata whether the account sent metadata when the refund was accepted. Only then was {@code metadata} validated and
     *     approved. Take what is to be sent from {@link RefundLabels}
     * @param providerFields values of the types that {@link RefundFields} declares, sorted by name
     * @param withoutReversal whether operators have decided that the refund takes nothing back from the payment's seller, whatever the
     *     provider fields and the settings say
     */
    public record CallerFields(
            String paymentId,
            String reason,
            Map<String, String> metadata,
            boolean sendsMetadata,
            Map<String, Object> providerFields,
            boolean withoutReversal) {

        public static final CallerFields NONE = new CallerFields("", "", Map.of());

        public CallerFields {
            metadata = Map.copyOf(metadata);
            providerFields = ProviderFields.copyOf(providerFields);
        }

        /** Without provider fields, and with metadata that is not sent. */
        public CallerFields(String paymentId, String reason, Map<String, String> metadata) {
            this(paymentId, reason, metadata, false, Map.of(), false);
        }

        /** Omits the fields that may hold personal data. */
        @Override
        public String toString() {
            return "CallerFields[paymentId=" + paymentId + "]";
        }
    }
}
