/** The adapter for TapPay. {@code docs/providers/tappay.md} gives the sources of its rules. */
@NullMarked
package dev.refundfence.provider.tappay;

import org.jspecify.annotations.NullMarked;
