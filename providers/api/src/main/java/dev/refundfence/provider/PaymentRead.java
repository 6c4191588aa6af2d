package dev.refundfence.provider;

import dev.refundfence.core.Money;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a provider says about a payment just before a refund of it is sent, or paid another way. Stripe, for example, takes "refund 9000" without a currency, so
 * only reading the payment shows that a caller has registered euros as dollars. {@code SendRules} judges the answer.
 */
public sealed interface PaymentRead {

    /** Nobody has asked the provider. */
    PaymentRead NONE = new NoAnswer(new NotSent(StopReason.PAYMENT_UNREAD));

    /**
     * The provider has described the payment.
     *
     * @param captured zero if nothing is captured yet
     * @param unsupported for people: why our request may not refund this payment properly; null if it would. Operators can overrule it
     *     unless the payment has a {@code split}
     * @param disputeOpen whether it has a dispute that is not decided
     * @param hint its refunded total, which must be followed up if the list shows less; else null
     * @param total null unless the contract {@link ProviderContract#goesByDifference}
     * @param split how a marketplace has shared the payment with a seller
     */
    record Shown(
            Money captured,
            @Nullable String unsupported,
            boolean disputeOpen,
            Refunds refunds,
            @Nullable PaymentHint hint,
            @Nullable RefundedTotal total,
            Split split)
            implements PaymentRead {

        /** For a payment that is shared with no seller. */
        public Shown(
                Money captured,
                @Nullable String unsupported,
                boolean disputeOpen,
                Refunds refunds,
                @Nullable PaymentHint hint,
                @Nullable RefundedTotal total) {
            this(captured, unsupported, disputeOpen, refunds, hint, total, Split.NONE);
        }

        /** For a provider that lists refunds with their keys. */
        public Shown(
                Money captured,
                @Nullable String unsupported,
                boolean disputeOpen,
                Refunds refunds,
                @Nullable PaymentHint hint) {
            this(captured, unsupported, disputeOpen, refunds, hint, null);
        }

        /**
         * For a provider without keys. The application compares the total with its books.
         *
         * @param amount the payment's, even if it is not captured yet
         */
        public Shown(Money amount, RefundedTotal total) {
            this(amount, null, false, Refunds.UNEXPLAINED, null, total);
        }

        /** Without a total that is left to explain. */
        public Shown(Money captured, @Nullable String unsupported, boolean disputeOpen, Refunds refunds) {
            this(captured, unsupported, disputeOpen, refunds, null);
        }
    }

    /**
     * The provider has not described the payment, so nothing is sent.
     *
     * @param hint what a read that broke off had seen, which must be followed up even if no send is tried again; null if nothing
     */
    record NoAnswer(NotSent notSent, @Nullable PaymentHint hint) implements PaymentRead {

        /** For a read that has seen nothing. */
        public NoAnswer(NotSent notSent) {
            this(notSent, null);
        }
    }

    /** What a refund could take back besides the customer's money. */
    enum Split {
        NONE,
        /** The payment was transferred to a seller. */
        TRANSFER,
        /** It was transferred to a seller, who paid the marketplace a fee. */
        TRANSFER_AND_FEE
    }

    /** What is known about the total that the provider has refunded of the payment. */
    enum Refunds {
        /** Our books or the provider's list account for all of it. */
        EXPLAINED,
        /** The list accounts for less, is too long to read, or has an entry of unclear kind that may have paid this debt. */
        UNEXPLAINED,
        /** The list has a refund with the key that is about to be sent. */
        INCLUDE_THIS_ONE;

        /**
         * Judges a payment's whole list of refunds, which was fetched after its total.
         *
         * @param listed each with its {@link ProviderEvent#refund} and an amount
         * @param totalMinor the least that the provider has refunded, by what it says of the payment
         */
        public static Refunds of(PaymentQuery query, List<ProviderEvent> listed, long totalMinor) {
            ProviderKey key = query.key();
            long all = 0;
            long unfailed = 0;
            for (ProviderEvent event : listed) {
                if (key != null && key.value().equals(event.about().providerKey())) {
                    return INCLUDE_THIS_ONE;
                }
                ReportedRefund refund = Objects.requireNonNull(event.refund());
                long minor = refund.amount() == null ? 0 : refund.amount().minor();
                all += minor;
                unfailed += refund.status() == ReportedRefund.Status.FAILED ? 0 : minor;
            }
            // A list that lacks a refund of our records lags, and may lack others too.
            return unfailed < totalMinor || all < Objects.requireNonNullElse(query.knownRefundedMinor(), 0L)
                    ? UNEXPLAINED
                    : EXPLAINED;
        }
    }
}
