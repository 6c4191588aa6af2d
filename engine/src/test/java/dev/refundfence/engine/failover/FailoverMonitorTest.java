package dev.refundfence.engine.failover;

import static dev.refundfence.engine.failover.FailoverMonitor.State.INTACT;
import static dev.refundfence.engine.failover.FailoverMonitor.State.ORIGINAL_IN_USE;
import static dev.refundfence.engine.failover.FailoverMonitor.State.REPLACED;
import static dev.refundfence.engine.failover.FailoverMonitor.State.UNADOPTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.AnswerWord;
import dev.refundfence.engine.InMemoryBindingStore;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.engine.dispatch.StandstillCause;
import dev.refundfence.engine.types.BeginAnswer;
import dev.refundfence.engine.types.BeginAnswer.Begun;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How a loss is noticed. Rows are changed by hand here; {@code LossyFailoverIT} has real servers. */
@Tag("service")
class FailoverMonitorTest {
    private static final AuditInfo ADA = new AuditInfo("ada", "the old primary is gone");
    private static final Consumer<BeginAnswer> CHANGED = AnswerWord.stoppedBy(StopReason.DATABASE_IN_DOUBT);
    private static final String REWIND = "UPDATE heartbeats SET beat = beat - 1";
    private static final String PROMOTE = "UPDATE database_identity SET server = 'the old primary'";

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final InMemoryBindingStore registry = new InMemoryBindingStore();
    private final FailoverMonitor watch = watch(store.transactions, Duration.ofHours(1));

    private FailoverMonitor watch(Transactions process, Duration lease) {
        return new FailoverMonitor(
                process, registry, new FailoverMonitor.Settings(lease, Duration.ofDays(30), Duration.ZERO, false));
    }

    private FailoverMonitor anotherInstance() {
        return watch(new Transactions(store.pool), Duration.ofHours(1));
    }

    private BeginAnswer send() {
        return store.begin(store.held(), NextAction.SEND);
    }

    private CancelAnswer cancel() {
        return store.cancels.cancel(store.rows.key(store.accepted()));
    }

    private NamespaceBinding owner() {
        return Objects.requireNonNull(registry.read().owner());
    }

    @BeforeEach
    void start() {
        assertThat(watch.check().state()).isEqualTo(INTACT);
    }

