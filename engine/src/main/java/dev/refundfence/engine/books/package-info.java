/**
 * Keeps each payment's refundable balance, and the records that the balance is computed from. The engine uses these terms:
 *
 * <ul>
 *   <li>A payment's <em>books</em> are its refunds and its outflows.
 *   <li>An <em>outflow</em> is money that went back to the customer: a refund (ours or an external one), a chargeback or a manual payout.
 *   <li>A <em>report</em> is anything that says what happened to an outflow, such as a response, a webhook or a line in a settlement file.
 *       A report that we trust is a <em>proof</em>. A report that a lookup at the provider must verify is a <em>hint</em>.
 *   <li>A <em>read</em> fetches all refunds and disputes of one payment from its provider.
 *   <li>A <em>case</em> is a problem with a payment's money that operators must resolve, such as a refund that was paid twice.
 * </ul>
 *
 * <p>Every change is made while holding the payment's row lock, so start with {@link dev.refundfence.engine.books.LockedPayment}. Methods
 * that take a {@code Tx} or a {@code LockedPayment} run in the current transaction. Classes are thread-safe unless they say
 * otherwise.
 */
@NullMarked
package dev.refundfence.engine.books;

import org.jspecify.annotations.NullMarked;
