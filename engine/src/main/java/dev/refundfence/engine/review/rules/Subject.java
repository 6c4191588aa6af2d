package dev.refundfence.engine.review.rules;

import dev.refundfence.core.Caller;
import dev.refundfence.core.RefundKey;

/** The refund or payment that an operator's decision is about. */
public sealed interface Subject {

    Caller caller();

    record OfRefund(RefundKey key) implements Subject {

        @Override
        public Caller caller() {
            return key.caller();
        }
    }

    /** A payment as a whole, for decisions such as closing its dispute or recording a bank transfer. */
    record OfPayment(Caller caller, String paymentId) implements Subject {}
}
