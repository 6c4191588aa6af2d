/** The commands of {@code ./refunds}. */
@NullMarked
package dev.refundfence.app.cli;

import org.jspecify.annotations.NullMarked;
