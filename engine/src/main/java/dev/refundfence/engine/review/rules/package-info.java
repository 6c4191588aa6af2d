/**
 * The rules for operators' decisions: which apply, what stops them, and which need two operators. Start at {@code ResolutionRules}. Pure: no
 * clock, no I/O. {@code DecisionFactsReader} loads the facts beforehand, and {@code ResolutionEffects} writes what was allowed.
 */
@NullMarked
package dev.refundfence.engine.review.rules;

import org.jspecify.annotations.NullMarked;
