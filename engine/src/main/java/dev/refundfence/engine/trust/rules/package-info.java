/** What a loss of commits allows and forbids. Pure: no clock, no I/O. */
@NullMarked
package dev.refundfence.engine.trust.rules;

import org.jspecify.annotations.NullMarked;
