/** Registers payments and keeps their reserved and refunded amounts. */
@NullMarked
package dev.refundfence.store.payment;

import org.jspecify.annotations.NullMarked;
