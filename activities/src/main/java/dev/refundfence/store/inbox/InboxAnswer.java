package dev.refundfence.store.inbox;

import dev.refundfence.refund.RefundRequest;

/** What storing an event answers. */
public sealed interface InboxAnswer {

    /**
     * Stored now, with the refund that it speaks of.
     *
     * @param observationId the row
     * @param refund the refund
     * @param wake whether the refund is due earlier now, so that its workflow must be woken
     */
    record Matched(long observationId, RefundRequest refund, boolean wake) implements InboxAnswer {}

    /** Stored now, and it speaks of no refund that is known. */
    record Unmatched(long observationId) implements InboxAnswer {}

    /** The same event was stored before: nothing was done. */
    record SeenBefore() implements InboxAnswer {}
}
