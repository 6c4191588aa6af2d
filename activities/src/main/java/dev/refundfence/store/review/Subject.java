package dev.refundfence.store.review;

import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;

/** What a decision is about. */
public sealed interface Subject {

    Scope scope();

    /** One refund. */
    record OfRefund(RefundKey key) implements Subject {

        @Override
        public Scope scope() {
            return key.scope();
        }
    }

    /** A payment, with its outflows and cases. */
    record OfPayment(Scope scope, String paymentId) implements Subject {}
}
