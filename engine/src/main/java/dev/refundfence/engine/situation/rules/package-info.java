/** The pure function from a refund's facts to its {@link dev.refundfence.engine.situation.rules.Situation}, and its immutable types. */
@NullMarked
package dev.refundfence.engine.situation.rules;

import org.jspecify.annotations.NullMarked;
