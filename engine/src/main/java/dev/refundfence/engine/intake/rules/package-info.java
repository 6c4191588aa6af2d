/**
 * The rules that decide whether a refund is accepted and whether it needs an approval, and that match declared earlier refunds to known
 * refunds. The rules are pure functions: they use neither a clock nor I/O.
 */
@NullMarked
package dev.refundfence.engine.intake.rules;

import org.jspecify.annotations.NullMarked;
