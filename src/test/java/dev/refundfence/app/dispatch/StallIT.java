package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.metrics.StallMonitor;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Metrics;
import dev.refundfence.services.Waits;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** Refunds behind a pause raise the banner and the metric, show their place, and are paid once afterwards. */
@EndToEndTest
@Tag("slow")
class StallIT {

    private static final String CALLER = "stall";
    private static final String BANNER = "Refunds to be sent through Ledger are stuck.";
    private static final List<String> KEYS = List.of("still-1", "still-2");

    @Autowired
    private StallMonitor monitor;

    @Test
    void desk_and_metrics_report_stalled_processing_until_refunds_resume() {
        DeskBrowser.assumeInstalled();
        try (DeskScene scene = new DeskScene(CALLER);
                DeskBrowser ann = scene.ann()) {
            var caller = IntakeClient.of(scene.stack, CALLER);
            Metrics metrics = Metrics.of(scene.stack);
            scene.shop.allowSends(false);
            try {
                for (String key : KEYS) {
                    scene.shop.capture(key, 1_000, "TWD");
                    assertThat(caller.refund(key, key, 600).status()).isEqualTo(201);
                }
                awaitAllQueued(scene);
                threeMinutesPass(scene);
                monitor.check();

                assertThat(metrics.sum("refund_stall{cause=\"paused\",provider=\"ledger\"}"))
                        .isEqualTo(1);
                assertThat(caller.get("/v1/refunds/still-2")
                                .body()
                                .required("queue_position")
                                .asInt())
                        .isEqualTo(2);
                for (String page :
                        List.of("/desk", "/desk/providers", "/desk/audit", scene.page("refund", "still-2"))) {
                    assertThat(ann.open(page).text())
                            .contains(BANNER, "Sending is paused.", "ask an approver to resume");
                }
                assertThat(ann.assertAccessible().text())
                        .contains("Position in the queue 2")
                        .doesNotContain("Open in Temporal");
                assertThat(ann.follow("View an affected refund").text()).contains("still-1");
                try (DeskBrowser stranger = DeskBrowser.at(scene.stack.applicationUrl())) {
                    assertThat(stranger.open("/desk").text()).doesNotContain(BANNER);
                }
            } finally {
                scene.shop.allowSends(true);
            }

            for (String key : KEYS) {
                scene.shop.awaitState(key, "succeeded");
                assertThat(scene.shop.movedAtLedger(key)).containsExactly(600L);
            }
            monitor.check();

            assertThat(metrics.sum("refund_stall{cause=\"paused\",provider=\"ledger\"}"))
                    .isZero();
            assertThat(ann.open(scene.page("refund", "still-2")).text())
                    .doesNotContain(BANNER, "Position in the queue");
        }
    }

    // Until the dispatcher notices the pause, a new refund may skip the queue. Its claim then puts it there.
    private static void awaitAllQueued(DeskScene scene) {
        Waits.await()
                .until(() -> scene.sql()
                                .sql(
                                        "SELECT COUNT(*) FROM refund_jobs WHERE caller = ? AND lane = 'single' AND wake_at IS NULL")
                                .param(CALLER)
                                .query(Integer.class)
                                .single()
                        == KEYS.size());
    }

    // The sends of earlier tests must be old too, and so must those that the gate stopped.
    private static void threeMinutesPass(DeskScene scene) {
        scene.sql()
                .sql("UPDATE refund_jobs SET next_run_at = next_run_at - INTERVAL 3 MINUTE WHERE caller = ?")
                .param(CALLER)
                .update();
        scene.sql()
                .sql("UPDATE provider_observations SET received_at = received_at - INTERVAL 3 MINUTE"
                        + " WHERE provider = 'ledger' AND kind = 'send'")
                .update();
        scene.sql()
                .sql("UPDATE refund_attempts SET ended_at = ended_at - INTERVAL 3 MINUTE WHERE stop_reason IS NOT NULL")
                .update();
    }
}
