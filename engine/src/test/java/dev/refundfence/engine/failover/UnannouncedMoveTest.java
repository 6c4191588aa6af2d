package dev.refundfence.engine.failover;

import static dev.refundfence.engine.failover.FailoverMonitor.State.INTACT;
import static dev.refundfence.engine.failover.FailoverMonitor.State.ON_ANOTHER_SERVER;
import static dev.refundfence.engine.failover.FailoverMonitor.State.ORIGINAL_IN_USE;
import static dev.refundfence.engine.failover.FailoverMonitor.State.REPLACED;
import static dev.refundfence.engine.failover.FailoverMonitor.State.UNADOPTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.AnswerWord;
import dev.refundfence.engine.InMemoryBindingStore;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseSealedException;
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
@Tag("slow")
@Tag("mariadb")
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

    /** Temporal's record names the old server too. Only the first instance runs on. */
    private void addressLeadsToAnotherServer() {
        second.onShutdown();
        serverChanges();
        NamespaceBinding owner = Objects.requireNonNull(temporal.read().owner());
        oldServerRecords(owner.instance(), owner.beat());
    }

    private void oldServerRecords(String instance, long beat) {
        String tables = Objects.requireNonNull(temporal.read().owner()).tables();
        temporal.replace(
                temporal.read(), new NamespaceBinding(tables, "the old server", 0, instance, beat, 0, false, null, 0));
    }

    /** The first instance, for which a lease passes between any two checks. */
    private FailoverMonitor firstWithoutLease() {
        return new FailoverMonitor(
                store.transactions,
                temporal,
                new FailoverMonitor.Settings(Duration.ZERO, Duration.ofDays(30), Duration.ZERO, false));
    }

    private void assertAcknowledgesNothing() {
        assertThatThrownBy(store::payment).isInstanceOf(DatabaseSealedException.class);
    }

    @Test
    void copy_acknowledges_nothing_while_instances_on_the_original_answer() {
        addressLeadsToAnotherServer();
        FailoverMonitor onCopy = firstWithoutLease();

        for (int beat = 1; beat <= 2; beat++) {
            onCopy.check();
            assertAcknowledgesNothing();
            oldServerRecords("on the original", beat);
        }

        assertThat(onCopy.check().state()).isEqualTo(ORIGINAL_IN_USE);
        assertAcknowledgesNothing();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void outage_of_temporal_is_not_taken_for_the_silence_of_the_original(boolean stillReads) {
        addressLeadsToAnotherServer();
        FailoverMonitor onCopy = firstWithoutLease();
        onCopy.check();
        temporal.isAway = !stillReads;
        temporal.isReadOnly = stillReads;
        assertThatThrownBy(onCopy::check).isInstanceOf(NamespaceBinding.UnavailableException.class);
        temporal.isAway = false;
        temporal.isReadOnly = false;

        onCopy.check();

        assertAcknowledgesNothing();
    }

    /** Swaps two names in Temporal's record, so that the test's server plays "the copy" for an instance that uses this store. */
    private record SeenFromTheCopy(NamespaceBinding.BindingStore temporal, String realName)
            implements NamespaceBinding.BindingStore {

        private NamespaceBinding swap(NamespaceBinding owner) {
            String server = owner.server().equals(realName) ? "the copy" : realName;
            return new NamespaceBinding(
                    owner.tables(),
                    server,
                    owner.epoch(),
                    owner.instance(),
                    owner.beat(),
                    owner.transfers(),
                    owner.challenged(),
                    owner.seal(),
                    owner.moves());
        }

        @Override
        public NamespaceBinding.VersionedBinding read() {
            NamespaceBinding.VersionedBinding entry = temporal.read();
            return new NamespaceBinding.VersionedBinding(swap(Objects.requireNonNull(entry.owner())), entry);
        }

        @Override
        public boolean replace(NamespaceBinding.VersionedBinding read, NamespaceBinding owner) {
            return temporal.replace(
                    (NamespaceBinding.VersionedBinding) Objects.requireNonNull(read.version()), swap(owner));
        }

        @Override
        public NamespaceBinding useSeal(String token, NamespaceBinding opener) {
            return swap(temporal.useSeal(token, swap(opener)));
        }
    }

    private NamespaceBinding owner() {
        return Objects.requireNonNull(temporal.read().owner());
    }

    @Test
    void server_on_record_keeps_its_place_whoever_restarts_and_loses_it_only_by_silence() {
        var fromCopy = new SeenFromTheCopy(temporal, owner().server());
        store.asOwner("UPDATE database_identity SET server = 'restored'");
        var onCopy = new FailoverMonitor(ofSecond, fromCopy, firstWithoutLease().settings);
        onCopy.check();
        onCopy.check();
        FailoverMonitor restartedOnOriginal = firstWithoutLease();

        for (int round = 0; round < 3; round++) {
            var restartedOnCopy = new Transactions(store.pool);
            new FailoverMonitor(restartedOnCopy, fromCopy, first.settings).check();
            assertThat(restartedOnOriginal.check().state()).isEqualTo(UNADOPTED);

            assertAcknowledgesNothing();
            assertThat(restartedOnCopy.refusesCommits()).isFalse();
            assertThat(owner().challenged()).isTrue();
        }

        restartedOnOriginal.check();
        onCopy.check();

        assertThat(store.transactions.refusesCommits()).isFalse();
        assertThat(ofSecond.refusesCommits()).isTrue();
    }

    @Test
    void clone_or_restore_under_the_recorded_name_replaces_the_recorded_heartbeat_only_after_a_lease_of_silence() {
        NamespaceBinding ofOriginal = owner();
        store.asOwner("UPDATE heartbeats SET beat = 0 WHERE instance = '" + ofOriginal.instance() + "'");
        first.check();
        first.check();
        assertThat(owner()).isEqualTo(ofOriginal.withChallenge(0));

        FailoverMonitor later = firstWithoutLease();
        later.check();
        NamespaceBinding ours = later.check().ours();

        assertThat(owner()).isEqualTo(ours.withChallenge(0));
    }

    @Test
    void new_server_acknowledges_nothing_for_a_lease_unless_it_is_adopted() {
        addressLeadsToAnotherServer();
        first.check();
        first.check();
        temporal.isAway = true;
        assertThatThrownBy(first::check).isInstanceOf(NamespaceBinding.UnavailableException.class);
        temporal.isAway = false;
        assertAcknowledgesNothing();
        assertThat(first.pauseSendsIfDatabaseAwaitsOperator("ledger")).isTrue();

        assertThat(first.adopt(ADA, false)).isEqualTo(ON_ANOTHER_SERVER);

        assertThat(send(store.accepted())).isInstanceOf(BeginAnswer.Begun.class);
    }

    @Test
    void new_server_accepts_requests_after_a_lease_without_an_answer_and_its_adoption_doubts_none() {
        addressLeadsToAnotherServer();
        FailoverMonitor moved = firstWithoutLease();
        moved.check();
        moved.check();

        long queued = store.accepted();

        assertThat(first.adopt(ADA, false)).isEqualTo(ON_ANOTHER_SERVER);
        first.check();
        assertThat(send(queued)).isInstanceOf(BeginAnswer.Begun.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void original_needs_an_adoption_if_a_copy_may_have_acknowledged_something(boolean hasCopyTakenCommits) {
        addressLeadsToAnotherServer();
        FailoverMonitor onCopy = firstWithoutLease();
        String server = onCopy.check().ours().server();
        if (hasCopyTakenCommits) {
            onCopy.check();
            store.payment();
        }

        // From here on, the test's server plays the original, and the instance has been restarted.
        store.asOwner("UPDATE heartbeats SET beat = 1, server = '%s' WHERE instance = '%s'"
                .formatted(server, store.transactions.witnesses().instance()));
        store.asOwner("UPDATE database_identity SET unadopted = FALSE, server_changed_at = NULL, checked_until = NULL");

        assertThat(monitor(new Transactions(store.pool)).check().state())
                .isEqualTo(hasCopyTakenCommits ? UNADOPTED : INTACT);
    }

    @Test
    void move_that_no_instance_has_lived_through_is_a_loss() {
        first.onShutdown();
        second.onShutdown();
        serverChanges();

        assertThat(monitor(new Transactions(store.pool)).check().state()).isEqualTo(UNADOPTED);
    }
}
