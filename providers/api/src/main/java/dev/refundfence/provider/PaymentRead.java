package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The provider's view of a payment, fetched just before a refund or manual payout. {@code SendRules} uses it to decide whether the refund
 * may be sent.
 *
 * <p>For example, a Stripe refund request has an amount but no currency. Only fetching the payment reveals that a caller registered a
 * payment in euros as dollars.
 */
public sealed interface PaymentRead {

    /** The payment has not been read. */
    PaymentRead NOT_READ = new NoResponse(new NotSent(StopReason.STALLED, "the payment was not read", null));

    /**
     * The provider returned the payment.
     *
     * @param captured the captured amount. While the capture is {@code AWAITED}, the expected amount. Meaningless if the capture has
     *     {@code ENDED}
     * @param unsupportedReason explains to operators why our request might not refund this payment correctly; null if there is no such
     *     problem. Operators can send the refund anyway, unless the payment has a {@code split}
     * @param disputeOpen whether the payment has a dispute that is not decided
     * @param hint the provider's refunded total, if the refunds that it lists add up to less; otherwise null. Refund Fence then keeps
     *     looking for the missing refunds
     * @param split how a marketplace has shared the payment with a seller
     */
    record Described(
            Money captured,
            @Nullable String unsupportedReason,
            boolean disputeOpen,
            RefundCoverage coverage,
            @Nullable PaymentHint hint,
            Split split,
            Capture capture)
            implements PaymentRead {

        /** For a payment that is captured. */
        public Described(
                Money captured,
                @Nullable String unsupported,
                boolean disputeOpen,
                RefundCoverage coverage,
                @Nullable PaymentHint hint,
                Split split) {
            this(captured, unsupported, disputeOpen, coverage, hint, split, Capture.DONE);
        }

        /** Creates the result for an uncaptured payment, which has no refunds or disputes. */
        public static Described uncollected(Money expected, Capture capture) {
            return new Described(expected, null, false, RefundCoverage.EXPLAINED, null, Split.NONE, capture);
        }

        /** For a captured payment without a {@code hint} or a marketplace seller. */
        public Described(Money captured, @Nullable String unsupported, boolean disputeOpen, RefundCoverage coverage) {
            this(captured, unsupported, disputeOpen, coverage, null, Split.NONE);
        }
    }

    /**
     * The payment could not be fetched, so the refund is not sent.
     *
     * @param hint any sign of a refund or chargeback that the adapter saw before a request failed, such as a refunded total; otherwise
     *     null. Refund Fence follows it up even if the refund is never retried
     */
    record NoResponse(NotSent notSent, @Nullable PaymentHint hint) implements PaymentRead {

        /** For a failure before the provider had shown anything about the payment. */
        public NoResponse(NotSent notSent) {
            this(notSent, null);
        }
    }

    /** How a marketplace split the payment with a seller. This determines what a refund can reverse. */
    enum Split {
        NONE,
        /** The payment was transferred to a seller. */
        TRANSFER,
        /** It was transferred to a seller, who paid the marketplace a fee. */
        TRANSFER_AND_FEE,
        /** The payment is on the seller's own account, and the seller paid the marketplace a fee. */
        FEE
    }

    /** Whether the individual refunds that we know add up to the provider's refunded total for the payment. */
    enum RefundCoverage {
        /** Our records or the provider's list account for the whole total. */
        EXPLAINED,
        /**
         * The refunds cannot be fully accounted for. The list adds up to less than the provider's total or our records, is too long to
         * fetch, or has an unclear entry that may have paid the customer.
         */
        UNEXPLAINED,
        /** The list already has a refund with the idempotency key that is about to be sent. */
        CONTAINS_THIS_REFUND;

        /**
         * Compares the provider's complete list of a payment's refunds with the provider's refunded total.
         *
         * @param listed the listed refunds, each with its {@link ProviderEvent#refund} and an amount
         * @param totalMinor a lower bound of what is refunded, in minor units, from the provider's payment object
         */
        public static RefundCoverage assess(PaymentQuery query, List<ProviderEvent> listed, long totalMinor) {
            ProviderKey key = query.key();
            long all = 0;
            long unfailed = 0;
            for (ProviderEvent event : listed) {
                if (key != null && key.value().equals(event.refundRef().providerKey())) {
                    return CONTAINS_THIS_REFUND;
                }
                ReportedRefund refund = Objects.requireNonNull(event.refund());
                long minor = refund.amount() == null ? 0 : refund.amount().minor();
                all += minor;
                unfailed += refund.status() == ReportedRefund.Status.FAILED ? 0 : minor;
            }
            // A provider's list that adds up to less than our own records is outdated, and may lack other refunds.
            return unfailed < totalMinor || all < Objects.requireNonNullElse(query.knownRefundedMinor(), 0L)
                    ? UNEXPLAINED
                    : EXPLAINED;
        }
    }
}
