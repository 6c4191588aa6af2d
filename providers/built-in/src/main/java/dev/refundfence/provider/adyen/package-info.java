/** The adapter for Adyen. {@code docs/providers/adyen.md} describes its setup and its assumptions. */
@NullMarked
package dev.refundfence.provider.adyen;

import org.jspecify.annotations.NullMarked;
