/** Matches the earlier refunds that a caller declares with those that the provider shows. Pure: no clock, no I/O. */
@NullMarked
package dev.refundfence.engine.intake.rules;

import org.jspecify.annotations.NullMarked;
