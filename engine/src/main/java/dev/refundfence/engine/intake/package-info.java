/**
 * Registers payments, accepts each refund request exactly once, and cancels refunds that cannot have been paid.
 *
 * <p>A refund request enters through {@link dev.refundfence.engine.intake.RefundRequests}, and a payment through
 * {@link dev.refundfence.engine.intake.Registrations}. Those two classes make any calls to the provider. {@code RefundIntake} and
 * {@code PaymentIntake} then run the database transaction. All public classes are thread-safe.
 */
@NullMarked
package dev.refundfence.engine.intake;

import org.jspecify.annotations.NullMarked;
