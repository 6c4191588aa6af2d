/** The adapter for NewebPay's card payments. {@code docs/providers/newebpay.md} gives the sources of its rules. */
@NullMarked
package dev.refundfence.provider.newebpay;

import org.jspecify.annotations.NullMarked;
