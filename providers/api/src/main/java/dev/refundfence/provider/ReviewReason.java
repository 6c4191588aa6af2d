package dev.refundfence.provider;

import dev.refundfence.core.LowerCaseEnum;
import java.util.Locale;

/**
 * Why a refund goes to manual review, where an operator decides it. Names such as {@code pending-for} are time limits in the provider's
 * settings. A send is our request that the provider pay the refund.
 */
public enum ReviewReason implements LowerCaseEnum {
    /** The provider accepted the refund and did not finish it within {@code pending-for}. */
    PENDING_TOO_LONG,
    /** A send may have been executed, and look-ups did not settle that within {@code unknown-for}. */
    OUTCOME_UNKNOWN,
    /** The provider declined one send of this refund, but another send of it has an unknown outcome and may have paid. */
    DECLINED_AFTER_UNKNOWN,
    /** The refund was not found at the provider, and the provider does not guarantee that sending it again cannot pay twice. */
    NO_RESEND_GUARANTEE,
    /** A look-up found several refunds, or one that could be somebody else's. */
    AMBIGUOUS_LOOKUP,
    /** The payment's money has not arrived within 25 days, or the payment was unpaid, voided or failed from the start. */
    NOT_CAPTURED,
    /** The provider's refund has another amount, currency or payment than we sent. */
    AMOUNT_MISMATCH,
    /** No send reached the provider within {@code unknown-for}. */
    PROVIDER_UNREACHABLE,
    /** Something on our side has kept the refund from being sent for {@code unknown-for}, such as stalled workers or a wrong setting. */
    INTERNAL_ERROR,
    /** The payment is disputed, or the provider has declined the refund for a dispute. */
    PAYMENT_DISPUTED,
    /** While the refund waited, the customer got money back in another way, and too little of the payment is left for the refund. */
    EXCEEDS_REFUNDABLE,
    /** A refund made elsewhere, a chargeback or a bank transfer may have paid the customer already. */
    REFUNDED_OUTSIDE,
    /** The provider has captured less of the payment than the caller has registered. */
    CAPTURED_LESS,
    /**
     * Our request might not refund the payment properly. For example, Stripe has passed the payment on to a seller and no setting says who
     * bears the refund.
     */
    PAYMENT_UNSUPPORTED,
    /** An operator has recorded that the refund was paid another way, and a second operator must approve or dismiss that record. */
    TRANSFER_UNAPPROVED,
    /** The provider has refused the refund because the account's balance is too low. */
    INSUFFICIENT_BALANCE,
    /** The provider has refused the refund because the balance of the payment's seller is too low. */
    SELLER_BALANCE_LOW,
    /** For seven days, the provider has given us no access to the account of the payment's seller. */
    SELLER_DISCONNECTED,
    /** The provider declined every send for a cause that can be fixed, such as an API key of the wrong account. */
    REFUSED_FOR_NOW,
    /** The provider has refused the refund because it cannot take the seller's share back, such as a transfer that is reversed already. */
    REVERSAL_REFUSED,
    /** The provider has refused the refund, and its reason does not rule out that the customer has the money already. */
    REFUSAL_UNCLEAR,
    /** Our database has lost data, which may include the send or the cancel of this refund. */
    DATA_LOSS,
    /** The provider request that we stored for the refund no longer matches it: somebody has modified the database. */
    REQUEST_ALTERED;

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static ReviewReason of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
