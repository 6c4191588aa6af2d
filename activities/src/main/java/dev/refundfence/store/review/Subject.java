package dev.refundfence.store.review;

import dev.refundfence.core.Caller;
import dev.refundfence.core.RefundKey;

/** What a decision is about. */
public sealed interface Subject {

    Caller caller();

    /** One refund. */
    record OfRefund(RefundKey key) implements Subject {

        @Override
        public Caller caller() {
            return key.caller();
        }
    }

    /** A payment, with its outflows and cases. */
    record OfPayment(Caller caller, String paymentId) implements Subject {}
}
