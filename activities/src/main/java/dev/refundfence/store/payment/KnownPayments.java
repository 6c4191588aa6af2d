package dev.refundfence.store.payment;

import dev.refundfence.core.Scope;
import dev.refundfence.store.payment.Payments.StoredPayment;
import java.util.Optional;

/** Finds payments: the registered ones, or for a batch's check also those that its earlier lines will register. */
public interface KnownPayments {
    /** The payment at that place, of whichever caller; empty if there is none. */
    Optional<StoredPayment> find(Payment.At at);

    /** The payment with its current balance; empty if this caller has no such payment. */
    Optional<StoredPayment> find(Scope scope, String paymentId);
}
