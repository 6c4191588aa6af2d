package dev.refundfence.engine.books;

import dev.refundfence.engine.books.outbox.OutboxWriter;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Publishes {@code external.recorded} and {@code external.reversed}. These events notify the caller of external refunds, chargebacks and manual
 * payouts.
 */
final class ExternalMoneyEvents {

    private ExternalMoneyEvents() {}

    /** Publishes the events for one change of an outflow. {@code moved} is true if the outflow now belongs to a different payment. */
    static void publish(Tx tx, OutflowsRecord before, OutflowsRecord after, boolean moved, Instant now) {
        if (Outflows.toOutflow(after).isHistory()) {
            // The caller declared this earlier refund itself, so it needs no event.
            return;
        }
        boolean wasExternal = isAnnouncedAsExternalMoney(before);
        boolean isExternal = isAnnouncedAsExternalMoney(after);
        if (wasExternal && (!isExternal || moved)) {
            OutboxWriter.publish(
                    tx, "external.reversed", before, secondPaymentId(tx, before), OutflowState.REVERSED, now);
        }
        Outflow is = Outflows.toOutflow(after);
        if (isExternal
                && (!wasExternal
                        || moved
                        || !Objects.equals(Outflows.toOutflow(before).amount(), is.amount()))) {
            OutboxWriter.publish(tx, "external.recorded", after, secondPaymentId(tx, after), is.state(), now);
        }
    }

    private static @Nullable String secondPaymentId(Tx tx, OutflowsRecord row) {
        return PaymentLocks.lockExisting(tx, row.getCaller(), row.getPaymentId())
                .secondId();
    }

    /** False for a provider refund that pays one of the caller's refund requests, because that request has its own events. */
    private static boolean isAnnouncedAsExternalMoney(OutflowsRecord row) {
        Outflow outflow = Outflows.toOutflow(row);
        return row.getCaller() != null
                && outflow.isConfirmed()
                && (outflow.paysRefundId() == null || outflow.kind() != OutflowKind.REFUND);
    }
}
