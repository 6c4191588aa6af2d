/** The adapter for Adyen. {@code docs/providers/adyen.md} gives the sources of its rules. */
@NullMarked
package dev.refundfence.provider.adyen;

import org.jspecify.annotations.NullMarked;
