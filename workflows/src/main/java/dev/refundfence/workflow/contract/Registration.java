package dev.refundfence.workflow.contract;

import dev.refundfence.refund.PaymentRefusal;

/** The result of registering a payment. */
public sealed interface Registration {

    /** The payment is now registered. */
    record Registered() implements Registration {}

    /** The same payment was registered before. */
    record Same() implements Registration {}

    /** The payment conflicts with one that is already registered, which is a bug in the caller. Nothing was changed. */
    record Conflict(String message) implements Registration {}

    /** Nothing was stored. {@code message} names the field and the fix. */
    record Refused(PaymentRefusal code, String message) implements Registration {}
}
