package dev.refundfence.provider;

import dev.refundfence.core.Money;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One report of a chargeback by a provider.
 *
 * @param id the provider's id of the dispute, at most 255 characters
 * @param providerPaymentIds every id under which its payment may be registered, each at most 255 characters; empty if
 *     the report names none, and the payment is then the one that other reports of this dispute name
 * @param amount what is disputed, above zero; null if unknown, which counts as the whole payment
 * @param reportedAt an event's time by the provider's clock; null if unknown, and in the answer to a read
 */
public record Dispute(
        String id,
        List<String> providerPaymentIds,
        Status status,
        @Nullable Money amount,
        @Nullable Instant reportedAt) {

    /** Takes a copy. */
    public Dispute {
        providerPaymentIds = List.copyOf(providerPaymentIds);
    }

    /** How the dispute stands. */
    public enum Status {
        /** Not decided yet. */
        OPEN,
        /** The merchant keeps the money. */
        WON,
        /** The customer keeps the money. */
        LOST;

        /** What that means for money that the bank has taken. */
        public ReportedRefund.Status ofMoney() {
            return switch (this) {
                case OPEN -> ReportedRefund.Status.PENDING;
                case WON -> ReportedRefund.Status.FAILED;
                case LOST -> ReportedRefund.Status.SUCCEEDED;
            };
        }

        /** The stored value. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
