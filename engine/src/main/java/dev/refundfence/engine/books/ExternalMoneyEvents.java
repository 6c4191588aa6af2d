package dev.refundfence.engine.books;

import dev.refundfence.engine.books.outbox.OutboxWriter;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.schema.tables.records.OutflowsRecord;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import java.time.Instant;
import java.util.Objects;
import org.jooq.DSLContext;
import org.jspecify.annotations.Nullable;

/** Tells the caller of money that left its payment other than by its refunds: {@code outside.booked} and {@code outside.reversed}. */
final class ExternalMoneyEvents {

    private ExternalMoneyEvents() {}

    /** {@code moved}: whether the outflow (a refund, chargeback or transfer) now belongs to another payment than before. */
    static void publish(DSLContext sql, OutflowsRecord before, OutflowsRecord after, boolean moved, Instant now) {
        if (Outflows.toOutflow(after).isHistory()) {
            // The caller declared this earlier refund itself, so it needs no event.
            return;
        }
        boolean wasExternal = isAnnouncedAsExternalMoney(before);
        boolean isExternal = isAnnouncedAsExternalMoney(after);
        if (wasExternal && (!isExternal || moved)) {
            OutboxWriter.publish(
                    sql, "outside.reversed", before, secondPaymentId(sql, before), OutflowState.REVERSED, now);
        }
        Outflow is = Outflows.toOutflow(after);
        if (isExternal
                && (!wasExternal
                        || moved
                        || !Objects.equals(Outflows.toOutflow(before).amount(), is.amount()))) {
            OutboxWriter.publish(sql, "outside.booked", after, secondPaymentId(sql, after), is.state(), now);
        }
    }

    private static @Nullable String secondPaymentId(DSLContext sql, OutflowsRecord row) {
        return LockedPayment.lockExisting(sql, row.getCaller(), row.getPaymentId())
                .secondId();
    }

    /** False for the provider's refund that pays a refund request of the caller, because that request has its own events. */
    private static boolean isAnnouncedAsExternalMoney(OutflowsRecord row) {
        Outflow outflow = Outflows.toOutflow(row);
        return row.getCaller() != null
                && outflow.isConfirmed()
                && (outflow.paysRefundId() == null || outflow.kind() != OutflowKind.REFUND);
    }
}
