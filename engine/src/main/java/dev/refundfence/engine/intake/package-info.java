/** Registers payments, accepts each refund request once, and cancels refunds that were never sent. */
@NullMarked
package dev.refundfence.engine.intake;

import org.jspecify.annotations.NullMarked;
