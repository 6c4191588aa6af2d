/** The adapter for ECPay's card payments. {@code docs/providers/ecpay.md} gives the sources of its rules. */
@NullMarked
package dev.refundfence.provider.ecpay;

import org.jspecify.annotations.NullMarked;
