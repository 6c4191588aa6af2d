/** The adapter for PayPal. {@code docs/providers/paypal.md} describes its setup and its assumptions. */
@NullMarked
package dev.refundfence.provider.paypal;

import org.jspecify.annotations.NullMarked;
