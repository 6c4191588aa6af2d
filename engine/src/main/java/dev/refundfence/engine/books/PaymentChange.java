package dev.refundfence.engine.books;

/** What a transaction has changed about a payment. Just before the commit, this decides which of its waiting refunds can continue. */
public enum PaymentChange {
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
