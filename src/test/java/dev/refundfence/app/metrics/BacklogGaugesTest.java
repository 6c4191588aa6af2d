package dev.refundfence.app.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.Fence;
import io.micrometer.core.instrument.Gauge;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The gauges match the database, and disappear while it is unavailable. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class BacklogGaugesTest {

    private static final Response HEARD = new Response("ok", null, "{}");
    private static final Origin LEDGER = Reports.webhooks("ledger", "default", false);

    private final RefundScene scene = new RefundScene();
    private final BacklogGauges gauges =
            new BacklogGauges(scene.engine.backlogCounts::read, () -> false, scene.registry);

    /** {@code tags}: alternating names and values. */
    private double value(String name, String... tags) {
        return scene.registry.get(name).tags(tags).gauge().value();
    }

    private Fence inReview(ReviewReason reason) {
        Fence fence = scene.sending();
        scene.writes.forceReview(fence, reason);
        return fence;
    }

    private Fence failed() {
        Fence fence = scene.sending();
        scene.heard(fence, NextAction.SEND, new Declined("card_gone"));
        scene.writes.write(fence);
        return fence;
    }

    @Test
    void gauges_show_how_many_refunds_are_unfinished_and_the_age_of_the_oldest() {
        scene.change(scene.accepted(), "created_at = created_at - INTERVAL 10 MINUTE");
        scene.accepted();
        scene.change(scene.sending().jobId(), "created_at = created_at - INTERVAL 5 MINUTE");
        scene.change(inReview(ReviewReason.OUTCOME_UNKNOWN).jobId(), "created_at = created_at - INTERVAL 7 DAY");
        failed();

        gauges.refresh();

        assertThat(value("refund.jobs.open", "provider", "ledger", "state", "ready"))
                .isEqualTo(2);
        assertThat(value("refund.jobs.open", "provider", "ledger", "state", "running"))
                .isEqualTo(1);
        assertThat(value("refund.jobs.open", "provider", "ledger", "state", "manual_review"))
                .isEqualTo(1);
        assertThat(value("refund.oldest.open.age", "provider", "ledger")).isBetween(600.0, 660.0);
    }

    @Test
    void scrape_during_refresh_sees_each_gauge_exactly_once() {
        scene.accepted();
        gauges.refresh();
        Gauge ready =
                scene.registry.get("refund.jobs.open").tag("state", "ready").gauge();
        scene.accepted();

        gauges.refresh();

        assertThat(scene.registry.get("refund.jobs.open").tag("state", "ready").gauge())
                .isSameAs(ready);
        assertThat(ready.value()).isEqualTo(2);
    }

    @Test
    void oldest_refund_age_is_zero_when_all_refunds_are_finished() {
        failed();

        gauges.refresh();

        assertThat(value("refund.oldest.open.age", "provider", "ledger")).isZero();
    }

    @Test
    void counts_refunds_in_review_by_reason() {
        inReview(ReviewReason.OUTCOME_UNKNOWN);
        inReview(ReviewReason.OUTCOME_UNKNOWN);
        inReview(ReviewReason.AMOUNT_MISMATCH);
        scene.proven(failed(), new Succeeded("pr-late"));
        // Twice 1500 is more than its payment's 2000, too.
        Fence twice = failed();
        scene.proven(twice, new Succeeded("pr-1"));
        scene.proven(twice, new Succeeded("pr-2"));

        gauges.refresh();

        assertThat(value("refund.review.open", "reason", "outcome_unknown")).isEqualTo(2);
        assertThat(value("refund.review.open", "reason", "succeeded_after_failed"))
                .isEqualTo(1);
        assertThat(value("refund.review.open", "reason", "exceeds_captured")).isEqualTo(1);
        assertThat(value("refund.review.open", "reason", "paid_twice")).isEqualTo(1);
        assertThat(value("refund.review.open", "reason", "pending_too_long")).isZero();
        assertThat(value("refund.review.open", "reason", "report_unconfirmed")).isZero();
        assertThat(scene.registry.get("refund.review.open").gauges().stream()
                        .mapToDouble(gauge -> gauge.value())
                        .sum())
                .as("as many as the desk lists")
                .isEqualTo(scene.engine
                        .workList
                        .awaitingDecision(Scope.ALL, null, null, null, 100)
                        .size());
    }

    @Test
    void gauge_shows_how_much_requests_to_provider_are_throttled() {
        scene.sql
                .sql("INSERT INTO provider_controls (provider, changed_by, changed_at, slowed_until)"
                        + " VALUES ('ledger', 'test', '1970-01-01', UTC_TIMESTAMP(6) + INTERVAL 3 MINUTE)")
                .update();

        gauges.refresh();

        assertThat(value("refund.provider.rate.share", "provider", "ledger")).isBetween(1 / 64.0, 0.99);
    }

    @Test
    void gauge_counts_unpaid_rows_across_all_batches() {
        scene.sql.sql("""
                INSERT INTO batches (caller, name, header, format, state, totals, needs_approval, created_at, changed_by, changed_at,
                    ended_at, unhandled_lines)
                VALUES ('shop', 'a.csv', '[]', ',', 'finished', '[]', FALSE, NOW(), 'shop', NOW(), NOW(), 260),
                    ('shop', 'b.csv', '[]', ',', 'cancelled', '[]', FALSE, NOW(), 'shop', NOW(), NOW(), 2)""").update();

        gauges.refresh();

        assertThat(value("refund.batch.lines.unpaid")).isEqualTo(262);
    }

    @Test
    void gauges_show_unmatched_webhooks_and_paused_providers() {
        scene.accepted();
        scene.engine.evidenceInbox.store(
                LEDGER, new ProviderEvent("e-1", ProviderEvent.RefundRef.NONE, send -> new Succeeded("pr-1"), HEARD));
        gauges.refresh();
        assertThat(value("refund.orphans.open")).isEqualTo(1);
        assertThat(value("refund.events.dead")).isZero();
        assertThat(value("refund.provider.paused", "provider", "ledger")).isZero();

        scene.sql
                .sql("UPDATE outbox_events SET next_try_at = NULL, dead_at = UTC_TIMESTAMP(6)")
                .update();
        scene.sql
                .sql("INSERT INTO provider_controls (provider, sends_paused, changed_by, changed_at)"
                        + " VALUES ('ledger', TRUE, 'ann', UTC_TIMESTAMP(6))")
                .update();
        gauges.refresh();

        assertThat(value("refund.events.dead")).isEqualTo(1);
        assertThat(value("refund.provider.paused", "provider", "ledger")).isEqualTo(1);
    }

    @Test
    void backlog_gauges_disappear_during_a_database_outage() {
        scene.accepted();
        gauges.refresh();
        assertThat(value("refund.database.up")).isEqualTo(1);

        scene.loseDatabase();
        gauges.refresh();

        assertThat(value("refund.database.up")).isZero();
        assertThat(scene.registry.find("refund.jobs.open").gauges()).isEmpty();
        assertThat(scene.registry.find("refund.oldest.open.age").gauges()).isEmpty();
        assertThat(scene.count("refund.requests", "result", "accepted")).isEqualTo(1);
    }
}
