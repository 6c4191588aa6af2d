/** Reads text and CSV input files by the rules in docs/submitting-files.md. */
@NullMarked
package dev.refundfence.csv;

import org.jspecify.annotations.NullMarked;
