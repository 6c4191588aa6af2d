package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.services.TemporalServer;
import dev.refundfence.store.operations.ServerIdentity.DatabaseName;
import io.temporal.client.schedules.ScheduleClient;
import io.temporal.client.schedules.ScheduleHandle;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class NamespaceOwnerTest {
    @AutoClose("shutdownNow")
    private final WorkflowServiceStubs stubs =
            WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setTarget(TemporalServer.shared().address())
                    .build());

    private NamespaceOwner instance(Supplier<DatabaseName> database) {
        return new NamespaceOwner(stubs, "default", database);
    }

    private static DatabaseName on(String server) {
        return new DatabaseName("id", "refunds", server);
    }

    @Test
    void namespace_has_one_database_follows_its_failover_and_is_handed_over_only_by_a_person() {
        assumeFalse(TemporalServer.shared().isEmbedded(), "needs the temporal CLI on the PATH");
        AtomicReference<DatabaseName> server = new AtomicReference<>(on("production"));
        NamespaceOwner running = instance(server::get);
        running.requireOurs();
        instance(() -> on("production")).requireOurs();
        assertThatThrownBy(instance(() -> on("staging"))::requireOurs)
                .hasMessageContainingAll("production", "staging", "TEMPORAL_NAMESPACE");

        server.set(new DatabaseName("another-id", "refunds", "production"));
        assertThat(running.isStillOurs()).isFalse();
        server.set(on("replica"));
        assertThat(running.isStillOurs()).isTrue();
        instance(() -> on("replica")).requireOurs();
        assertThatThrownBy(instance(() -> on("production"))::requireOurs).hasMessageContaining("replica");

        ScheduleHandle owner = ScheduleClient.newInstance(stubs).getHandle(TemporalServer.OWNER_SCHEDULE);
        owner.delete();
        instance(() -> on("staging")).requireOurs();
        assertThat(running.isStillOurs()).isFalse();
        owner.delete();
    }
}
