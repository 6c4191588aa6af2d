package dev.refundfence.engine.books;

/** What a transaction has changed about a payment. Just before the commit, this decides which of its waiting refunds can continue. */
public enum PaymentChange {
    /** The payment's refunds, outflows or disputes. */
    RECORDS,
    /** The payment has become disputed, or is no longer disputed. */
    DISPUTED,
    /** The total paid back to the customer. Before a send, it is compared with the provider's refunded total. */
    PAID_OUT,
    /** The provider or operators have reported whether the customer's payment was collected. */
    CAPTURE,
    /** The caller has corrected the payment, raised its amount or declared earlier refunds. */
    REGISTRATION
}
