package dev.refundfence.provider;

import dev.refundfence.core.Money;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A refund as its provider describes it, without comparison with an order of ours.
 *
 * @param providerRefundId the provider's id; at most 255 characters
 * @param providerPaymentIds none, one or two ids of its payment, each in the form in which a payment is registered
 * @param amount null if unknown; an amount outside 1 to {@link Money#MAX_MINOR} becomes null
 * @param madeBy a time, by the provider's clock, by which it had made the refund, rounded down to its precision; null if unknown
 */
public record ReportedRefund(
        String providerRefundId,
        List<String> providerPaymentIds,
        @Nullable Money amount,
        Status status,
        @Nullable Instant madeBy) {

    /** The length of the columns that hold the ids. */
    public static final int LONGEST_ID = 255;

    /** Takes a copy. Throws {@link IllegalArgumentException} for more than two payment ids. */
    public ReportedRefund {
        providerPaymentIds = List.copyOf(providerPaymentIds);
        if (providerPaymentIds.size() > 2) {
            throw new IllegalArgumentException("a refund names its payment by at most two ids");
        }
        if (amount != null && (amount.minor() < 1 || amount.minor() > Money.MAX_MINOR)) {
            amount = null;
        }
    }

    /** Without a time. */
    public ReportedRefund(
            String providerRefundId, List<String> providerPaymentIds, @Nullable Money amount, Status status) {
        this(providerRefundId, providerPaymentIds, amount, status, null);
    }

    /** What became of the refund. */
    public enum Status {
        SUCCEEDED,
        PENDING,
        /** It moved no money, or the money came back. */
        FAILED,
        /** Not told, or told in a word that we do not know. */
        UNKNOWN;

        /** The stored value. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Parses a stored value. */
        public static Status of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    /** Our own refund, as ordered, as far as this outcome names it; else null. */
    public static @Nullable ReportedRefund of(ProviderOutcome outcome, Money ordered) {
        String id = outcome.namedRefundId();
        Status status = switch (outcome) {
            case ProviderOutcome.Succeeded succeeded -> Status.SUCCEEDED;
            case ProviderOutcome.Failed failed -> Status.FAILED;
            default -> Status.PENDING;
        };
        return id == null ? null : new ReportedRefund(id, List.of(), ordered, status);
    }

    /** What it means for the refund of ours that it may turn out to be. Only a hint: its amount was never compared. */
    public ProviderOutcome outcome() {
        return switch (status) {
            case SUCCEEDED -> new ProviderOutcome.Succeeded(providerRefundId);
            case PENDING -> new ProviderOutcome.Pending(providerRefundId, "pending");
            case FAILED -> new ProviderOutcome.Failed(providerRefundId, "failed");
            case UNKNOWN -> ProviderEvent.CHANGED;
        };
    }
}
