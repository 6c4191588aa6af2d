package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.services.DatabaseServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class SweepTest {

    @Test
    void failing_task_does_not_keep_the_later_ones_from_running() {
        try (StoreFixture store = StoreFixture.on(DatabaseServer.shared())) {
            Engine engine = store.engine;
            var key = new RefundKey(StoreFixture.SHOP, new OperationKey("shirt"));
            engine.rejectedRequests.record(
                    key, "order-1", 1_500L, "EUR", new IntakeResult.Rejected(RejectionCode.PAYMENT_UNKNOWN, "unknown"));
            store.cancel(key);
            // The second task reads this table.
            store.asOwner("DROP TABLE observation_matches");

            new Sweep(
                            engine.lowBalances,
                            engine.orphanMatcher,
                            engine.personalDataEraser,
                            engine.pendingUploads,
                            engine.rejectedRequests)
                    .sweep();

            int rows = store.transactions.read(tx ->
                    tx.fetchSingle("SELECT COUNT(*) FROM rejected_requests").get(0, int.class));
            assertThat(rows).isZero();
        }
    }
}
