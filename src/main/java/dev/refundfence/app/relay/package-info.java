/** Delivers refund events from the outbox to the configured receiver. */
@NullMarked
package dev.refundfence.app.relay;

import org.jspecify.annotations.NullMarked;
