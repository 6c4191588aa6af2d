/** Stores outgoing events with the change that causes them, until they are delivered. */
@NullMarked
package dev.refundfence.store.outbox;

import org.jspecify.annotations.NullMarked;