    @Test
    void instances_on_one_database_send_and_cancel() {
        for (int i = 0; i < 6; i++) {
            assertThat(send()).isInstanceOf(Begun.class);
            assertThat(anotherInstance().check().state()).isEqualTo(INTACT);
            assertThat(watch.check().state()).isEqualTo(INTACT);
        }
        assertThat(cancel()).isInstanceOf(CancelAnswer.Cancelled.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {PROMOTE, REWIND, "UPDATE refund_attempts SET called_at = NULL"})
    void sign_of_a_loss_stops_sends_and_cancels_before_any_check_but_no_look_up(String loss) {
        Fence sent = store.sending();
        store.rows.execute(loss);

        assertThat(send()).satisfies(CHANGED);
        assertThat(cancel()).isInstanceOf(CancelAnswer.InProgress.class);
        assertThat(store.begin(store.takenOver(sent), NextAction.RECONCILE)).isInstanceOf(Begun.class);
        assertThat(watch.check().state()).isEqualTo(UNADOPTED);
        assertThat(anotherInstance().check().state()).isEqualTo(UNADOPTED);
    }

    @Test
    void instance_that_freezes_in_its_check_keeps_no_other_from_checking() {
        try (var frozen = Paused.at(PausePoint.BEFORE_COMMIT, watch::check)) {
            assertThat(anotherInstance().check().state()).isEqualTo(INTACT);
            frozen.goOn();
        }
    }

    @Test
    void rewind_while_no_instance_runs_is_noticed_by_the_registry() {
        store.rows.execute(REWIND);

        assertThat(anotherInstance().check().state()).isEqualTo(UNADOPTED);
    }

    @Test
    void noticed_loss_stops_sends_although_the_next_heartbeat_has_mended_its_witness() {
        store.rows.execute(REWIND);
        watch.check();

        assertThat(watch.check().state()).isEqualTo(UNADOPTED);
        assertThat(send()).satisfies(CHANGED);
    }

    @Test
    void adoption_by_one_instance_voids_the_witnesses_of_all() {
        store.sending();
        store.rows.execute("UPDATE refund_attempts SET called_at = NULL");
        watch.check();

        assertThat(anotherInstance().adopt(ADA, true)).isEqualTo(UNADOPTED);

        assertThat(watch.check().state()).isEqualTo(INTACT);
        assertThat(send()).satisfies(AnswerWord.stoppedBy(StopReason.LOOK_UP_FIRST));
        assertThat(owner().epoch()).isEqualTo(1);
    }

    @Test
    void old_primary_is_refused_once_another_server_is_adopted() {
        Object lastBeat = store.transactions.read(sql -> sql.fetchValue("SELECT MAX(at) FROM heartbeats"));
        registry.replace(
                registry.read(),
                new NamespaceBinding(owner().tables(), "the replica", 1, "other", 1, 0, false, null, 0));

        assertThat(watch.check().state()).isEqualTo(REPLACED);
        assertThat(send()).satisfies(AnswerWord.stoppedBy(StopReason.DATABASE_IN_DOUBT));
        assertThat(watch.adopt(ADA, true)).isEqualTo(REPLACED);
        assertThat(store.transactions.<Object>read(sql -> sql.fetchValue("SELECT MAX(at) FROM heartbeats")))
                .as("its last sign of life")
                .isEqualTo(lastBeat);
        assertThat(owner().server()).isEqualTo("the replica");
    }

    @Test
    void restore_from_before_an_adoption_is_adopted_in_a_later_epoch() {
        store.rows.execute(PROMOTE);
        watch.adopt(ADA, true);
        assertThat(watch.adopt(ADA, true)).as("a repeated command").isEqualTo(INTACT);
        store.rows.execute("UPDATE database_identity SET epoch = 0");
        assertThat(send()).satisfies(CHANGED);
        FailoverMonitor restarted = anotherInstance();
        assertThat(restarted.check().state()).isEqualTo(UNADOPTED);
        assertThatThrownBy(() -> restarted.adopt(ADA, false))
                .isInstanceOf(FailoverMonitor.TransfersLostException.class);

        restarted.adopt(ADA, true);

        assertThat(owner().epoch()).isEqualTo(2);
    }

    @Test
    void copy_is_refused_while_instances_write_to_the_original() {
        store.rows.execute(PROMOTE);
        assertThat(watch.check().state()).isEqualTo(UNADOPTED);

        assertThat(owner().challenged()).isTrue();
        originalBeats(1);
        assertThat(watch.check().state())
                .as("the answer of an instance that is just moving here")
                .isEqualTo(UNADOPTED);
        assertThat(watch.check().state()).isEqualTo(UNADOPTED);
        originalBeats(2);

        assertThat(watch.check().state()).isEqualTo(ORIGINAL_IN_USE);
        assertThat(watch.adopt(ADA, true)).isEqualTo(ORIGINAL_IN_USE);
    }

    private void originalBeats(long beat) {
        registry.replace(
                registry.read(),
                new NamespaceBinding(owner().tables(), "the old primary", 0, "other", beat, 0, false, null, 0));
    }

    @Test
    void instance_without_a_recent_check_neither_sends_nor_cancels() {
        watch(store.transactions, Duration.ZERO).check();

        assertThat(send()).satisfies(AnswerWord.stoppedBy(StopReason.DATABASE_IN_DOUBT));
        assertThat(cancel()).isInstanceOf(CancelAnswer.InProgress.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void heartbeat_that_the_registry_does_not_take_renews_no_lease(boolean isChallenged) {
        if (isChallenged) {
            registry.replace(registry.read(), owner().withChallenge(0));
        }
        FailoverMonitor unheard = anotherInstance();
        registry.isReadOnly = true;

        assertThatThrownBy(unheard::check).isInstanceOf(NamespaceBinding.UnavailableException.class);

        assertThat(unheard.whyCannotSend()).isEqualTo(StandstillCause.TEMPORAL_UNREACHABLE);
    }

    @Test
    void restore_of_a_copy_from_an_idle_time_is_noticed_after_all_instances_were_killed() {
        Object beatOfCopy = store.transactions.read(sql -> sql.fetchValue("SELECT beat FROM heartbeats"));
        watch.check();
        assertThat(cancel()).isInstanceOf(CancelAnswer.Cancelled.class);

        store.rows.execute("UPDATE heartbeats SET beat = " + beatOfCopy);

        assertThat(anotherInstance().check().state()).isEqualTo(UNADOPTED);
    }

    @Test
    void loss_of_a_cancel_from_just_before_an_orderly_stop_is_noticed() {
        Object beatOfBackup = store.transactions.read(sql -> sql.fetchValue("SELECT beat FROM heartbeats"));
        cancel();
        watch.onShutdown();
        store.rows.execute("UPDATE heartbeats SET beat = " + beatOfBackup);

        assertThat(anotherInstance().check().state()).isEqualTo(UNADOPTED);
    }

    @Test
    void instance_stops_in_order_without_temporal() {
        cancel();
        registry.isAway = true;

        assertThatThrownBy(watch::onShutdown).isInstanceOf(NamespaceBinding.UnavailableException.class);

        assertThat(store.transactions.<Object>read(sql -> sql.fetchValue("SELECT COUNT(*) FROM heartbeats WHERE gone")))
                .isEqualTo(1L);
    }

    @Test
    void next_check_of_the_original_answers_a_challenge() {
        registry.replace(registry.read(), owner().withChallenge(0));

        watch.check();

        assertThat(owner().challenged()).isFalse();
    }

    @Test
    void lost_record_renews_no_lease_before_an_adopted_database_could_restore_its_own() {
        watch.onShutdown();
        registry.empty();

        watch.check();
        assertThat(watch.holdsLease()).isFalse();
        watch.check();
        assertThat(watch.holdsLease()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lost_acceptance_is_noticed_without_temporal(boolean idIsUsedAgain) {
        registry.isAway = true;
        store.accepted();
        store.asOwner(
                idIsUsedAgain
                        ? "UPDATE refund_transitions SET at = at + INTERVAL 1 SECOND"
                        : "DELETE FROM refund_transitions");
        store.accepted();

        assertThatThrownBy(watch::check).isInstanceOf(NamespaceBinding.UnavailableException.class);

        assertThat(watch.whyCannotSend()).isEqualTo(StandstillCause.DATABASE_NOT_ADOPTED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cancel",
                "repeated cancel",
                "pause",
                "dispute",
                "refusal",
                "failure",
                "review",
                "automatic pause",
                "recount",
                "registration"
            })
    void loss_of_any_unusual_commit_stops_the_next_send_and_no_later_one_hides_it(String commit) {
        String payment = store.payment();
        String caller = StoreFixture.request(payment, 1).key().caller().value();
        RefundKey cancelled = store.rows.key(store.accepted());
        store.cancels.cancel(cancelled);
        long before = store.rows.countedCommits();
        var controls = new ProviderControls(store.transactions);
        switch (commit) {
            case "cancel" -> cancel();
            case "repeated cancel" -> store.cancels.cancel(cancelled);
            case "refusal" -> store.acceptances.accept(StoreFixture.request(payment, Money.MAX_MINOR));
            case "failure" -> store.closedAsFailed();
            case "review" -> store.inReview();
            case "automatic pause" -> controls.pauseAutomatically("credentials_refused", "other");
            case "pause" -> controls.change("other", Change.PAUSE, ADA);
            case "dispute" -> store.disputes.setDisputed(new Caller(caller), payment, true);
            case "registration" -> store.payment();
            default -> store.transactions.write(sql -> StoreFixture.recount(sql, caller, payment));
        }
        store.rows.execute("UPDATE commit_counters SET commits = " + before);

        controls.change("third", Change.PAUSE, ADA);

        assertThat(send()).satisfies(CHANGED);
    }

    @Test
    void loss_of_a_pause_is_noticed_right_after_another_instance_has_adopted() {
        FailoverMonitor other = anotherInstance();
        other.check();
        store.rows.execute(PROMOTE);
        other.adopt(ADA, true);
        new ProviderControls(store.transactions).change("other", Change.PAUSE, ADA);
        store.rows.execute("UPDATE commit_counters SET commits = commits - 1 WHERE instance = '"
                + store.transactions.witnesses().instance() + "'");

        assertThat(watch.check().state()).isEqualTo(UNADOPTED);
    }

    @Test
    void after_a_restart_of_the_server_no_instance_sends_until_all_have_looked_for_their_witnesses() {
        FailoverMonitor patient = watch(store.transactions, Duration.ofDays(3_650));
        FailoverMonitor other = watch(new Transactions(store.pool), Duration.ofDays(3_650));
        other.check();
        // The server seems to have started after the last checks of both.
        store.rows.execute("UPDATE heartbeats SET at = '2000-01-01'");
        store.transactions.witnesses().markRestartChecked(1);

        patient.check();
        assertThat(send()).satisfies(AnswerWord.stoppedBy(StopReason.DATABASE_IN_DOUBT));
        assertThat(cancel()).isInstanceOf(CancelAnswer.InProgress.class);
        other.check();
        patient.check();

        assertThat(send()).isInstanceOf(Begun.class);
    }

    @ParameterizedTest
    @CsvSource({"dies with the server, UNADOPTED", "stops in order, INTACT", "died long before, INTACT"})
    void restart_that_can_lose_commits_is_a_loss_if_a_witness_does_not_come_back(
            String fate, FailoverMonitor.State found) {
        var settings = new FailoverMonitor.Settings(Duration.ZERO, Duration.ofDays(30), Duration.ZERO, true);
        var survivor = new FailoverMonitor(new Transactions(store.pool), registry, settings);
        if (fate.equals("stops in order")) {
            watch.onShutdown();
        } else if (fate.equals("died long before")) {
            survivor.check();
        }
        store.rows.execute("UPDATE heartbeats SET at = '2000-01-01'");

        assertThat(survivor.check().state()).isEqualTo(found);

        if (found == UNADOPTED) {
            assertThatThrownBy(() -> survivor.adopt(ADA, false))
                    .hasMessageContaining("may lack some of the bank transfers");
            survivor.adopt(ADA, true);
        }
        assertThat(survivor.check().state()).as("nobody waits for it again").isEqualTo(INTACT);
    }

    @Test
    void instance_that_misses_a_witness_does_not_stop_in_order() {
        store.rows.execute(REWIND);

        watch.onShutdown();

        assertThat(store.transactions.<Object>read(sql -> sql.fetchValue("SELECT COUNT(*) FROM heartbeats WHERE gone")))
                .isEqualTo(0L);
    }

    @Test
    void loss_begins_before_the_heartbeats_that_others_have_made_since() {
        store.rows.execute(REWIND + ", checked_at = '2000-01-01'");
        store.rows.execute(
                "INSERT INTO heartbeats VALUES ('other', 1, UTC_TIMESTAMP(6), UTC_TIMESTAMP(6), FALSE, NULL, NULL)");

        watch.check();

        assertThat(store.transactions.<Object>read(
                        sql -> sql.fetchValue("SELECT COUNT(*) FROM database_identity WHERE lost_from = '2000-01-01'")))
                .isEqualTo(1L);
    }

    @Test
    void each_heartbeat_of_the_original_makes_more_refunds_old() {
        store.rows.execute(PROMOTE);
        watch.check();
        store.rows.execute("UPDATE database_identity SET cancels_lost_until = '2000-01-01'");

        originalBeats(1);
        watch.check();

        assertThat(store.transactions.<Object>read(sql -> sql.fetchValue(
                        "SELECT COUNT(*) FROM database_identity WHERE cancels_lost_until > UTC_TIMESTAMP(6)")))
                .isEqualTo(1L);
    }

    @Test
    void adoption_that_the_registry_does_not_take_leaves_the_database_unadopted() {
        store.rows.execute(PROMOTE);
        watch.check();

        registry.isReadOnly = true;

        assertThatThrownBy(() -> watch.adopt(ADA, true)).isInstanceOf(NamespaceBinding.UnavailableException.class);

        assertThat(watch.isDatabaseAwaitingOperator()).isTrue();
    }

    @Test
    void adoption_lifts_the_pauses_that_waited_for_it_and_no_operators() {
        var controls = new ProviderControls(store.transactions);
        controls.change("by-hand", Change.PAUSE, new AuditInfo("ann", "database_changed"));
        store.rows.execute(PROMOTE);
        watch.check();
        assertThat(watch.pauseSendsIfDatabaseAwaitsOperator("ledger")).isTrue();
        assertThat(watch.pauseSendsIfDatabaseAwaitsOperator("ledger")).isFalse();

        watch.adopt(ADA, true);

        assertThat(controls.get("ledger").sendsPaused()).isFalse();
        assertThat(controls.get("ledger").changedBy()).isEqualTo("ada");
        assertThat(controls.get("by-hand").sendsPaused()).isTrue();
        assertThat(watch.pauseSendsIfDatabaseAwaitsOperator("ledger"))
                .as("a check from before the adoption")
                .isFalse();
    }
}
