package dev.refundfence.engine.fence;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.services.DatabaseServer;
import java.util.function.Consumer;
import org.assertj.core.api.AbstractThrowableAssert;
import org.jooq.exception.DetachedException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The writes that take no fence cannot get around it, even if the code that calls them has a bug. */
@Tag("service")
class UnfencedWritesTest {
    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.on(DatabaseServer.shared());
        // This CHECK ties the state to the claim id, and would hide a missing condition on either.
        store.asOwner("ALTER TABLE refund_jobs DROP CONSTRAINT ck_refund_jobs_claim");
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void refund_with_a_claim_is_not_cancelled_whatever_its_state() {
        long id = store.held().jobId();
        store.rows.execute("UPDATE refund_jobs SET state = 'ready' WHERE id = " + id);

        assertRejected(id, UnfencedWritesTest::cancel).hasMessageContaining("changed under its lock");
    }

    @Test
    void refund_that_has_moved_since_it_was_loaded_is_not_moved_again() {
        assertRejected(store.accepted(), stale -> {
                    cancel(LockedRefund.lock(stale.sql, stale.row.getId()));
                    cancel(stale);
                })
                .hasMessageContaining("changed under its lock");
    }

    @Test
    void refund_that_has_moved_since_it_was_loaded_gets_no_wake_up() {
        assertRejected(store.accepted(), stale -> {
                    cancel(LockedRefund.lock(stale.sql, stale.row.getId()));
                    stale.row.setWakeAt(stale.now().plusSeconds(60));
                    stale.saveWakeUpIfChanged();
                })
                .hasMessageContaining("changed under its lock");
    }

    @ParameterizedTest
    @ValueSource(strings = {"state", "attempt", "claim_id", "lease_until"})
    void change_of_the_schedule_cannot_write_a_column_of_the_fence(String column) {
        assertRejected(store.held().jobId(), refund -> {
                    refund.row.touched(column, true);
                    refund.saveSchedule();
                })
                .hasMessageContaining("only a transition may change");
    }

    @Test
    void copy_of_the_row_cannot_store_itself() {
        assertRejected(store.held().jobId(), refund -> {
                    var copy = refund.row();
                    copy.setAttempt(9L);
                    copy.update();
                })
                .isInstanceOf(DetachedException.class);
    }

    private static void cancel(LockedRefund refund) {
        new UnclaimedRefund(refund, "ann", "a test").cancel();
    }

    /** Locks the refund, expects {@code write} to throw, and rolls back. */
    private static AbstractThrowableAssert<?, ?> assertRejected(long jobId, Consumer<LockedRefund> write) {
        return store.transactions.read(sql -> {
            LockedRefund refund = LockedRefund.lock(sql, jobId);
            return assertThatThrownBy(() -> write.accept(refund));
        });
    }
}
