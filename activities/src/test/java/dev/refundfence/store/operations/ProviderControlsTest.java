package dev.refundfence.store.operations;

import static dev.refundfence.refund.ClaimAnswer.Result.CLAIMED;
import static dev.refundfence.store.operations.ProviderControls.ProviderControl.Change.PAUSE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.core.NextAction;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.rules.BeginAnswer.Refused;
import dev.refundfence.services.DatabaseServer;
import dev.refundfence.store.Blocked;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.PausePoint;
import dev.refundfence.store.database.Paused;
import dev.refundfence.store.intake.Cancellations;
import dev.refundfence.store.job.Claims;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.By;
import dev.refundfence.store.operations.ProviderControls.ProviderControl.Change;
import dev.refundfence.store.query.AuditLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class ProviderControlsTest {
    private static final By ADA = new By("ada", "the provider asked for it");

    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    private final ProviderControls switches = new ProviderControls(store.transactions);
    private final ServerIdentity server = new ServerIdentity(store.transactions);

    @AfterEach
    void allIsAsBefore() {
        store.rows.execute("UPDATE provider_controls SET sends_paused = FALSE, pause_reason = NULL");
        store.rows.execute("UPDATE database_identity SET adopted_at = NULL"
                + (DatabaseServer.shared().isMariaDb() ? "" : ", server_uuid = @@server_uuid"));
    }

    private String why(long job) {
        return store.claim(job).refund().reason();
    }

    @Test
    void provider_without_controls_sends_as_configured() {
        assertThat(switches.of("nobody-switched")).isEqualTo(ProviderControl.untouched("nobody-switched"));
    }

    @Test
    void pause_holds_for_claims_until_the_resume_and_both_are_recorded() {
        long job = store.accepted();
        ProviderControl paused = switches.change(StoreFixture.LEDGER, PAUSE, ADA);
        assertThat(paused.sendsPaused()).isTrue();
        assertThat(paused.pauseReason()).isEqualTo("the provider asked for it");
        assertThat(paused.changedBy()).isEqualTo("ada");
        assertThat(why(job)).isEqualTo("paused: the provider asked for it");

        assertThat(switches.change(StoreFixture.LEDGER, Change.resume(paused.changedAt()), new By("bob", "it is back"))
                        .pauseReason())
                .isNull();
        assertThat(store.claim(job).result()).isEqualTo(CLAIMED);
        assertThat(changes(StoreFixture.LEDGER))
                .endsWith(
                        "ada pause ledger: the provider asked for it",
                        "bob resume ledger, paused by ada: the provider asked for it: it is back");
    }

    @Test
    void resume_of_an_earlier_pause_or_of_none_changes_nothing() {
        ProviderControl seen = switches.change("ledger-six", PAUSE, ADA);
        ProviderControl again = switches.change("ledger-six", PAUSE, new By("bob", "it pays twice"));

        assertThat(switches.change("ledger-six", new Change(false, 5.0, seen.changedAt()), ADA))
                .isNull();
        assertThat(switches.change("ledger-six", Change.resume(null), ADA)).isNull();

        assertThat(switches.of("ledger-six")).isEqualTo(again);
        assertThat(changes("ledger-six")).hasSize(2);
    }

    @Test
    void resume_waits_for_a_pause_that_is_being_stored_and_leaves_it() {
        Change resume =
                Change.resume(switches.change("ledger-seven", PAUSE, ADA).changedAt());

        try (var pausing = Paused.at(PausePoint.BEFORE_COMMIT, () -> switches.change("ledger-seven", PAUSE, ADA))) {
            var resuming = CompletableFuture.supplyAsync(() -> switches.change("ledger-seven", resume, ADA));
            Blocked.untilWaiting(store, resuming);
            pausing.goOn();
            assertThat(resuming.join()).isNull();
        }
    }

    @Test
    void repeated_resume_is_recorded_once() {
        Change resume =
                Change.resume(switches.change("ledger-eight", PAUSE, ADA).changedAt());
        ProviderControl resumed = switches.change("ledger-eight", resume, ADA);

        assertThat(switches.change("ledger-eight", resume, ADA)).isEqualTo(resumed);
        assertThat(changes("ledger-eight")).hasSize(2);
    }

    private static List<String> changes(String provider) {
        var all = new AuditLog.Filter(null, null, null, null, null);
        return new AuditLog(store.transactions)
                .page(all, null, 100).reversed().stream()
                        .filter(entry -> entry.detail() != null && (entry.detail() + ",").startsWith(provider + ","))
                        .map(entry ->
                                entry.operator() + " " + entry.action() + " " + entry.detail() + ": " + entry.reason())
                        .toList();
    }

    @Test
    void long_pause_is_polled_less_and_less_often() {
        long job = store.accepted();
        switches.change(StoreFixture.LEDGER, PAUSE, ADA);
        assertThat(store.claim(job).refund().dueIn()).isEqualTo(Claims.PAUSE_RETRY);
        store.rows.execute("UPDATE provider_controls SET changed_at = changed_at - INTERVAL 10 MINUTE");
        assertThat(store.claim(job).refund().dueIn()).isBetween(Duration.ofMinutes(10), Duration.ofMinutes(11));
        store.rows.execute("UPDATE provider_controls SET changed_at = changed_at - INTERVAL 1 DAY");
        assertThat(store.claim(job).refund().dueIn()).isEqualTo(Duration.ofHours(1));
    }

    @Test
    void rate_limit_and_pause_are_changed_independently() {
        switches.change("ledger-two", Change.rateLimit(12.5), ADA);
        ProviderControl both = switches.change("ledger-two", PAUSE, ADA);
        assertThat(switches.change("ledger-two", Change.rateLimit(9.0), new By("bob", "less is enough")))
                .as("who paused, and since when")
                .extracting(ProviderControl::changedBy, ProviderControl::changedAt)
                .containsExactly("ada", both.changedAt());
        assertThat(both.callsPerSecond()).isEqualTo(12.5);
        assertThat(both.sendsPaused()).isTrue();
        assertThat(switches.change("ledger-two", Change.rateLimit(3.0), ADA).sendsPaused())
                .isTrue();
    }

    @Test
    void our_own_pause_leaves_an_operators_reason_alone() {
        assertThat(switches.pauseBecause("credentials_refused", "ledger-three")).isTrue();
        assertThat(switches.pauseBecause("credentials_refused", "ledger-three")).isFalse();
        switches.change("ledger-three", PAUSE, ADA);
        assertThat(switches.pauseBecause("credentials_refused", "ledger-three")).isFalse();
        assertThat(switches.of("ledger-three").pauseReason()).isEqualTo("the provider asked for it");
    }

    @Test
    void new_server_is_adopted_once_and_what_was_about_to_be_sent_is_looked_up() {
        long ready = store.accepted();
        Fence held = store.held();
        assertThat(server.isNew()).isFalse();
        serverIsAnother();
        assertThat(server.isNew()).isTrue();

        assertThat(server.adopt(ADA)).isPositive();

        assertThat(server.isNew()).isFalse();
        assertThat(store.rows.job(ready).getNextAction()).isEqualTo("reconcile");
        // The claim that was given before may have called on the old server.
        assertThat(store.calls.begin(held, NextAction.SEND, order -> "{}"))
                .isEqualTo(new Refused(StopReason.ALREADY_BEGUN));
        assertThat(store.writes.write(held).refund().nextAction()).isEqualTo(NextAction.RECONCILE);
    }

    @Test
    void look_up_from_before_an_adoption_leads_to_no_send() {
        Fence before = store.takenOver(store.held());
        store.begin(before, NextAction.RECONCILE);
        store.answered(before, NextAction.RECONCILE, new ProviderOutcome.NotFound("key"));
        server.adopt(ADA);
        assertThat(store.writes.write(before).refund().nextAction()).isEqualTo(NextAction.RECONCILE);
    }

    @Test
    void claim_from_before_an_adoption_plans_no_send() {
        Fence fence = store.sending();
        store.endedWithoutReply(fence, new ProviderOutcome.NotSent("connection_refused"));
        server.adopt(ADA);
        assertThat(store.writes.write(fence).refund().nextAction()).isEqualTo(NextAction.RECONCILE);
    }

    @Test
    void new_refund_is_looked_up_first_for_thirty_days_because_it_may_be_a_lost_one() {
        assertThat(firstAction()).isEqualTo("send");
        // The server is the same: an older state was restored on it.
        server.adopt(ADA);
        assertThat(firstAction()).isEqualTo("reconcile");
        store.rows.execute("UPDATE database_identity SET adopted_at = adopted_at - INTERVAL 29 DAY");
        assertThat(firstAction()).isEqualTo("reconcile");
        store.rows.execute("UPDATE database_identity SET adopted_at = adopted_at - INTERVAL 1 DAY");
        assertThat(firstAction()).isEqualTo("send");
    }

    @Test
    void refund_that_may_be_paid_already_is_cancelled_only_after_a_look_up() {
        long job = store.accepted();
        serverIsAnother();
        assertThat(cancel(job)).isInstanceOf(CancelAnswer.InProgress.class);
        server.adopt(ADA);
        assertThat(cancel(job)).isInstanceOf(CancelAnswer.InProgress.class);
        // As after a look-up that found nothing.
        store.rows.execute("UPDATE refund_jobs SET next_action = 'send' WHERE id = " + job);
        assertThat(cancel(job)).isInstanceOf(CancelAnswer.Cancelled.class);
    }

    /** Otherwise a lost refund could be accepted for sending after the others were turned into look-ups. */
    @Test
    void adoption_waits_for_refunds_that_are_being_accepted() {
        server.adopt(ADA);
        store.rows.execute("UPDATE database_identity SET adopted_at = NULL");
        String payment = store.payment();
        try (var accepted = Paused.at(PausePoint.BEFORE_COMMIT, () -> store.accepted(payment))) {
            assertThat(free()).isEmpty();
            accepted.goOn();
        }
        assertThat(free()).hasSize(1);
    }

    private static List<?> free() {
        return store.transactions.write(sql -> sql.fetch("SELECT id FROM database_identity FOR UPDATE SKIP LOCKED"));
    }

    private static CancelAnswer cancel(long job) {
        return new Cancellations(store.transactions).cancel(store.rows.key(job));
    }

    private static String firstAction() {
        return store.rows.job(store.accepted()).getNextAction();
    }

    @Test
    void adoption_lets_all_go_on_that_waited_for_it_and_each_is_recorded() {
        serverIsAnother();
        assertThat(server.pauseIfNew("ledger-four")).isTrue();
        assertThat(server.pauseIfNew("ledger-four")).isFalse();
        server.adopt(ADA);
        assertThat(switches.of("ledger-four").sendsPaused()).isFalse();
        assertThat(switches.of("ledger-four").changedBy()).isEqualTo("ada");
        assertThat(changes("ledger-four"))
                .containsExactly(
                        "ada resume ledger-four, paused by refund-fence: database_changed: the provider asked for it");
        // A look that began before the adoption comes too late to pause.
        assertThat(server.pauseIfNew("ledger-four")).isFalse();
    }

    @Test
    void adoption_leaves_an_operators_pause_whatever_its_words() {
        switches.change("ledger-five", PAUSE, new ProviderControl.By("ann", "database_changed"));

        server.adopt(ADA);

        assertThat(switches.of("ledger-five").sendsPaused()).isTrue();
    }

    private static void serverIsAnother() {
        assumeFalse(DatabaseServer.shared().isMariaDb(), "MariaDB has no server identity");
        store.rows.execute(
                "INSERT INTO database_identity (id, server_uuid, noted_at) VALUES (1, 'another', UTC_TIMESTAMP(6))"
                        + " ON DUPLICATE KEY UPDATE server_uuid = 'another'");
    }
}
