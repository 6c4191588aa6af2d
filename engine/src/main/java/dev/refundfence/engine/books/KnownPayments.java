package dev.refundfence.engine.books;

import dev.refundfence.core.Caller;
import dev.refundfence.engine.books.Payments.StoredPayment;
import java.util.Optional;

/** Finds registered payments. While an uploaded file is validated, it also finds the payments that its earlier lines will register. */
public interface KnownPayments {
    /** Finds a payment by its ID at the provider, whichever caller has registered it. */
    Optional<StoredPayment> find(Payment.ProviderRef at);

    /** Finds a payment by the ID under which it is stored, or by its second ID. */
    Optional<StoredPayment> find(Caller caller, String paymentId);
}
