package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.refund.RefundState;
import org.jooq.impl.DSL;

/**
 * Changes how much of its payment's external money a refund has "seen" ({@code DuplicateRule}). Lock the payment first. These updates need
 * no fence: they change no refund's state, and the send rules read the amount under the same lock.
 */
public final class SeenAmounts {

    private SeenAmounts() {}

    /** Does nothing if the refund has seen no more than this. */
    public static void lowerTo(Tx tx, long refundId, long minor) {
        Jobs.update(tx)
                .set(REFUND_JOBS.SEEN_MINOR, minor)
                .where(REFUND_JOBS.ID.eq(refundId), REFUND_JOBS.SEEN_MINOR.gt(minor))
                .execute();
    }

    /** For the conversion of a release that did not store this amount. */
    public static void set(Tx tx, long refundId, long minor) {
        Jobs.update(tx)
                .set(REFUND_JOBS.SEEN_MINOR, minor)
                .where(REFUND_JOBS.ID.eq(refundId))
                .execute();
    }

    /**
     * Takes an earlier refund out of what a request has seen, because it turns out to have paid that same request. For example, the shop
     * declares 30.00 without an ID, requests 30.00, and then declares that both have the same key. Adyen's webhook adds the 30.00 again
     * under its ID, and operators dismiss the declared copy. The webhook's copy must then stop the send as a possible duplicate.
     */
    public static void subtract(Tx tx, long refundId, long minor) {
        Jobs.update(tx)
                .set(REFUND_JOBS.SEEN_MINOR, DSL.greatest(REFUND_JOBS.SEEN_MINOR.minus(minor), DSL.inline(0L)))
                .where(REFUND_JOBS.ID.eq(refundId), REFUND_JOBS.STATE.ne(RefundState.PAID_ANOTHER_WAY))
                .execute();
    }
}
