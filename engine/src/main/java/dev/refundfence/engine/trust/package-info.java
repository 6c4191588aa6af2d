/** Reads which commits a failover or a restore may have lost, and what that means for one refund. */
@NullMarked
package dev.refundfence.engine.trust;

import org.jspecify.annotations.NullMarked;
