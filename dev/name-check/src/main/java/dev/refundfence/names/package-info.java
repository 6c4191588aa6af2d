/** Checks that no documented name has disappeared since the last release without an upgrade step. {@code .ci/check-names} runs it. */
@NullMarked
package dev.refundfence.names;

import org.jspecify.annotations.NullMarked;
