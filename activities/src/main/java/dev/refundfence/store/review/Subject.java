package dev.refundfence.store.review;

import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;

/** What a decision is about. */
public sealed interface Subject {

    /** One refund. */
    record OfRefund(RefundKey key) implements Subject {}

    /** A payment, with its outflows and cases. */
    record OfPayment(Scope scope, String paymentId) implements Subject {}
}
