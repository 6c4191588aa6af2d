package dev.refundfence.provider;

/** Whether a payment's money has arrived. An adapter never guesses {@link #AWAITED} or {@link #ENDED} for a status that it does not know. */
public enum Capture {
    /** The money is on its way: the payment is authorised, its capture is queued, or a bank debit is still settling. */
    AWAITED,
    /** The payment is captured, even if all of it is refunded by now. */
    DONE,
    /** The payment is unpaid, voided or has failed. No money is on its way. */
    ENDED
}
