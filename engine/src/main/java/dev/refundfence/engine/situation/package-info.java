/** Reads what is true of a refund now, and what staff can do about it. Takes no locks. Everything here is thread-safe. */
@NullMarked
package dev.refundfence.engine.situation;

import org.jspecify.annotations.NullMarked;
