/** Stores what providers have reported about a refund (its observations), and combines them into one outcome. */
@NullMarked
package dev.refundfence.engine.fence.evidence;

import org.jspecify.annotations.NullMarked;
