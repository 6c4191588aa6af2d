package dev.refundfence.engine.failover;

import static dev.refundfence.engine.failover.FailoverMonitor.State.INTACT;
import static dev.refundfence.engine.failover.FailoverMonitor.State.RESTORE_SUSPECTED;
import static dev.refundfence.engine.failover.FailoverMonitor.State.UNADOPTED;
import static dev.refundfence.engine.schema.Tables.DATABASE_IDENTITY;
import static dev.refundfence.engine.schema.Tables.HEARTBEATS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.AnswerWord;
import dev.refundfence.engine.InMemoryBindingStore;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Witnesses;
import dev.refundfence.engine.dispatch.ProviderControls;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.StandstillCause;
import dev.refundfence.engine.types.BeginAnswer;
import dev.refundfence.provider.StopReason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An outage is not a loss. But a backup of both the database and Temporal agrees with itself, so a long gap raises one question. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class HeartbeatGapTest {
    private static final AuditInfo ANN = new AuditInfo("ann", "the office was closed");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String SERVER_START = "FROM_UNIXTIME(" + Witnesses.SERVER_START_SQL + ")";

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final InMemoryBindingStore temporal = new InMemoryBindingStore();
    private final FailoverMonitor first = watch(store.transactions, HOUR);

    private FailoverMonitor watch(Transactions process, Duration maxGap) {
        return new FailoverMonitor(
                process,
                temporal,
                new FailoverMonitor.Settings(Duration.ofMinutes(10), Duration.ofDays(30), maxGap, false));
    }

    private FailoverMonitor newInstance() {
        return watch(new Transactions(store.pool), HOUR);
    }

    private void minutesPass(int minutes) {
        store.rows.execute(
                "UPDATE heartbeats SET at = at - INTERVAL %1$d MINUTE, checked_at = checked_at - INTERVAL %1$d MINUTE"
                        .formatted(minutes));
    }

    private void twoHoursPassWithoutTemporal() {
        temporal.isAway = true;
        for (int i = 0; i < 3; i++) {
            minutesPass(40);
            assertThatThrownBy(first::check).isInstanceOf(NamespaceBinding.UnavailableException.class);
        }
        temporal.isAway = false;
    }

    private Instant nightPasses() {
        minutesPass(540);
        assertThat(first.check().state()).isEqualTo(RESTORE_SUSPECTED);
        return Objects.requireNonNull(first.restoreQuestion()).since();
    }

    private Instant lastHeartbeat() {
        return store.transactions.read(sql -> sql.fetchValue(HEARTBEATS.AT));
    }

    private BeginAnswer send() {
        return store.begin(store.held(), NextAction.SEND);
    }

    private String identity() {
        return store.transactions.read(sql ->
                sql.fetchSingle("SELECT * FROM database_identity").intoList().toString());
    }

    @BeforeEach
    void start() {
        assertThat(first.check().state()).isEqualTo(INTACT);
    }

    @Test
    void two_hours_without_temporal_need_nobody() {
        twoHoursPassWithoutTemporal();

        assertThat(newInstance().check().state()).isEqualTo(INTACT);
        assertThat(first.check().state()).isEqualTo(INTACT);
        assertThat(send()).isInstanceOf(BeginAnswer.Begun.class);
    }

    @Test
    void a_long_outage_after_which_temporal_has_lost_its_record_asks_because_this_may_be_an_old_primary() {
        twoHoursPassWithoutTemporal();
        temporal.empty();

        assertThat(first.check().state()).isEqualTo(RESTORE_SUSPECTED);
    }

    @Test
    void question_names_the_last_heartbeat_but_a_loss_begins_with_the_outage_of_temporal() {
        Instant outage = lastHeartbeat().minus(Duration.ofMinutes(135));
        twoHoursPassWithoutTemporal();
        minutesPass(15);
        Instant stopped = lastHeartbeat();
        FailoverMonitor next = newInstance();

        assertThat(next.check().state()).isEqualTo(RESTORE_SUSPECTED);

        assertThat(Objects.requireNonNull(next.restoreQuestion()).since())
                .isEqualTo(stopped.truncatedTo(ChronoUnit.SECONDS));
        next.adopt(ANN, true);
        assertThat(store.transactions.<Instant>read(sql -> sql.fetchValue(DATABASE_IDENTITY.LOST_FROM)))
                .isEqualTo(outage);
    }

    @ParameterizedTest
    @CsvSource({
        "works, INTACT",
        "is away, RESTORE_SUSPECTED",
        "takes no writes, RESTORE_SUSPECTED",
        "has recovered, INTACT"
    })
    void short_stop_of_all_instances_raises_the_question_only_during_an_outage_of_temporal(
            String temporalAtTheStop, FailoverMonitor.State found) {
        temporal.isAway = temporalAtTheStop.equals("is away");
        temporal.isReadOnly = !temporalAtTheStop.equals("works");
        store.accepted();
        checkWhateverTemporalDoes();
        minutesPass(15);
        temporal.isReadOnly = temporalAtTheStop.equals("takes no writes");
        checkWhateverTemporalDoes();
        checkWhateverTemporalDoes();
        minutesPass(15);
        temporal.isAway = false;
        temporal.isReadOnly = false;

        assertThat(newInstance().check().state()).isEqualTo(found);
    }

    private void checkWhateverTemporalDoes() {
        if (temporal.isAway || temporal.isReadOnly) {
            assertThatThrownBy(first::check).isInstanceOf(NamespaceBinding.UnavailableException.class);
        } else {
            first.check();
        }
    }

    @Test
    void no_is_refused_if_a_refund_that_was_accepted_while_the_question_was_open_is_lost() {
        Instant since = nightPasses();
        Long beatOfSnapshot = store.transactions.read(sql -> sql.fetchValue(HEARTBEATS.BEAT));
        store.accepted();
        first.check();
        store.rows.execute("UPDATE heartbeats SET beat = " + beatOfSnapshot);
        FailoverMonitor restarted = newInstance();

        assertThat(restarted.confirmNotRestored(since, ANN)).isFalse();

        assertThat(restarted.whyCannotSend()).isEqualTo(StandstillCause.DATABASE_NOT_ADOPTED);
    }

    @ParameterizedTest
    @CsvSource({
        "50, PT1H, INTACT",
        "70, PT1H, RESTORE_SUSPECTED",
        "-70, PT1H, RESTORE_SUSPECTED",
        "70, PT2H, INTACT",
        "70, PT0S, INTACT"
    })
    void long_gap_or_step_of_the_clock_raises_the_question_even_after_an_orderly_stop(
            int minutes, Duration allowed, FailoverMonitor.State found) {
        first.onShutdown();
        minutesPass(minutes);

        assertThat(watch(new Transactions(store.pool), allowed).check().state()).isEqualTo(found);
    }

    @Test
    void step_back_of_the_clock_is_asked_about_once() {
        newInstance().check();
        minutesPass(-120);
        first.check();

        first.confirmNotRestored(Objects.requireNonNull(first.restoreQuestion()).since(), ANN);

        assertThat(first.check().state()).isEqualTo(INTACT);
    }

    @Test
    void no_resumes_all_providers_and_leaves_no_doubt() {
        String before = identity();
        Instant since = nightPasses();
        first.pauseSendsIfDatabaseAwaitsOperator("adyen");
        first.pauseSendsIfDatabaseAwaitsOperator("stripe");
        assertThat(first.whyCannotSend()).isEqualTo(StandstillCause.RESTORE_QUESTION_OPEN);
        assertThat(send()).satisfies(AnswerWord.stoppedBy(StopReason.DATABASE_IN_DOUBT));
        assertThat(first.confirmNotRestored(since.minusSeconds(1), ANN))
                .as("the answer to another question")
                .isFalse();

        assertThat(newInstance().confirmNotRestored(since, ANN)).isTrue();

        assertThat(first.confirmNotRestored(since, ANN)).as("a second answer").isFalse();
        assertThat(first.whyCannotSend()).isNull();
        assertThat(identity()).isEqualTo(before);
        assertThat(send()).isInstanceOf(BeginAnswer.Begun.class);
        var controls = new ProviderControls(store.transactions);
        assertThat(controls.get("adyen").sendsPaused()).isFalse();
        assertThat(controls.get("stripe").sendsPaused()).isFalse();
    }

    @Test
    void no_is_refused_once_a_witness_is_missing() {
        store.rows.execute("UPDATE heartbeats SET beat = beat - 1");
        minutesPass(540);
        temporal.isAway = true;
        FailoverMonitor morning = newInstance();
        assertThatThrownBy(morning::check).isInstanceOf(NamespaceBinding.UnavailableException.class);
        Instant since = Objects.requireNonNull(morning.restoreQuestion()).since();
        temporal.isAway = false;

        assertThat(morning.confirmNotRestored(since, ANN)).isFalse();

        assertThat(morning.whyCannotSend()).isEqualTo(StandstillCause.DATABASE_NOT_ADOPTED);
        assertThat(morning.restoreQuestion()).isNull();
    }

    @Test
    void yes_is_an_adoption_whose_loss_begins_with_the_gap() {
        Instant since = nightPasses();
        first.check();
        assertThatThrownBy(() -> first.adopt(ANN, false))
                .hasMessageContainingAll("may lack some of the bank transfers", since.toString());

        assertThat(first.adopt(ANN, true)).isEqualTo(RESTORE_SUSPECTED);

        assertThat(send()).satisfies(AnswerWord.stoppedBy(StopReason.LOOK_UP_FIRST));
        assertThat(store.transactions.<Object>read(sql -> sql.fetchValue(
                        "SELECT COUNT(*) FROM database_identity WHERE lost_from < UTC_TIMESTAMP() - INTERVAL 8 HOUR"
                                + " AND cancels_lost_until > UTC_TIMESTAMP() AND heartbeat_gap_from IS NULL")))
                .isEqualTo(1L);
    }

    @Test
    void old_heartbeats_of_others_mean_nothing_while_one_instance_beats() {
        store.rows.execute("INSERT INTO heartbeats VALUES ('other', 1, '2000-01-01', '2000-01-01', TRUE, NULL, NULL)");

        assertThat(first.check().state()).isEqualTo(INTACT);
    }

    @ParameterizedTest
    @CsvSource({"true, true, UNADOPTED", "true, false, INTACT", "false, true, INTACT"})
    void restarted_server_beside_an_empty_temporal_counts_as_a_loss(
            boolean restarted, boolean emptied, FailoverMonitor.State found) {
        first.onShutdown();
        if (restarted) {
            store.rows.execute("UPDATE heartbeats SET at = " + SERVER_START + " - INTERVAL 5 SECOND, checked_at = at");
        }
        if (emptied) {
            temporal.empty();
        }

        assertThat(watch(new Transactions(store.pool), Duration.ofDays(3_650))
                        .check()
                        .state())
                .isEqualTo(found);
    }

    @Test
    void loss_that_only_temporal_knows_of_begins_before_the_heartbeats_that_were_made_without_it() {
        store.rows.execute("UPDATE heartbeats SET beat = beat - 1");
        minutesPass(30);
        temporal.isAway = true;
        FailoverMonitor next = newInstance();
        assertThatThrownBy(next::check).isInstanceOf(NamespaceBinding.UnavailableException.class);
        temporal.isAway = false;

        assertThat(next.check().state()).isEqualTo(UNADOPTED);

        assertThat(
                        store.transactions.<Object>read(
                                sql -> sql.fetchValue(
                                        "SELECT COUNT(*) FROM database_identity WHERE lost_from < UTC_TIMESTAMP() - INTERVAL 29 MINUTE")))
                .isEqualTo(1L);
    }
}
