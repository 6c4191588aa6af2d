/** Keeps each payment's balance, outflows, disputes and cases, under the payment's row lock. */
@NullMarked
package dev.refundfence.store.payment;

import org.jspecify.annotations.NullMarked;
