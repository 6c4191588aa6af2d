/** Stores what providers and operators said about a refund, and combines it into one outcome. */
@NullMarked
package dev.refundfence.engine.fence.evidence;

import org.jspecify.annotations.NullMarked;
