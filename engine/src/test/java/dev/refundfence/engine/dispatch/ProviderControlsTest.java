package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change.PAUSE;
import static dev.refundfence.refund.ClaimResult.Status.CLAIMED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.engine.report.AuditLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class ProviderControlsTest {
    private static final AuditInfo ADA = new AuditInfo("ada", "the provider asked for it");

    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    private final ProviderControls switches = store.engine.providerControls;

    @AfterEach
    void allIsAsBefore() {
        store.rows.execute("UPDATE provider_controls SET sends_paused = FALSE, pause_reason = NULL");
    }

    private String why(long job) {
        return store.claim(job).refund().reason();
    }

    @Test
    void provider_uses_configured_settings_until_operator_changes_them() {
        assertThat(switches.get("nobody-switched")).isEqualTo(ProviderControl.untouched("nobody-switched"));
    }

    @Test
    void pausing_provider_blocks_its_refunds_until_resumed() {
        long job = store.accepted();
        ProviderControl paused = switches.change(StoreFixture.LEDGER, PAUSE, ADA);
        assertThat(paused.sendsPaused()).isTrue();
        assertThat(paused.pauseReason()).isEqualTo("the provider asked for it");
        assertThat(paused.changedBy()).isEqualTo("ada");
        assertThat(why(job)).isEqualTo("paused: the provider asked for it");

        assertThat(switches.change(
                                StoreFixture.LEDGER,
                                Change.resume(paused.changedAt()),
                                new AuditInfo("bob", "it is back"))
                        .pauseReason())
                .isNull();
        assertThat(store.claim(job).result()).isEqualTo(CLAIMED);
        assertThat(changes(StoreFixture.LEDGER))
                .endsWith(
                        "ada pause ledger: the provider asked for it",
                        "bob resume ledger, paused by ada: the provider asked for it: it is back");
    }

    @Test
    void resuming_a_provider_is_ignored_if_based_on_outdated_settings() {
        ProviderControl seen = switches.change("ledger-six", PAUSE, ADA);
        ProviderControl again = switches.change("ledger-six", PAUSE, new AuditInfo("bob", "it pays twice"));

        assertThat(switches.change("ledger-six", new Change(false, 5.0, seen.changedAt()), ADA))
                .isNull();
        assertThat(switches.change("ledger-six", Change.resume(null), ADA)).isNull();

        assertThat(switches.get("ledger-six")).isEqualTo(again);
        assertThat(changes("ledger-six")).hasSize(2);
    }

    @Test
    void resume_does_not_undo_concurrent_pause() {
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
        return store.engine.auditLog.page(all, null, 100).reversed().stream()
                .filter(entry -> entry.detail() != null && (entry.detail() + ",").startsWith(provider + ","))
                .map(entry -> entry.operator() + " " + entry.action() + " " + entry.detail() + ": " + entry.reason())
                .toList();
    }

    @Test
    void rate_limit_and_pause_are_changed_independently() {
        switches.change("ledger-two", new Change(null, 12.5, null), ADA);
        ProviderControl both = switches.change("ledger-two", PAUSE, ADA);
        assertThat(switches.change("ledger-two", new Change(null, 9.0, null), new AuditInfo("bob", "less is enough")))
                .as("who paused, and since when")
                .extracting(ProviderControl::changedBy, ProviderControl::changedAt)
                .containsExactly("ada", both.changedAt());
        assertThat(both.requestsPerSecond()).isEqualTo(12.5);
        assertThat(both.sendsPaused()).isTrue();
        assertThat(switches.change("ledger-two", new Change(null, 3.0, null), ADA)
                        .sendsPaused())
                .isTrue();
    }

    @Test
    void automatic_pause_does_not_overwrite_a_manual_pause() {
        assertThat(switches.pauseAutomatically("credentials_rejected", "ledger-three"))
                .isTrue();
        assertThat(switches.pauseAutomatically("credentials_rejected", "ledger-three"))
                .isFalse();
        switches.change("ledger-three", PAUSE, ADA);
        assertThat(switches.pauseAutomatically("credentials_rejected", "ledger-three"))
                .isFalse();
        assertThat(switches.get("ledger-three").pauseReason()).isEqualTo("the provider asked for it");
    }
}
