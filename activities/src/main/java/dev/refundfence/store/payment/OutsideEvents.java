package dev.refundfence.store.payment;

import dev.refundfence.rules.Outflow;
import dev.refundfence.schema.tables.records.OutflowsRecord;
import dev.refundfence.store.outbox.RefundEvent;
import java.time.Instant;
import java.util.Objects;
import org.jooq.DSLContext;

/** Tells callers of money that has left their payments without a refund of theirs. */
final class OutsideEvents {

    private OutsideEvents() {}

    /** {@code moved}: whether the two rows name different payments. */
    static void publish(DSLContext sql, OutflowsRecord before, OutflowsRecord after, boolean moved, Instant now) {
        if (Outflows.of(after).isHistory()) {
            // The caller has told us of it.
            return;
        }
        boolean wasOutside = isPublished(before);
        boolean isOutside = isPublished(after);
        if (wasOutside && (!isOutside || moved)) {
            RefundEvent.publish(sql, "outside.reversed", before, Outflow.State.REVERSED, now);
        }
        Outflow is = Outflows.of(after);
        if (isOutside
                && (!wasOutside || moved || !Objects.equals(Outflows.of(before).amount(), is.amount()))) {
            RefundEvent.publish(sql, "outside.booked", after, is.state(), now);
        }
    }

    /** Callers hear of a provider's refund that pays one of theirs by that refund's own events. */
    private static boolean isPublished(OutflowsRecord row) {
        Outflow outflow = Outflows.of(row);
        return row.getScope() != null
                && outflow.isConfirmed()
                && (outflow.pays() == null || outflow.kind() != Outflow.Kind.REFUND);
    }
}
