/** Stores webhooks and settlement lines as evidence and matches them to refunds. */
@NullMarked
package dev.refundfence.engine.inbox;

import org.jspecify.annotations.NullMarked;
