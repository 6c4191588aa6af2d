/** Decides whose turn it is to call a provider: queues, permits, rate limits and pauses (docs/explanation/dispatcher.md). */
@NullMarked
package dev.refundfence.engine.dispatch;

import org.jspecify.annotations.NullMarked;
