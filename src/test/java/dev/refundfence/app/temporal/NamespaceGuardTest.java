package dev.refundfence.app.temporal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.engine.InMemoryBindingStore;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.engine.failover.NamespaceBinding;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Queue;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which instances may start and go on. {@link TemporalBindingStoreTest} has a real Temporal. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class NamespaceGuardTest {
    @AutoClose
    private final StoreFixture production = StoreFixture.shared();

    private final InMemoryBindingStore record = new InMemoryBindingStore();
    private final Queue<Status> failuresOfReads = new ArrayDeque<>();

    private final NamespaceBinding.BindingStore temporal = new NamespaceBinding.BindingStore() {
        @Override
        public NamespaceBinding.VersionedBinding read() {
            if (!failuresOfReads.isEmpty()) {
                throw new NamespaceBinding.UnavailableException(
                        "a failure", failuresOfReads.remove().asRuntimeException());
            }
            return record.read();
        }

        @Override
        public boolean replace(NamespaceBinding.VersionedBinding read, NamespaceBinding owner) {
            return record.replace(read, owner);
        }

        @Override
        public NamespaceBinding useSeal(String token, NamespaceBinding opener) {
            return record.useSeal(token, opener);
        }
    };

    private NamespaceGuard started(StoreFixture database) throws InterruptedException {
        var times = new FailoverMonitor.Settings(Duration.ofHours(1), Duration.ofDays(30), Duration.ZERO, false);
        var owner = new NamespaceGuard(
                new FailoverMonitor(new Transactions(database.pool), temporal, times), "default", Set.of("ledger"));
        owner.bindNamespaceOrRefuseStart(Duration.ZERO);
        return owner;
    }

    @Test
    void namespace_has_one_database_and_is_handed_over_only_by_a_person() throws InterruptedException {
        try (StoreFixture staging = StoreFixture.shared()) {
            NamespaceGuard running = started(production);
            started(production);
            assertThatThrownBy(() -> started(staging)).hasMessageContaining("TEMPORAL_NAMESPACE");

            record.empty();
            started(staging);

            assertThat(running.recheckNamespaceNotTaken()).isFalse();
        }
    }

    @Test
    void failover_while_no_instance_runs_lets_one_start_with_sends_paused() throws InterruptedException {
        started(production);
        production.rows.execute("UPDATE database_identity SET server = 'the old primary'");

        assertThat(started(production).recheckNamespaceNotTaken()).isTrue();

        assertThat(new ProviderControls(production.transactions).get("ledger").pauseReason())
                .isEqualTo("database_changed");
    }

    @Test
    void start_waits_for_a_slow_temporal_and_blames_permissions_only_if_they_are_denied() throws InterruptedException {
        failuresOfReads.addAll(Collections.nCopies(6, Status.DEADLINE_EXCEEDED));
        started(production);
        assertThat(record.read().owner()).isNotNull();

        failuresOfReads.add(Status.PERMISSION_DENIED);
        assertThatThrownBy(() -> started(production)).hasMessageContaining("Allow this client");
    }
}
