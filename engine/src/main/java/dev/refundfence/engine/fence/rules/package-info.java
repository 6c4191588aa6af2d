/** Whether a refund may be sent, and what follows from the provider's answer. Pure: no clock, no I/O. */
@NullMarked
package dev.refundfence.engine.fence.rules;

import org.jspecify.annotations.NullMarked;
