/** Stores what providers have reported about a refund (its observations). */
@NullMarked
package dev.refundfence.engine.fence.evidence;

import org.jspecify.annotations.NullMarked;
