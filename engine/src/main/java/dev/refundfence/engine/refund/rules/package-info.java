/**
 * The rules that decide whether a refund may be sent ({@code SendRules}), what its outcome is after a provider call ({@code OutcomeRules}),
 * and what happens next ({@code RefundPolicy}). They are pure functions, which use no clock and no I/O. The package
 * {@code dev.refundfence.engine.refund} defines the terms.
 */
@NullMarked
package dev.refundfence.engine.refund.rules;

import org.jspecify.annotations.NullMarked;
