package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * The kinds of work in a provider's queue. Lanes that have due work share the provider's rate limit by weight, so none starves. For
 * example, while 10,000 bulk refunds wait (weight 1), single refunds (weight 4) get up to four of every five calls.
 */
public enum Lane implements LowerCaseEnum {
    /**
     * No provider call is needed. The workflow only has to be woken, because a webhook decided its refund, or because the refund was
     * finished or put on hold.
     */
    NO_CALL(4),
    /**
     * An urgent lookup, which follows a lost response, an expired claim or a new report from the provider. This lane also carries lookups
     * of payments, disputes and external refunds.
     */
    LOOKUP(4),
    /** A resend after an unknown outcome. A resend must not wait behind a backlog, because its idempotency key expires. */
    RESEND(4),
    /** The send of a refund that is not {@link #BULK}. */
    SINGLE(4),
    /** The send of a refund that was requested with the {@code bulk} priority. */
    BULK(1),
    /** A routine status check of a refund that is pending at its provider. */
    POLL(1),
    /** The refund has been given its share of the rate limit, and waits for a worker. If no worker claims it in time, it queues again. */
    ADMITTED(4);

    public final int weight;

    Lane(int weight) {
        this.weight = weight;
    }

    /** Whether the lane's refunds wait to be sent, so that pausing the provider's sends stops them. */
    public boolean isSendLane() {
        return this == RESEND || this == SINGLE || this == BULK;
    }
}
