package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.services.TemporalServer;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.Transactions;
import dev.refundfence.store.operations.DatabaseWatch;
import dev.refundfence.store.operations.Owner;
import dev.refundfence.store.operations.ProviderControls;
import io.temporal.client.schedules.ScheduleClient;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class NamespaceOwnerTest {
    @AutoClose("shutdownNow")
    private final WorkflowServiceStubs stubs =
            WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setTarget(TemporalServer.shared().address())
                    .build());

    @AutoClose
    private final StoreFixture production = StoreFixture.shared();

    private final ScheduleRegistry registry = new ScheduleRegistry(stubs, "default");

    @BeforeAll
    static void needsSchedules() {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs a real Temporal server");
    }

    @AfterEach
    void release() {
        ScheduleClient.newInstance(stubs)
                .getHandle(TemporalServer.OWNER_SCHEDULE)
                .delete();
    }

    private NamespaceOwner started(StoreFixture database) throws InterruptedException {
        var times = new DatabaseWatch.Settings(Duration.ofHours(1), Duration.ofDays(30), Duration.ZERO, false);
        var owner = new NamespaceOwner(
                new DatabaseWatch(new Transactions(database.pool), registry, times), "default", Set.of("ledger"));
        owner.requireOurs(Duration.ZERO);
        return owner;
    }

    @Test
    void namespace_has_one_database_and_is_handed_over_only_by_a_person() throws InterruptedException {
        try (StoreFixture staging = StoreFixture.shared()) {
            NamespaceOwner running = started(production);
            started(production);
            assertThatThrownBy(() -> started(staging)).hasMessageContaining("TEMPORAL_NAMESPACE");

            release();
            started(staging);

            assertThat(running.isStillOurs()).isFalse();
        }
    }

    @Test
    void failover_while_no_instance_runs_lets_one_start_with_sends_paused() throws InterruptedException {
        started(production);
        production.rows.execute("UPDATE database_identity SET server = 'the old primary'");

        assertThat(started(production).isStillOurs()).isTrue();

        assertThat(new ProviderControls(production.transactions).of("ledger").pauseReason())
                .isEqualTo("database_changed");
    }

    @Test
    void instance_that_stalled_after_its_read_cannot_undo_an_adoption() {
        Owner old = new Owner("tables", "a", 0, "stalled", 1, 0);
        Owner adopted = new Owner("tables", "b", 1, "adopter", 1, 0);
        registry.replace(registry.read(), old);
        Owner.Entry stale = registry.read();
        registry.replace(registry.read(), adopted);

        registry.replace(stale, old);

        assertThat(registry.read().owner()).isEqualTo(adopted);
    }
}
