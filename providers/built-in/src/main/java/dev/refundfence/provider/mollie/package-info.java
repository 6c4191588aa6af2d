/** The adapter for Mollie. {@code docs/providers/mollie.md} describes its setup and its assumptions. */
@NullMarked
package dev.refundfence.provider.mollie;

import org.jspecify.annotations.NullMarked;
