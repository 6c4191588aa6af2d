/** The adapter for PayPal. {@code docs/providers/paypal.md} gives the sources of its rules. */
@NullMarked
package dev.refundfence.provider.paypal;

import org.jspecify.annotations.NullMarked;
