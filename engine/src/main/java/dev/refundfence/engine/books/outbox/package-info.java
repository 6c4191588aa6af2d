/**
 * The transactional outbox. Each event for a caller is stored in the same transaction as the change that it reports, and is delivered
 * later. All classes are thread-safe, and several instances of the application can use them concurrently.
 */
@NullMarked
package dev.refundfence.engine.books.outbox;

import org.jspecify.annotations.NullMarked;
