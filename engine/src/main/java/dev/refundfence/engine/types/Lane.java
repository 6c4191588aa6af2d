package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/**
 * The kinds of work in a provider's queue. Lanes that have due work share the provider's rate limit by weight, so none starves. For
 * example, while 10,000 bulk refunds wait (weight 1), single refunds (weight 4) get up to four of every five calls.
 */
public enum Lane implements LowerCaseEnum {
    /** No provider call is needed. The workflow is only woken to learn that a webhook decided its refund, or that it was closed or held. */
    NO_CALL(4),
    /**
     * An urgent status query: after a lost response, an expired claim or a new provider report. Also used for queries about payments, disputes
     * and refunds made elsewhere.
     */
    LOOKUP(4),
    /** A send after an unknown outcome. It must not wait behind a backlog, because its idempotency key expires. */
    RESEND(4),
    /** The send of a refund that is not {@link #BULK}. */
    SINGLE(4),
    /** The send of a refund whose request said that it is bulk. */
    BULK(1),
    /** The poll of a refund that is pending at its provider. */
    POLL(1),
    /** The refund has got its share of the rate limit, but no worker has picked it up yet. It is due again if none does in time. */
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
