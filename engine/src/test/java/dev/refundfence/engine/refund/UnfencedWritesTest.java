package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.services.DatabaseServer;
import java.util.List;
import java.util.function.Consumer;
import org.assertj.core.api.AbstractThrowableAssert;
import org.jooq.Table;
import org.jooq.exception.DetachedException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Writes that need no fence cannot bypass it, even if the code that calls them has a bug. */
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
    void claimed_refund_cannot_be_cancelled_even_if_its_state_says_ready() {
        long id = store.newClaim().jobId();
        store.rows.execute("UPDATE refund_jobs SET state = 'ready' WHERE id = " + id);

        assertRejected(id, UnfencedWritesTest::cancel).hasMessageContaining("changed while it was locked");
    }

    @Test
    void refund_state_cannot_be_changed_based_on_outdated_row() {
        assertRejected(store.accepted(), stale -> {
                    cancel(LockedRefund.lock(stale.tx, stale.row.getId()));
                    cancel(stale);
                })
                .hasMessageContaining("changed while it was locked");
    }

    @Test
    void refund_cannot_be_rescheduled_based_on_outdated_row() {
        assertRejected(store.accepted(), stale -> {
                    cancel(LockedRefund.lock(stale.tx, stale.row.getId()));
                    var woken = new WokenRefund(stale);
                    stale.row.setWakeAt(stale.now().plusSeconds(60));
                    woken.saveWakeUpIfChanged();
                })
                .hasMessageContaining("changed while it was locked");
    }

    @Test
    void rescheduling_cannot_end_a_claim() {
        assertRejected(store.newClaim().jobId(), refund -> UnclaimedRefund.lookUpSoon(refund, "a test"))
                .hasMessageContaining("changed while it was locked");
    }

    @Test
    void refund_row_cannot_be_updated_by_bypassing_the_fence() {
        assertRejected(store.newClaim().jobId(), refund -> {
                    var copy = refund.row().row;
                    copy.setAttempt(9L);
                    copy.update();
                })
                .isInstanceOf(DetachedException.class);
    }

    @Test
    void transaction_rejects_a_write_to_refunds_whose_type_the_compiler_cannot_see() {
        for (Table<?> table : List.<Table<?>>of(REFUND_JOBS, REFUND_JOBS.as("j"), REFUND_JOBS.forceIndex("PRIMARY"))) {
            assertRejected(
                            store.accepted(),
                            refund -> refund.tx
                                    .update(table)
                                    .set(REFUND_JOBS.ATTEMPT, 9L)
                                    .execute())
                    .hasMessageContaining("only the package refund");
            assertRejected(
                            store.accepted(),
                            refund -> refund.tx.deleteFrom(table).execute())
                    .hasMessageContaining("only the package refund");
        }
    }

    private static void cancel(LockedRefund refund) {
        new UnclaimedRefund(refund, "ann", "a test").cancel(null);
    }

    /** Locks the refund, expects {@code write} to throw, and rolls back. */
    private static AbstractThrowableAssert<?, ?> assertRejected(long jobId, Consumer<LockedRefund> write) {
        return store.transactions.read(sql -> {
            LockedRefund refund = LockedRefund.lock(sql, jobId);
            return assertThatThrownBy(() -> write.accept(refund));
        });
    }
}
