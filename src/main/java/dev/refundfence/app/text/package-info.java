/** Formats text for a terminal. */
@NullMarked
package dev.refundfence.app.text;

import org.jspecify.annotations.NullMarked;
