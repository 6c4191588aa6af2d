/** The arithmetic of a rate limit. Pure: no clock, no I/O. */
@NullMarked
package dev.refundfence.engine.dispatch.rules;

import org.jspecify.annotations.NullMarked;
