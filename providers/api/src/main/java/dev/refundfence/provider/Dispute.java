package dev.refundfence.provider;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One report of a chargeback by a provider.
 *
 * @param id the provider's id of the dispute, at most 255 characters
 * @param providerPaymentIds every id under which the disputed payment may be registered, each at most 255 characters.
 *     If it is empty, the payment is taken from other reports of the same dispute
 * @param amount what is disputed, above zero; null if unknown, which counts as the whole payment
 * @param reportedAt the time of the webhook's event, by the provider's clock; null if unknown, and for a dispute that
 *     was found by reading the payment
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

    /** How the dispute stands. */
    public enum Status implements LowerCaseEnum {
        /** Not decided yet. */
        OPEN,
        /** The merchant keeps the money. */
        WON,
        /** The customer keeps the money. */
        LOST;

        /**
         * Translates this to the status of a payout to the customer: a dispute that the merchant has won paid nothing, like a failed
         * refund.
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
