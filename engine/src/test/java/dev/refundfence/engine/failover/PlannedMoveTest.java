package dev.refundfence.engine.failover;

import static dev.refundfence.engine.failover.FailoverMonitor.State.INTACT;
import static dev.refundfence.engine.failover.FailoverMonitor.State.ORIGINAL_IN_USE;
import static dev.refundfence.engine.failover.FailoverMonitor.State.SEALED;
import static dev.refundfence.engine.failover.FailoverMonitor.State.SEAL_MISSING;
import static dev.refundfence.engine.failover.FailoverMonitor.State.SEAL_USED;
import static dev.refundfence.engine.failover.FailoverMonitor.State.UNADOPTED;
import static dev.refundfence.engine.failover.PlannedMove.Destination.NEW_SERVER;
import static dev.refundfence.engine.failover.PlannedMove.Destination.RESTORED;
import static dev.refundfence.engine.failover.PlannedMove.Destination.SAME_SERVER;
import static dev.refundfence.engine.schema.Tables.COMMIT_COUNTERS;
import static dev.refundfence.engine.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.engine.schema.Tables.DATABASE_SEAL;
import static dev.refundfence.engine.schema.Tables.HEARTBEATS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.AnswerWord;
import dev.refundfence.engine.InMemoryBindingStore;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseChecks;
import dev.refundfence.engine.db.DatabaseSealedException;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.db.Seal.Phase;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.StandstillCause;
import dev.refundfence.engine.login.SsoAccounts;
import dev.refundfence.engine.types.BeginAnswer;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sealing and unsealing. The server's name is changed by hand here; {@code PlannedMoveIT} has two real servers. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class PlannedMoveTest {
    private static final AuditInfo ADA = new AuditInfo("ada", "upgrade to the next major version");

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final InMemoryBindingStore temporal = new InMemoryBindingStore();
    private final FailoverMonitor monitor = monitor(store.transactions);
    private final PlannedMove move = new PlannedMove(monitor);

    /** With every suspicion switched on, and a lease that no slow machine outlasts. */
    private FailoverMonitor monitor(Transactions process) {
        return new FailoverMonitor(
                process,
                temporal,
                new FailoverMonitor.Settings(Duration.ofMinutes(10), Duration.ofDays(30), Duration.ofHours(1), true));
    }

    private FailoverMonitor anotherInstance() {
        return monitor(new Transactions(store.pool));
    }

    private void seal() {
        assertThat(move.seal(ADA).seal().phase()).isEqualTo(Phase.SEALED);
    }

    private void copyToNewServer() {
        store.asOwner("UPDATE database_identity SET server = 'the old server'");
        store.asOwner("UPDATE database_seal SET sealed_server = 'the old server'");
    }

    private NamespaceBinding owner() {
        return Objects.requireNonNull(temporal.read().owner());
    }

    private NamespaceBinding onOtherServer(long beat) {
        return new NamespaceBinding(owner().tables(), "the other server", 0, "other", beat, 0, false, null, 0);
    }

    private BeginAnswer send(long job) {
        return store.begin(store.claimed(job), NextAction.SEND);
    }

    /** Returns what restores the tables that say which database this is. */
    private Runnable backUp() {
        List<String> statements =
                store.transactions.read(sql -> Stream.of(DATABASE_IDENTITY, DATABASE_SEAL, HEARTBEATS, COMMIT_COUNTERS)
                        .flatMap(table -> Stream.concat(
                                Stream.of("DELETE FROM " + table.getName()),
                                sql.selectFrom(table).fetch().stream()
                                        .map(row -> sql.renderInlined(
                                                DSL.insertInto(table).set(row.intoMap())))))
                        .toList());
        return () -> statements.forEach(store::asOwner);
    }

    @BeforeEach
    void start() {
        assertThat(monitor.check().state()).isEqualTo(INTACT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void move_and_its_calling_off_leave_no_refund_in_doubt_and_open_no_gap(boolean isMoved) {
        long queued = store.accepted();
        FailoverMonitor other = anotherInstance();
        other.check();
        seal();
        if (isMoved) {
            copyToNewServer();
        }
        assertThat(other.check().state()).isEqualTo(SEALED);
        assertThat(other.whyCannotSend()).isEqualTo(StandstillCause.DATABASE_SEALED);

        var unsealed = new PlannedMove(other).unseal(isMoved ? NEW_SERVER : SAME_SERVER, ADA);

        assertThat(unsealed.seal().phase()).isEqualTo(Phase.OPEN);
        assertThat(monitor.check().state()).isEqualTo(INTACT);
        assertThat(send(queued)).isInstanceOf(BeginAnswer.Begun.class);
        assertThat(send(store.accepted())).isInstanceOf(BeginAnswer.Begun.class);
        assertThat(owner().epoch())
                .as("a new epoch would stop batches and open gaps")
                .isZero();
        assertThat(owner().moves()).isEqualTo(1);
        assertThat(move.unseal(NEW_SERVER, ADA)).as("a repeated command").isEqualTo(unsealed);
    }

    @Test
    void seal_waits_for_the_call_in_flight_and_lets_no_other_begin() {
        Fence inFlight = store.sending();
        assertThat(move.seal(ADA).seal().phase()).isEqualTo(Phase.SEALING);

        long queued = store.accepted();
        assertThatThrownBy(() -> store.claim(queued)).isInstanceOf(DatabaseSealedException.class);
        store.answered(inFlight, NextAction.SEND, StoreFixture.succeeded(inFlight));
        store.writes.write(inFlight);

        seal();
        assertThat(store.rows.job(inFlight.jobId()).getState()).isEqualTo(RefundState.SUCCEEDED);
    }

    @Test
    void seal_does_not_wait_for_a_worker_that_has_died() {
        store.rows.leaseIsOver(store.sending().jobId());

        seal();
    }

    @Test
    void sealing_that_is_not_completed_lapses() {
        store.sending();
        move.seal(ADA);

        store.asOwner("UPDATE database_seal SET sealing_until = sealing_until - INTERVAL 31 SECOND");

        assertThat(move.status().seal().phase()).isEqualTo(Phase.OPEN);
        assertThat(send(store.accepted())).isInstanceOf(BeginAnswer.Begun.class);
    }

    @Test
    void nothing_is_sealed_before_temporal_has_the_token() {
        // The command's third transaction is the check that copies the token. Another writer overtakes that check.
        try (var sealing = Paused.at(PausePoint.COMMITTED, 2, () -> move.seal(ADA))) {
            temporal.replace(temporal.read(), owner());

            assertThat(sealing.goOn().seal().phase()).isEqualTo(Phase.SEALING);
        }
        seal();
    }

    @Test
    void database_that_may_have_lost_commits_is_not_sealed() {
        store.asOwner("UPDATE heartbeats SET beat = beat - 1");

        assertThatThrownBy(() -> move.seal(ADA)).isInstanceOf(MoveRefusedException.class);

        assertThat(move.status().seal().phase()).isEqualTo(Phase.OPEN);
    }

    @Test
    void instance_that_freezes_before_its_check_of_the_seal_cannot_cancel_afterwards() {
        long job = store.accepted();
        try (var frozen = Paused.at(PausePoint.ROW_LOCKED, () -> store.cancels.cancel(store.rows.key(job)))) {
            var operators = new PlannedMove(anotherInstance());
            assertThat(operators.seal(ADA).seal().phase()).isEqualTo(Phase.SEALED);

            assertThatThrownBy(frozen::goOn).hasCauseInstanceOf(DatabaseSealedException.class);
        }
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.READY);
    }

    @Test
    void instance_that_freezes_after_its_check_of_the_seal_holds_the_lock_that_the_seal_needs() {
        long job = store.accepted();
        try (var frozen = Paused.at(PausePoint.BEFORE_COMMIT, () -> store.cancels.cancel(store.rows.key(job)))) {
            boolean isFree = store.transactions.read(sql -> sql.selectFrom(DATABASE_SEAL)
                    .forUpdate()
                    .skipLocked()
                    .fetch()
                    .isNotEmpty());

            assertThat(isFree).isFalse();
            assertThat(frozen.goOn()).isInstanceOf(CancelAnswer.Cancelled.class);
        }
    }

    @Test
    void sealed_database_takes_no_write_but_lets_an_instance_start_and_stop_and_an_operator_log_in() {
        seal();

        assertThatThrownBy(store::payment).isInstanceOf(DatabaseSealedException.class);
        assertThatThrownBy(() -> store.transactions.write(sql -> sql.execute("DELETE FROM outbox_events")))
                .isInstanceOf(DatabaseSealedException.class);
        new DatabaseChecks(store.transactions, store.login()).run();
        assertThat(anotherInstance().check().state()).isEqualTo(SEALED);
        monitor.onShutdown();
        assertThat(new SsoAccounts(store.transactions, store.transactions, "https://issuer")
                        .recordClaimsAndGetRoles(
                                new SsoAccounts.Claims("7", "ada", List.of("approver"), Instant.ofEpochSecond(9))))
                .containsExactly("approver");
        assertThat(new PlannedMove(anotherInstance())
                        .unseal(SAME_SERVER, ADA)
                        .seal()
                        .phase())
                .isEqualTo(Phase.OPEN);
    }

    @Test
    void long_seal_during_which_all_instances_end_and_the_server_restarts_asks_no_question() {
        seal();
        copyToNewServer();
        store.asOwner("UPDATE heartbeats SET at = '2000-01-01', checked_at = at");
        FailoverMonitor next = anotherInstance();
        assertThat(next.check().state()).isEqualTo(SEALED);

        new PlannedMove(next).unseal(NEW_SERVER, ADA);

        assertThat(next.check().state()).isEqualTo(INTACT);
        assertThat(next.whyCannotSend()).isNull();
    }

    @Test
    void unsealing_is_refused_on_a_server_that_the_operator_does_not_expect() {
        seal();
        assertThatThrownBy(() -> move.unseal(NEW_SERVER, ADA)).hasMessageContaining("still leads to");

        copyToNewServer();

        assertThatThrownBy(() -> move.unseal(SAME_SERVER, ADA)).hasMessageContaining("leads to another server");
    }

    @Test
    void of_two_servers_that_show_the_token_only_one_is_unsealed() {
        seal();

        temporal.useSeal(Objects.requireNonNull(move.status().seal().token()), onOtherServer(1));

        assertThatThrownBy(() -> move.unseal(SAME_SERVER, ADA))
                .hasMessageContaining("was unsealed on server the other server");
        assertThat(move.status().seal().phase()).isEqualTo(Phase.SEALED);
    }

    @Test
    void unsealing_that_dies_after_it_has_used_the_token_is_repeated_on_another_instance() {
        seal();
        copyToNewServer();
        var counters = store.transactions.read(sql -> sql.fetch(COMMIT_COUNTERS));
        var first = new PlannedMove(anotherInstance());
        Paused.dyingAfter(2, () -> first.unseal(NEW_SERVER, ADA).seal().phase() == Phase.OPEN);
        assertThat(move.status().seal().phase()).isEqualTo(Phase.SEALED);
        var countersAfter = store.transactions.read(sql -> sql.fetch(COMMIT_COUNTERS));
        assertThat(countersAfter).as("the seal's digest covers these").isEqualTo(counters);

        assertThat(new PlannedMove(anotherInstance())
                        .unseal(NEW_SERVER, ADA)
                        .seal()
                        .phase())
                .isEqualTo(Phase.OPEN);
    }

    @Test
    void backup_of_the_sealed_database_is_unsealed_only_as_restored_and_then_waits_for_an_adoption() {
        long job = store.accepted();
        seal();
        Runnable restore = backUp();
        move.unseal(SAME_SERVER, ADA);
        restore.run();
        FailoverMonitor nextWeek = anotherInstance();
        assertThat(nextWeek.check().state()).isEqualTo(SEAL_USED);

        assertThatThrownBy(() -> new PlannedMove(nextWeek).unseal(SAME_SERVER, ADA))
                .hasMessageContaining("Temporal does not hold");
        new PlannedMove(nextWeek).unseal(RESTORED, ADA);

        assertThat(nextWeek.adopt(ADA, true)).isEqualTo(UNADOPTED);
        monitor.check();
        assertThat(send(job)).satisfies(AnswerWord.stoppedBy(StopReason.LOOK_UP_FIRST));
    }

    @Test
    void seal_that_temporal_has_forgotten_proves_nothing_and_restored_means_a_loss_even_without_a_witness() {
        seal();
        temporal.empty();
        assertThatThrownBy(() -> move.unseal(SAME_SERVER, ADA)).hasMessageContaining("Temporal does not hold");

        move.unseal(RESTORED, ADA);

        assertThat(monitor.check().state()).isEqualTo(UNADOPTED);
    }

    @Test
    void no_lease_is_renewed_until_the_token_has_left_temporal() {
        seal();
        // The command's third commit is its last check, which then loses the race for Temporal's record.
        try (var unsealing = Paused.at(PausePoint.COMMITTED, 2, () -> move.unseal(SAME_SERVER, ADA))) {
            temporal.replace(temporal.read(), owner());
            unsealing.goOn();
        }
        assertThat(monitor.holdsLease()).isFalse();

        monitor.check();

        assertThat(owner().seal()).isNull();
        assertThat(monitor.holdsLease()).isTrue();
    }

    @Test
    void copy_without_the_token_is_not_unsealed_and_starts_no_instance() {
        Runnable restore = backUp();
        seal();
        restore.run();
        copyToNewServer();

        assertThatThrownBy(() -> move.unseal(NEW_SERVER, ADA)).hasMessageContaining("does not show the seal");

        assertThat(anotherInstance().check().state()).isEqualTo(SEAL_MISSING);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE heartbeats SET beat = 0",
                "DELETE FROM refund_attempts",
                "UPDATE database_identity SET server = 'restored'"
            })
    void copy_with_the_token_is_not_unsealed_if_it_lacks_a_witness_or_is_marked_as_restored(String flaw) {
        store.rows.leaseIsOver(store.sending().jobId());
        seal();
        copyToNewServer();

        store.asOwner(flaw);

        assertThatThrownBy(() -> move.unseal(NEW_SERVER, ADA)).hasMessageContaining("lacks an earlier commit");
    }

    /** Seals the old server, and leads the instances to a copy from before the seal. Returns what leads them back. */
    private Runnable switchToCopyWithoutSeal() {
        Runnable copy = backUp();
        seal();
        Runnable original = backUp();
        copy.run();
        copyToNewServer();
        NamespaceBinding sealed = owner();
        temporal.replace(
                temporal.read(),
                new NamespaceBinding(
                        sealed.tables(),
                        "the old server",
                        0,
                        sealed.instance(),
                        sealed.beat(),
                        0,
                        false,
                        sealed.seal(),
                        0));
        return original;
    }

    @Test
    void no_instance_starts_on_a_copy_without_the_seal_so_the_move_can_be_called_off() {
        Runnable goBack = switchToCopyWithoutSeal();

        FailoverMonitor.CheckResult start = anotherInstance().check();

        assertThat(start.state()).isEqualTo(SEAL_MISSING);
        assertThat(start.isUsable()).isFalse();
        goBack.run();
        assertThat(move.unseal(SAME_SERVER, ADA).seal().phase()).isEqualTo(Phase.OPEN);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void after_the_unsealing_instances_start_on_a_copy_without_the_seal_only_if_it_is_marked_as_restored(
            boolean isMoved) {
        switchToCopyWithoutSeal();
        String server = isMoved ? "the new server" : owner().server();
        temporal.replace(
                temporal.read(), new NamespaceBinding(owner().tables(), server, 0, "other", 1, 0, false, null, 1));

        assertThat(anotherInstance().check().state()).isEqualTo(SEAL_MISSING);

        store.asOwner("UPDATE database_identity SET server = 'restored'");
        assertThat(anotherInstance().adopt(ADA, true)).isEqualTo(UNADOPTED);
    }

    @Test
    void replica_that_has_the_unsealing_and_lacks_later_commits_can_be_adopted() {
        seal();
        move.unseal(SAME_SERVER, ADA);
        copyToNewServer();
        temporal.replace(
                temporal.read(),
                new NamespaceBinding(owner().tables(), "the old server", 0, "other", 1, 0, false, null, 1));

        assertThat(anotherInstance().adopt(ADA, true)).isEqualTo(UNADOPTED);
    }

    @Test
    void check_of_another_server_holds_no_lock_while_it_waits_for_temporal() {
        FailoverMonitor unaware = instanceThatMissesTheSeal();
        copyToNewServer();
        temporal.duringRead = () -> store.asOwner("SELECT id FROM database_identity FOR UPDATE NOWAIT");

        assertThat(unaware.check().state()).isEqualTo(UNADOPTED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void instance_that_has_seen_the_seal_never_writes_to_a_copy_without_it(boolean isCalledOffFirst) {
        Runnable goBack = switchToCopyWithoutSeal();
        Runnable toCopy = backUp();
        if (isCalledOffFirst) {
            goBack.run();
            new PlannedMove(anotherInstance()).unseal(SAME_SERVER, ADA);
            toCopy.run();
        }

        FailoverMonitor.CheckResult found = monitor.check();

        assertThatThrownBy(store::payment).isInstanceOf(DatabaseSealedException.class);
        assertThat(found.state()).isEqualTo(SEAL_MISSING);
        assertThat(owner().challenged()).as("the seal is void").isFalse();
    }

    @Test
    void instance_that_has_seen_the_seal_writes_to_the_unsealed_server_whose_clock_is_behind() {
        seal();
        copyToNewServer();
        store.asOwner("UPDATE database_seal SET sealed_at = sealed_at + INTERVAL 10 MINUTE");
        monitor.check();

        new PlannedMove(anotherInstance()).unseal(NEW_SERVER, ADA);

        assertThat(monitor.check().state()).isEqualTo(INTACT);
        store.payment();
    }

    @Test
    void copy_without_the_seal_can_be_marked_as_restored_and_adopted() {
        switchToCopyWithoutSeal();

        store.asOwner("UPDATE database_identity SET server = 'restored'");

        assertThat(anotherInstance().adopt(ADA, true)).isEqualTo(UNADOPTED);
    }

    /** An instance whose last check was on the old server, before the sealing. */
    private FailoverMonitor instanceThatMissesTheSeal() {
        FailoverMonitor unaware = anotherInstance();
        unaware.check();
        unaware.transactions.setCheckedServer(new Transactions.CheckedServer("the old server", null, false));
        return unaware;
    }

    private static int write(FailoverMonitor instance) {
        return instance.transactions.write(sql -> sql.execute("UPDATE payments SET marked_disputed = FALSE"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void instance_that_has_missed_the_seal_never_writes_to_a_copy_without_it(boolean isCalledOffFirst) {
        FailoverMonitor unaware = instanceThatMissesTheSeal();
        Runnable goBack = switchToCopyWithoutSeal();
        assertThatThrownBy(() -> write(unaware)).isInstanceOf(DatabaseSealedException.class);
        temporal.isAway = true;
        assertThatThrownBy(unaware::check).isInstanceOf(NamespaceBinding.UnavailableException.class);
        assertThatThrownBy(() -> write(unaware)).isInstanceOf(DatabaseSealedException.class);
        temporal.isAway = false;
        if (isCalledOffFirst) {
            Runnable toCopy = backUp();
            goBack.run();
            move.unseal(SAME_SERVER, ADA);
            toCopy.run();
        }

        assertThat(unaware.check().state()).isEqualTo(SEAL_MISSING);

        assertThatThrownBy(() -> write(unaware)).isInstanceOf(DatabaseSealedException.class);
        assertThat(owner().challenged()).as("the seal is void").isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void instance_writes_again_after_its_check_of_the_server_of_a_move_or_a_failover(boolean isPlanned) {
        FailoverMonitor unaware = instanceThatMissesTheSeal();
        if (isPlanned) {
            seal();
            copyToNewServer();
            move.unseal(NEW_SERVER, ADA);
        } else {
            copyToNewServer();
        }
        store.payment();

        assertThat(unaware.check().state()).isEqualTo(isPlanned ? INTACT : UNADOPTED);

        assertThat(write(unaware)).isPositive();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void database_needs_an_adoption_if_a_copy_is_unsealed_as_restored_during_or_after_its_unsealing(boolean isDuring) {
        seal();
        Runnable toCopy = backUp();
        if (isDuring) {
            // Stops just after its second commit, which opens the database.
            Paused.dyingAfter(3, () -> move.unseal(SAME_SERVER, ADA).seal().phase() == Phase.OPEN);
        } else {
            move.unseal(SAME_SERVER, ADA);
        }
        Runnable toDatabase = backUp();
        toCopy.run();
        new PlannedMove(anotherInstance()).unseal(RESTORED, ADA);
        toDatabase.run();

        assertThat(monitor.check().state()).isEqualTo(UNADOPTED);

        monitor.adopt(ADA, true);
        assertThat(monitor.check().state()).isEqualTo(INTACT);
    }

    @Test
    void move_is_not_called_off_after_an_instance_has_run_on_a_copy_that_is_marked_as_restored() {
        Runnable goBack = switchToCopyWithoutSeal();
        store.asOwner("UPDATE database_identity SET server = 'restored'");
        assertThat(anotherInstance().check().state()).isEqualTo(UNADOPTED);
        goBack.run();
        FailoverMonitor restarted = anotherInstance();

        assertThatThrownBy(() -> new PlannedMove(restarted).unseal(SAME_SERVER, ADA))
                .hasMessageContaining("a copy that was not sealed");

        new PlannedMove(restarted).unseal(RESTORED, ADA);
        assertThat(restarted.adopt(ADA, true)).isEqualTo(UNADOPTED);
    }

    @ParameterizedTest
    @EnumSource(names = {"RESTORED", "SAME_SERVER"})
    void backup_is_not_unsealed_after_an_unsealing_whose_last_check_never_reached_temporal(
            PlannedMove.Destination first) {
        seal();
        Runnable restore = backUp();
        // Dies just after its second commit, which opens the database.
        Paused.dyingAfter(3, () -> move.unseal(first, ADA).seal().phase() == Phase.OPEN);
        assertThat(move.status().seal().phase()).isEqualTo(Phase.OPEN);
        restore.run();
        store.asOwner("DELETE FROM operator_actions WHERE action = 'unseal_database'");

        assertThatThrownBy(() -> new PlannedMove(anotherInstance()).unseal(SAME_SERVER, ADA))
                .hasMessageContaining(first == RESTORED ? "a copy that was not sealed" : "another copy");
    }

    @Test
    void server_that_cannot_commit_leaves_the_token_to_another() {
        seal();
        copyToNewServer();

        Paused.dyingAfter(0, () -> move.unseal(NEW_SERVER, ADA).seal().phase() == Phase.OPEN);

        assertThat(temporal.useSeal(Objects.requireNonNull(owner().seal()), onOtherServer(1)))
                .isEqualTo(onOtherServer(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restarted_instance_does_not_unseal_a_dump_whose_loading_broke_off(boolean lacksTransfer) {
        store.accepted();
        seal();
        copyToNewServer();
        if (lacksTransfer) {
            NamespaceBinding sealed = owner();
            temporal.replace(
                    temporal.read(),
                    new NamespaceBinding(
                            sealed.tables(),
                            sealed.server(),
                            0,
                            sealed.instance(),
                            sealed.beat(),
                            1,
                            false,
                            sealed.seal(),
                            0));
        } else {
            store.asOwner("DELETE FROM refund_transitions");
        }

        assertThatThrownBy(() -> new PlannedMove(anotherInstance()).unseal(NEW_SERVER, ADA))
                .hasMessageContaining("lacks an earlier commit");
    }

    @Test
    void dump_that_lacks_the_last_of_one_callers_payments_is_not_unsealed() {
        store.payment();
        store.payment();
        seal();
        copyToNewServer();

        store.asOwner("DELETE FROM payments ORDER BY caller DESC, payment_id DESC LIMIT 1");

        assertThatThrownBy(() -> move.unseal(NEW_SERVER, ADA)).hasMessageContaining("lacks an earlier commit");
    }

    @Test
    void open_database_is_not_unsealed_as_restored() {
        assertThatThrownBy(() -> move.unseal(RESTORED, ADA)).hasMessageContaining("mark it as restored");
    }

    @Test
    void instance_that_stays_on_the_old_server_after_the_move_stops() {
        seal();

        temporal.replace(temporal.read(), onOtherServer(1));
        assertThat(monitor.check().state()).isEqualTo(SEAL_USED);
        assertThat(monitor.check().state()).isEqualTo(SEAL_USED);
        temporal.replace(temporal.read(), onOtherServer(2));

        assertThat(monitor.check().state()).isEqualTo(ORIGINAL_IN_USE);
    }
}
