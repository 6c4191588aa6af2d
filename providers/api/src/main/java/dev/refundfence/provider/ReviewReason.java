package dev.refundfence.provider;

import java.util.Locale;

/** Why an operator must decide. Every time limit ends in one of these. */
public enum ReviewReason {
    /** The provider accepted the refund and did not finish it within {@code pending-for}. */
    PENDING_TOO_LONG,
    /** A send may have been executed, and look-ups did not settle that within {@code unknown-for}. */
    OUTCOME_UNKNOWN,
    /** A send was declined while another send's outcome is unknown. */
    DECLINED_AFTER_UNKNOWN,
    /** The refund was not found at the provider, and the contract does not allow a resend. */
    NO_RESEND_GUARANTEE,
    /** A look-up found several refunds, or one that could be another operation's. */
    AMBIGUOUS_LOOKUP,
    /** A provider without keys shows a total from which it cannot be told whether our send was paid. */
    DIFFERENCE_UNCLEAR,
    /** Such a provider's total before the send has differed from our records, or has not settled, for too long. */
    TOTAL_DIFFERS,
    /** The provider has refused the refund of an uncaptured payment, or the payment was not captured within three days, or never will be. */
    NOT_CAPTURED,
    /** The provider's refund has another amount, currency or payment than was ordered. */
    AMOUNT_MISMATCH,
    /** No send reached the provider within {@code unknown-for}. */
    PROVIDER_UNREACHABLE,
    /** Something on our side has kept the refund from being sent for {@code unknown-for}, such as stalled workers or a wrong setting. */
    INTERNAL_FAULT,
    /** The payment is disputed, so no send may begin. */
    PAYMENT_DISPUTED,
    /** Money was given back in another way while the refund waited, and too little is left for it. */
    EXCEEDS_REFUNDABLE,
    /** A refund made elsewhere, a chargeback or a transfer may have paid the same debt, so no send may begin. */
    REFUNDED_OUTSIDE,
    /** The provider has captured less of the payment than the caller has registered. */
    CAPTURED_LESS,
    /** A provider without keys has captured more than is registered, so the refund may be too small by a factor of 100. */
    CAPTURED_MORE,
    /**
     * Our request might not refund the payment properly. Examples: a Stripe destination charge while no setting says who bears the
     * refund, and an ECPay payment whose numbers ECPay does not confirm.
     */
    PAYMENT_UNSUPPORTED,
    /** An operator has recorded that the refund was paid another way, and a second one must approve or dismiss that. */
    TRANSFER_UNAPPROVED,
    /** The provider has refused the refund because the account's balance is too low. */
    INSUFFICIENT_BALANCE,
    /** The provider declined every send for another fixable cause, such as an API key of the wrong account. */
    REFUSED_FOR_NOW,
    /** The provider has refused the refund, and its reason does not rule out that the customer has the money already. */
    REFUSAL_UNCLEAR,
    /** The database has lost commits, which may have cancelled, decided or sent this refund. */
    LOST_COMMITS,
    /** The stored request does not match the order: the database was modified. */
    REQUEST_ALTERED;

    /** The stored value. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a stored value. Throws {@link IllegalArgumentException} for an unknown one. */
    public static ReviewReason of(String word) {
        return valueOf(word.toUpperCase(Locale.ROOT));
    }
}
