/** Stores outgoing events with the change that causes them, until they are delivered. */
@NullMarked
package dev.refundfence.engine.books.outbox;

import org.jspecify.annotations.NullMarked;
