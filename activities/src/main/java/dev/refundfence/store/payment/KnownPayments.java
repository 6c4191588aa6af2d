package dev.refundfence.store.payment;

import dev.refundfence.core.Caller;
import dev.refundfence.store.payment.Payments.StoredPayment;
import java.util.Optional;

/** Finds registered payments. While an uploaded file is validated, it also finds the payments that its earlier lines will register. */
public interface KnownPayments {
    /** The payment with this id at the provider, of whichever caller; empty if there is none. */
    Optional<StoredPayment> find(Payment.ProviderRef at);

    /** The payment with its current balance; empty if this caller has no such payment. */
    Optional<StoredPayment> find(Caller caller, String paymentId);
}
