/** The adapter for Mollie. {@code docs/providers/mollie.md} gives the sources of its rules. */
@NullMarked
package dev.refundfence.provider.mollie;

import org.jspecify.annotations.NullMarked;
