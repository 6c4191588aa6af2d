package dev.refundfence.provider;

import dev.refundfence.core.LowerCaseEnum;
import dev.refundfence.core.Money;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A refund as its provider describes it, which may or may not be one of ours. Immutable.
 *
 * @param providerRefundId the provider's id; at most 255 characters
 * @param providerPaymentIds up to two IDs of the refunded payment, each in the form used to register payments
 * @param amount null if unknown; an amount outside 1 to {@link Money#MAX_MINOR} becomes null
 * @param createdNoLaterThan the latest time at which the provider can have created the refund, by its clock and rounded down to that
 *     clock's precision; null if unknown
 */
public record ReportedRefund(
        String providerRefundId,
        List<String> providerPaymentIds,
        @Nullable Money amount,
        Status status,
        @Nullable Instant createdNoLaterThan) {

    /** The length of the database columns that hold the provider's ids of a refund and its payment. */
    public static final int MAX_ID_LENGTH = 255;

    /** Copies the list. Throws {@link IllegalArgumentException} for more than two payment ids. */
    public ReportedRefund {
        providerPaymentIds = List.copyOf(providerPaymentIds);
        if (providerPaymentIds.size() > 2) {
            throw new IllegalArgumentException("a refund can have at most two payment IDs");
        }
        if (amount != null && (amount.minor() < 1 || amount.minor() > Money.MAX_MINOR)) {
            amount = null;
        }
    }

    /** A refund whose time of creation is unknown. */
    public ReportedRefund(
            String providerRefundId, List<String> providerPaymentIds, @Nullable Money amount, Status status) {
        this(providerRefundId, providerPaymentIds, amount, status, null);
    }

    /** The status of the refund. */
    public enum Status implements LowerCaseEnum {
        SUCCEEDED,
        PENDING,
        /** The refund moved no money, or was returned. */
        FAILED,
        /** The provider has given no status, or one that we do not know. */
        UNKNOWN;

        /** Whether the refund has either succeeded or failed. */
        public boolean hasEnded() {
            return this == SUCCEEDED || this == FAILED;
        }

        /** The inverse of {@link #word}. */
        public static Status of(String word) {
            return valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    /**
     * Describes one of our own refunds, using the ID and status from the outcome of a send or lookup. Returns null if the outcome has no
     * refund ID.
     */
    public static @Nullable ReportedRefund of(ProviderOutcome outcome, Money requested) {
        String id = outcome.namedRefundId();
        Status status = switch (outcome) {
            case ProviderOutcome.Succeeded succeeded -> Status.SUCCEEDED;
            case ProviderOutcome.Failed failed -> Status.FAILED;
            default -> Status.PENDING;
        };
        return id == null ? null : new ReportedRefund(id, List.of(), requested, status);
    }

    /** The status as an outcome. Never finish one of our own refunds with it, because the amount was not compared with what we sent. */
    public ProviderOutcome outcome() {
        return switch (status) {
            case SUCCEEDED -> new ProviderOutcome.Succeeded(providerRefundId);
            case PENDING -> new ProviderOutcome.Pending(providerRefundId, "pending");
            case FAILED -> new ProviderOutcome.Failed(providerRefundId, "failed");
            case UNKNOWN -> ProviderEvent.CHANGED;
        };
    }
}
