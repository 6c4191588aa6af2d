package dev.refundfence.engine.books;

import java.util.Set;

/**
 * Hears of every transaction that has changed a payment's facts, just before its commit. The implementation belongs to the package
 * {@code fence}, which depends on this one. {@link java.util.ServiceLoader} finds it, so that no way to a payment can leave it out.
 */
public interface PaymentListener {
    /** What a transaction has changed. */
    enum Change {
        /** The payment's refunds, outflows or disputes. */
        RECORDS,
        /** The payment has become disputed, or is so no longer. */
        DISPUTED,
        /** The sum that has gone back to the customer, which a send compares with the provider's total. */
        PAID_OUT,
        /** The provider or operators have said that the customer's money has arrived, or will not. */
        CAPTURE,
        /** The caller has corrected the payment, raised its amount or declared its history. */
        REGISTRATION
    }

    /** Runs in the transaction, after the balance is written. Must change no money. {@code changes} is not empty. */
    void paymentChanged(LockedPayment payment, Set<Change> changes);
}
