package dev.refundfence.store.operations;

/**
 * A place where the books do not agree with themselves.
 *
 * @param what a column of a payment's balance; {@code payment_refunds} or the number of payments of a refund
 * @param where the payment's or the refund's whole name
 * @param recomputed what the other rows give; minor units
 * @param stored what is stored; minor units
 */
public record BookDifference(String what, String where, long recomputed, long stored) {}
