/** Calls providers, always outside a transaction, and passes their responses to the packages {@code fence} and {@code inbox}. */
@NullMarked
package dev.refundfence.engine.worker;

import org.jspecify.annotations.NullMarked;
