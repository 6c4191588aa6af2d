/** Reads text and CSV input files by the rules in docs/how-to/submit-files.md. */
@NullMarked
package dev.refundfence.csv;

import org.jspecify.annotations.NullMarked;
