package dev.refundfence.store.operations;

import static dev.refundfence.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.store.Rows;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.Databases;
import dev.refundfence.store.database.Transactions;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cost of a sweep while twelve thousand refunds are waiting and none of them is overdue. */
@Tag("service")
@Tag("slow")
class SweepCostTest {

    private static StoreFixture store;

    @BeforeAll
    static void fill() {
        store = StoreFixture.on(DatabaseServer.shared());
    }

    @AfterAll
    static void close() {
        store.close();
    }

    // The youngest of all that are overdue; its provider has time for it.
    @Test
    void a_lost_refund_is_found_among_them_without_reading_them() {
        long lost = store.accepted();
        store.rows.changeTime(lost, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL 1 MINUTE");
        othersWait(lost);
        try (HikariDataSource one = Databases.pool(store.login(), "one", 1)) {
            Rows counters = new Rows(new Transactions(one));
            long before = counters.rowsRead();
            assertThat(new OverdueRefunds(new Transactions(one), StoreFixture::account)
                            .overdue(20, Duration.ofSeconds(30)))
                    .hasSize(20)
                    .extracting(overdue -> overdue.refund().key())
                    .contains(store.rows.key(lost));
            assertThat(counters.rowsRead() - before).isLessThan(500);
        }
    }

    /** 4,096 each: at the gate, behind a pause, and for a look-up that is due next month. */
    private static void othersWait(long like) {
        store.rows.execute("INSERT INTO provider_controls (provider, sends_paused, changed_by, changed_at)"
                + " VALUES ('paused', TRUE, 'a test', UTC_TIMESTAMP(6) - INTERVAL 1 DAY)");
        store.rows.execute(
                "INSERT INTO refund_jobs (scope, operation_key, request_hash, payment_id, provider, provider_account,"
                        + " provider_key, amount_minor, currency, state, next_action, next_run_at, created_at, updated_at)"
                        + " WITH RECURSIVE number (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM number WHERE n < 64)"
                        + " SELECT scope, UUID(), request_hash, payment_id, other.provider, provider_account, UUID(), amount_minor,"
                        + " currency, state, next, UTC_TIMESTAMP(6) + INTERVAL due HOUR, created_at, updated_at"
                        + " FROM refund_jobs, number, number more, (SELECT 'busy' AS provider, 'send' AS next, -1 AS due"
                        + " UNION SELECT 'paused', 'send', -1 UNION SELECT 'ledger', 'reconcile', 720) other WHERE id = "
                        + like);
        store.rows.execute("ANALYZE TABLE refund_jobs");
    }
}
