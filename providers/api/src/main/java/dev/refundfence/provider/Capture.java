package dev.refundfence.provider;

/** Whether the payment has been captured. An adapter must not map an unrecognized status to {@link #AWAITED} or {@link #ENDED}. */
public enum Capture {
    /** The payment is not captured yet: it is authorized, its capture is queued, or a bank debit is still settling. */
    AWAITED,
    /** The payment was captured. It may have been refunded since. */
    DONE,
    /** The payment is unpaid, was voided or failed. No capture is expected. */
    ENDED
}
