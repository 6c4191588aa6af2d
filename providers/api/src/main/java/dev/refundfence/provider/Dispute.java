package dev.refundfence.provider;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A dispute (chargeback) as the provider reported it at one point in time.
 *
 * @param id the provider's id of the dispute, at most 255 characters
 * @param providerPaymentIds every id under which the disputed payment may be registered, each at most 255 characters. If it is empty, the
 *     payment is taken from other reports of the same dispute
 * @param amount the disputed amount, greater than zero; null if unknown, in which case the whole payment counts as disputed
 * @param reportedAt the time of the webhook's event, by the provider's clock; null if unknown, and for a dispute that was found by reading
 *     the payment
 */
public record Dispute(
        String id,
        List<String> providerPaymentIds,
        Status status,
        @Nullable Money amount,
        @Nullable Instant reportedAt) {

    public Dispute {
        providerPaymentIds = List.copyOf(providerPaymentIds);
    }

    /** The disputed part of this payment, in its minor units. That is all of it if the amount is unknown or in another currency. */
    public long countedMinor(Money captured) {
        return amount != null && amount.currency().equals(captured.currency()) ? amount.minor() : captured.minor();
    }

    /** The status of the dispute. */
    public enum Status implements LowerCaseEnum {
        /** Not decided yet. */
        OPEN,
        /** The merchant keeps the money. */
        WON,
        /** The customer keeps the money. */
        LOST;

        /**
         * Converts this status to the equivalent refund status. For example, a won dispute pays the customer nothing, so it maps to a
         * failed refund.
         */
        public ReportedRefund.Status toOutflowStatus() {
            return switch (this) {
                case OPEN -> ReportedRefund.Status.PENDING;
                case WON -> ReportedRefund.Status.FAILED;
                case LOST -> ReportedRefund.Status.SUCCEEDED;
            };
        }
    }
}
