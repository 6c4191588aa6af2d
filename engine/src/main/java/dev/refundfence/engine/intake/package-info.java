/** Registers payments, accepts each refund request once, and cancels refunds that cannot have been paid. */
@NullMarked
package dev.refundfence.engine.intake;

import org.jspecify.annotations.NullMarked;
