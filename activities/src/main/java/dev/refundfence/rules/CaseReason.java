package dev.refundfence.rules;

import dev.refundfence.core.Worded;

/** Why a payment's outflows need a person. A refund in review has a {@code ReviewReason} instead. */
public enum CaseReason implements Worded {
    /** The caller heard that the refund was not paid by the provider, but an outflow for it is confirmed. */
    SUCCEEDED_AFTER_FAILED,
    /** One debt may have been paid twice, with or without a refund of ours (docs/explanation/outflows.md). */
    PAID_TWICE,
    /** The refund succeeded, but its confirmed outflow has another id or amount than the caller heard. */
    BOOKING_DIFFERS,
    /** The caller heard that the refund was paid, but the outflow that paid it no longer counts for it, or is too small. */
    NOT_PAID_AFTER_ALL,
    /** More has left the payment than was captured. */
    EXCEEDS_CAPTURED,
    /** No look-up has confirmed or refuted a hint in time, or the reply to a send has shown a higher total than our records. */
    HINT_UNPROVEN,
    /** An operator has recorded a transfer, and no second one has confirmed it. */
    TRANSFER_UNAPPROVED,
    /** A report has put the payment's books in doubt, and the provider cannot be asked about it or has not answered in time. */
    PAYMENT_UNREAD;

    /** Whether two operators can accept our records as they are. In the other cases they must confirm or dismiss an outflow. */
    public boolean isDifference() {
        return this != HINT_UNPROVEN && this != TRANSFER_UNAPPROVED;
    }
}
