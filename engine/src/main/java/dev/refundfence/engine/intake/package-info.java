/**
 * Registers payments, accepts each refund request exactly once, and cancels refunds that cannot have been paid.
 *
 * <p>The application requests and cancels refunds through {@code Refunds} in the root package, and batches accept their lines through
 * {@link dev.refundfence.engine.intake.LineIntake}. A payment enters through {@link dev.refundfence.engine.intake.Registrations} or
 * {@link dev.refundfence.engine.intake.PaymentCorrections}. Only {@code ThrottledReads} calls providers. {@code RefundIntake} and
 * {@code PaymentIntake} run the database transactions. All public classes are thread-safe.
 */
@NullMarked
package dev.refundfence.engine.intake;

import org.jspecify.annotations.NullMarked;
