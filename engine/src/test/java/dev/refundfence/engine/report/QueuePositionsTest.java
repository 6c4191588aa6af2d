package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.report.QueuePositions.QueuePosition;
import dev.refundfence.engine.types.Policy;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A queued refund knows its place, and its time follows from the provider's rate limit. */
@Tag("service")
class QueuePositionsTest {

    private final StoreFixture store = StoreFixture.shared();

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void queue_position_counts_only_refunds_that_are_ready_to_send() {
        long bulk = store.accepted();
        store.asOwner("UPDATE refund_jobs SET bulk = TRUE, lane = 'bulk' WHERE id = " + bulk);
        long claimed = store.newClaim().jobId();
        long later = store.accepted();
        store.rows.changeTime(later, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");
        long first = store.accepted();
        long second = store.accepted();

        assertThat(place(first).position()).isEqualTo(1);
        assertThat(place(second).position()).isEqualTo(2);
        assertThat(place(bulk).position()).isEqualTo(1);
        assertThat(place(claimed)).isNull();
        assertThat(place(later)).isNull();
    }

    @Test
    void refund_whose_admission_went_unused_queues_behind_the_others() {
        long requeued = store.accepted();
        store.rows.changeTime(requeued, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL 1 HOUR");
        store.accepted();
        store.rows.changeTime(requeued, REFUND_JOBS.WAKE_AT, "UTC_TIMESTAMP(6)");

        assertThat(place(requeued).position()).isEqualTo(2);
    }

    @Test
    void estimates_send_time_from_position_and_rate_limit() {
        store.queueCopiesOf(store.accepted(), 8);
        long tenth = store.accepted();
        var controls = store.engine.providerControls;
        var by = new ProviderControl.AuditInfo("ann", "a test");
        controls.change(StoreFixture.LEDGER, new ProviderControl.Change(null, 0.01, null), by);
        long seconds = 1_000L * StoreFixture.CONTRACT.requestsPerSend();

        Instant before = now();
        Instant expected = place(tenth).expectedSendAt();
        assertThat(expected).isBetween(before.plusSeconds(seconds - 1), now().plusSeconds(seconds));

        controls.change(StoreFixture.LEDGER, ProviderControl.Change.PAUSE, by);
        assertThat(place(tenth)).isEqualTo(new QueuePosition(10, null));
    }

    @Test
    @Tag("slow")
    void finding_a_queue_position_does_not_scan_the_whole_queue() {
        long front = store.accepted();
        store.queueCopiesOf(front, 31_999);
        store.asOwner("ANALYZE TABLE refund_jobs");
        var last = new RefundKey(
                StoreFixture.SHOP,
                new OperationKey(store.rows.key(front).operationKey().value() + "-31999"));

        try (HikariDataSource one = Databases.pool(store.login(), "one", 1)) {
            Rows counters = new Rows(Engine.transactions(one, Policy.DEFAULT));
            long before = counters.rowsRead();

            QueuePosition place = place(StoreFixture.engineOn(one), last);

            assertThat(place).isEqualTo(new QueuePosition(QueuePositions.MAX_POSITION, null));
            assertThat(counters.rowsRead() - before).isLessThan(3 * QueuePositions.MAX_POSITION);
        }
    }

    private Instant now() {
        return store.transactions.read(DatabaseClock::read);
    }

    private QueuePosition place(long refund) {
        return place(store.engine, store.rows.key(refund));
    }

    private static QueuePosition place(Engine engine, RefundKey key) {
        return engine.queuePositions.find(
                engine.refundQueries.find(Scope.ALL, key).refund());
    }
}
