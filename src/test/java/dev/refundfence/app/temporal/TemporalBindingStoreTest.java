package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.failover.NamespaceBinding;
import dev.refundfence.services.TemporalServer;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowStub;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The record of a namespace's database, on a Temporal server without any worker. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class TemporalBindingStoreTest {
    private static final NamespaceBinding OLD = new NamespaceBinding("tables", "a", 0, "stalled", 1, 0, false, null, 0);
    private static final NamespaceBinding ADOPTED =
            new NamespaceBinding("tables", "b", 1, "adopter", 1, 2, false, null, 0);

    @AutoClose("shutdownNow")
    private final WorkflowServiceStubs stubs =
            WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                    .setTarget(TemporalServer.shared().address())
                    .build());

    private final String id = "record-" + UUID.randomUUID();
    private final TemporalBindingStore registry = new TemporalBindingStore(stubs, "default", id, Duration.ofMinutes(1));

    private WorkflowStub workflow() {
        return WorkflowClient.newInstance(stubs).newUntypedWorkflowStub(id);
    }

    @Test
    void of_the_writers_that_have_read_the_same_record_one_wins() {
        for (int round = 0; round < 3; round++) {
            NamespaceBinding.VersionedBinding read = registry.read();

            var writes = LongStream.range(10L * round, 10L * round + 4)
                    .mapToObj(beat -> CompletableFuture.supplyAsync(
                            () -> registry.replace(
                                    read, new NamespaceBinding("tables", "a", 0, "one", beat, 0, false, null, 0)),
                            Thread::startVirtualThread))
                    .toList();

            assertThat(writes.stream().map(CompletableFuture::join)).containsOnlyOnce(true);
        }
    }

    @Test
    void instance_that_stalled_after_its_read_cannot_undo_an_adoption() {
        registry.replace(registry.read(), OLD);
        NamespaceBinding.VersionedBinding stale = registry.read();
        assertThat(registry.replace(registry.read(), ADOPTED)).isTrue();

        assertThat(registry.replace(stale, OLD)).isFalse();

        assertThat(registry.read().owner()).isEqualTo(ADOPTED);
    }

    @Test
    void instance_that_stalled_in_the_middle_of_its_write_cannot_undo_an_adoption() {
        registry.replace(registry.read(), OLD);
        workflow().terminate("the first half of the stalled write");
        NamespaceBinding.VersionedBinding terminated = registry.read();
        assertThat(terminated.owner()).isEqualTo(OLD);
        assertThat(registry.replace(terminated, ADOPTED)).isTrue();
        workflow().terminate("the first half of a later write");

        assertThat(registry.replace(terminated, OLD)).isFalse();

        assertThat(registry.read().owner()).isEqualTo(ADOPTED);
    }

    @Test
    void instance_that_stalled_in_the_middle_of_its_write_cannot_undo_a_move() {
        var moved = new NamespaceBinding("tables", "b", 0, "mover", 1, 0, false, "token", 1);
        registry.replace(registry.read(), OLD);
        workflow().terminate("the first half of the stalled write");
        NamespaceBinding.VersionedBinding terminated = registry.read();
        assertThat(registry.replace(terminated, moved)).isTrue();
        workflow().terminate("the first half of a later write");

        assertThat(registry.replace(terminated, OLD)).isFalse();

        assertThat(registry.read().owner()).isEqualTo(moved);
    }

    @Test
    void all_servers_that_use_a_seal_learn_the_same_first_one_and_so_does_a_repeat() {
        var uses = Stream.of(OLD, ADOPTED, OLD, ADOPTED)
                .map(opener -> CompletableFuture.supplyAsync(
                        () -> registry.useSeal("token", opener), Thread::startVirtualThread))
                .toList();

        assertThat(uses.stream().map(CompletableFuture::join))
                .containsOnly(registry.useSeal("token", OLD))
                .containsOnly(registry.useSeal("token", ADOPTED));
    }

    @Test
    void record_has_the_attribute_that_keeps_it_out_of_the_lists() {
        registry.replace(registry.read(), OLD);

        assertThat(workflow()
                        .describe()
                        .getWorkflowExecutionInfo()
                        .getSearchAttributes()
                        .getIndexedFieldsMap())
                .containsKey("TemporalNamespaceDivision");
    }
}
