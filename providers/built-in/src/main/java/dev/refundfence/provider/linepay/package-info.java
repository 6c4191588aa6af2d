/** The adapter for LINE Pay. {@code docs/providers/linepay.md} gives the sources of its rules. */
@NullMarked
package dev.refundfence.provider.linepay;

import org.jspecify.annotations.NullMarked;
