/** Reads text and CSV input files by the rules in docs/submitting-files.md. */
@NullMarked
package dev.refundfence.app.files;

import org.jspecify.annotations.NullMarked;
