/** Reads text and CSV input files by the rules in docs/reference/refund-files.md. */
@NullMarked
package dev.refundfence.csv;

import org.jspecify.annotations.NullMarked;
