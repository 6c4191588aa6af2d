/** Prints tables for a terminal, and parses amounts that users type. */
@NullMarked
package dev.refundfence.app.text;

import org.jspecify.annotations.NullMarked;
