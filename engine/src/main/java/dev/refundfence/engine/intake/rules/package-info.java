/**
 * The rules that match declared earlier refunds to known refunds, and that compute how much one operator may refund without a second
 * approval. The rules are pure functions: they use neither a clock nor I/O.
 */
@NullMarked
package dev.refundfence.engine.intake.rules;

import org.jspecify.annotations.NullMarked;
