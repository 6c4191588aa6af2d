package dev.refundfence.engine.failover;

import static dev.refundfence.engine.failover.FailoverMonitor.State.INTACT;
import static dev.refundfence.engine.failover.FailoverMonitor.State.ON_ANOTHER_SERVER;
import static dev.refundfence.engine.failover.FailoverMonitor.State.REPLACED;
import static dev.refundfence.engine.failover.FailoverMonitor.State.UNADOPTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.AnswerWord;
import dev.refundfence.engine.InMemoryBindingStore;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.types.BeginAnswer;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The server changes without a seal. Its adoption leaves no refund in doubt if every instance finds all its commits there. */
@Tag("service")
class UnannouncedMoveTest {
    private static final AuditInfo ADA = new AuditInfo("ada", "the old server is stopped");

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final InMemoryBindingStore temporal = new InMemoryBindingStore();
    private final Transactions ofSecond = new Transactions(store.pool);
    private final FailoverMonitor first = monitor(store.transactions);
    private final FailoverMonitor second = monitor(ofSecond);

    private FailoverMonitor monitor(Transactions process) {
        return new FailoverMonitor(
                process,
                temporal,
                new FailoverMonitor.Settings(Duration.ofMinutes(10), Duration.ofDays(30), Duration.ofHours(1), false));
    }

    private void serverChanges() {
        store.asOwner("UPDATE database_identity SET server = 'the old server'");
        store.asOwner("UPDATE heartbeats SET server = 'the old server'");
    }

    private void minutesPass(int minutes) {
        store.asOwner("UPDATE heartbeats SET at = at - INTERVAL %d MINUTE".formatted(minutes));
        store.asOwner("UPDATE database_identity SET server_changed_at = server_changed_at - INTERVAL %d MINUTE"
                .formatted(minutes));
    }

    private BeginAnswer send(long job) {
        return store.begin(store.claimed(job), NextAction.SEND);
    }

    private String identity() {
        return store.transactions.read(sql ->
                sql.fetchSingle("SELECT * FROM database_identity").intoList().toString());
    }

    @BeforeEach
    void start() {
        first.check();
        second.check();
    }

    @Test
    void adoption_waits_for_all_instances_and_then_leaves_no_trace_but_the_count_of_moves() {
        long queued = store.accepted();
        String before = identity();
        serverChanges();
        assertThat(first.check().state()).isEqualTo(ON_ANOTHER_SERVER);
        assertThat(send(store.accepted())).satisfies(AnswerWord.stoppedBy(StopReason.DATABASE_IN_DOUBT));
        assertThatThrownBy(() -> first.adopt(ADA, true)).isInstanceOf(MoveRefusedException.class);
        second.check();

        assertThat(first.adopt(ADA, false)).isEqualTo(ON_ANOTHER_SERVER);

        assertThat(second.check().state()).isEqualTo(INTACT);
        store.asOwner("UPDATE database_identity SET moves = moves - 1");
        assertThat(identity()).isEqualTo(before);
        assertThat(send(queued)).isInstanceOf(BeginAnswer.Begun.class);
    }

    @Test
    void commit_that_only_the_second_instance_misses_makes_it_a_loss() {
        long queued = store.accepted();
        ofSecond.write(sql -> sql.execute("UPDATE payments SET marked_disputed = FALSE"));
        store.asOwner("DELETE FROM commit_counters WHERE instance = '"
                + ofSecond.witnesses().instance() + "'");
        serverChanges();
        assertThat(first.check().state()).isEqualTo(ON_ANOTHER_SERVER);

        assertThat(second.check().state()).isEqualTo(UNADOPTED);

        assertThat(first.adopt(ADA, true)).isEqualTo(UNADOPTED);
        assertThat(send(queued)).satisfies(AnswerWord.stoppedBy(StopReason.LOOK_UP_FIRST));
        assertThat(store.transactions.<Object>read(sql ->
                        sql.fetchValue("SELECT COUNT(*) FROM database_identity WHERE lost_from < cancels_lost_until")))
                .isEqualTo(1L);
    }

    @Test
    void instance_that_does_not_come_back_makes_it_a_loss_however_long_the_outage_was() {
        minutesPass(11);
        serverChanges();
        first.check();
        assertThatThrownBy(() -> first.adopt(ADA, true)).isInstanceOf(MoveRefusedException.class);

        minutesPass(11);

        assertThat(first.check().state()).isEqualTo(UNADOPTED);
    }

    @Test
    void silent_instance_is_not_written_off_while_it_is_waited_for() {
        serverChanges();
        first.check();
        store.asOwner("UPDATE database_identity SET server_changed_at = server_changed_at + INTERVAL 1 DAY");
        var withoutLease = new FailoverMonitor.Settings(Duration.ZERO, Duration.ofDays(30), Duration.ZERO, false);

        new FailoverMonitor(store.transactions, temporal, withoutLease).check();

        assertThatThrownBy(() -> first.adopt(ADA, true)).isInstanceOf(MoveRefusedException.class);
    }

    @Test
    void no_instance_starts_on_the_old_primary_after_the_adoption() {
        second.onShutdown();
        serverChanges();
        first.adopt(ADA, false);
        NamespaceBinding owner = Objects.requireNonNull(temporal.read().owner());

        // From here on, the test's server plays the old primary.
        temporal.replace(
                temporal.read(),
                new NamespaceBinding(
                        owner.tables(), "the new server", owner.epoch(), "other", 1, 0, false, null, owner.moves()));
        store.asOwner("UPDATE database_identity SET moves = 0");

        assertThat(monitor(new Transactions(store.pool)).check().state()).isEqualTo(REPLACED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void instance_that_was_written_off_makes_it_a_loss_for_an_hour(boolean isRecent) {
        // No wait for a restart of the server may keep the instance from being written off.
        var withoutLease = new FailoverMonitor.Settings(Duration.ZERO, Duration.ofDays(30), Duration.ZERO, false);
        new FailoverMonitor(store.transactions, temporal, withoutLease).check();
        if (!isRecent) {
            store.asOwner("UPDATE heartbeats SET written_off_at = written_off_at - INTERVAL 61 MINUTE");
        }
        serverChanges();
        first.check();

        minutesPass(11);

        assertThat(first.check().state()).isEqualTo(isRecent ? UNADOPTED : ON_ANOTHER_SERVER);
    }

    @Test
    void instance_that_has_stopped_in_order_is_not_waited_for() {
        second.onShutdown();
        serverChanges();

        assertThat(first.adopt(ADA, false)).isEqualTo(ON_ANOTHER_SERVER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"marked as restored", "temporal is empty", "long gap"})
    void other_doubt_makes_it_a_loss(String doubt) {
        second.onShutdown();
        serverChanges();
        assertThat(first.check().state()).isEqualTo(ON_ANOTHER_SERVER);

        switch (doubt) {
            case "marked as restored" -> store.asOwner("UPDATE database_identity SET server = 'restored'");
            case "temporal is empty" -> temporal.empty();
            default -> minutesPass(70);
        }

        assertThat(first.check().state()).isEqualTo(UNADOPTED);
    }

    @Test
    void move_that_no_instance_has_lived_through_is_a_loss() {
        first.onShutdown();
        second.onShutdown();
        serverChanges();

        assertThat(monitor(new Transactions(store.pool)).check().state()).isEqualTo(UNADOPTED);
    }
}
