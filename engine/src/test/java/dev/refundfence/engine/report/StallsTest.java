package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.StallCause;
import dev.refundfence.engine.report.Stalls.Stall;
import dev.refundfence.engine.types.Policy;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Refunds stand still when one has waited for two minutes and no send was answered in that time, whatever the cause. */
@Tag("service")
class StallsTest {

    private static final String LONG_AGO = "UTC_TIMESTAMP(6) - INTERVAL 121 SECOND";

    private final StoreFixture store = StoreFixture.shared();
    private boolean isTemporalReachable = true;
    private Stalls stalls = stallsFor(StoreFixture.ACCOUNT);

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void reports_refund_that_waits_two_minutes_for_no_known_reason() {
        long refund = store.accepted();
        assertThat(causes()).isEmpty();

        store.rows.changeTime(refund, REFUND_JOBS.NEXT_RUN_AT, LONG_AGO);

        assertThat(stalls.check().stalls())
                .containsExactly(new Stall(StoreFixture.LEDGER, StallCause.UNKNOWN, store.rows.key(refund)));
    }

    @Test
    void queue_counts_as_stalled_after_two_minutes_without_provider_response() {
        store.rows.changeTime(store.accepted(), REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL 3 HOUR");
        Fence sent = store.newClaim();
        store.callAndWrite(sent, NextAction.SEND, StoreFixture.succeeded(sent));

        assertThat(causes()).isEmpty();
        assertThat(stalls.check().queueWaits().get(StoreFixture.LEDGER)).isGreaterThan(Duration.ofHours(3));

        store.asOwner("UPDATE provider_observations SET received_at = " + LONG_AGO);
        assertThat(causes()).containsExactly(StallCause.UNKNOWN);
    }

    @Test
    void provider_counts_as_unreachable_if_it_answers_only_lookups() {
        overdue();
        store.callAndWrite(
                store.takeOver(store.newStartedSend()), NextAction.RECONCILE, new ProviderOutcome.NotFound("key"));
        store.callAndWrite(store.newClaim(), NextAction.SEND, new ProviderOutcome.Unknown("HTTP 500"));

        assertThat(causes()).containsExactly(StallCause.PROVIDER_UNREACHABLE);
    }

    @Test
    void reports_root_cause_when_refunds_stall_for_several_reasons() {
        long refund = overdue();
        store.rows.execute("UPDATE refund_jobs SET lane = 'admitted', wake_at = UTC_TIMESTAMP(6) + INTERVAL 1 MINUTE"
                + " WHERE id = " + refund);
        assertThat(causes()).containsExactly(StallCause.WORKFLOWS_NOT_RUNNING);

        stalls = stallsFor("another");
        assertThat(causes()).containsExactly(StallCause.NOT_CONFIGURED);

        store.rows.pauseSends("maintenance");
        assertThat(causes()).containsExactly(StallCause.PAUSED);

        store.engine.recovery.start(new AuditInfo("ann", "restored a backup"));
        assertThat(causes()).containsExactly(StallCause.RECOVERY_MODE);

        isTemporalReachable = false;
        assertThat(causes()).containsExactly(StallCause.TEMPORAL_UNREACHABLE);
    }

    @Test
    void paused_provider_is_not_a_stall_if_there_is_nothing_to_send() {
        store.closedAsFailed();
        store.inReview();
        store.rows.pauseSends("maintenance");
        store.asOwner("UPDATE refund_jobs SET created_at = " + LONG_AGO);

        assertThat(causes()).isEmpty();
    }

    @Test
    void retries_that_never_reach_provider_count_as_stall() {
        long refund = acceptedLongAgo();
        var rejected = new ProviderOutcome.NotSent("connection refused");
        tryOnce(refund, NextAction.SEND, rejected);
        tryOnce(refund, NextAction.SEND, rejected);
        assertThat(causes()).isEmpty();

        store.rows.changeTime(refund, REFUND_JOBS.WAITING_SINCE, LONG_AGO);

        tryOnce(refund, NextAction.SEND, rejected);
        assertThat(causes()).containsExactly(StallCause.PROVIDER_UNREACHABLE);
    }

    @Test
    void provider_timeouts_are_reported_as_stalled_refunds() {
        long refund = acceptedLongAgo();
        var silence = new ProviderOutcome.Unknown("read timed out");
        tryOnce(refund, NextAction.SEND, silence);
        tryOnce(refund, NextAction.RECONCILE, silence);
        tryOnce(refund, NextAction.RECONCILE, silence);
        assertThat(causes()).containsExactly(StallCause.PROVIDER_UNREACHABLE);
    }

    @Test
    void refund_waiting_for_payment_capture_is_not_reported_as_stalled() {
        long refund = acceptedLongAgo();
        for (int i = 0; i < 3; i++) {
            tryOnce(refund, NextAction.SEND, new ProviderOutcome.NotSent(StopReason.NOT_CAPTURED));
        }
        store.rows.changeTime(refund, REFUND_JOBS.WAITING_SINCE, LONG_AGO);

        assertThat(causes()).isEmpty();
    }

    @Test
    void queue_is_not_stalled_while_workers_are_still_attempting_refunds() {
        overdue();
        tryOnce(store.accepted(), NextAction.SEND, new ProviderOutcome.NotSent(StopReason.NOT_CAPTURED));
        assertThat(causes()).isEmpty();

        store.asOwner("UPDATE refund_attempts SET ended_at = " + LONG_AGO);
        assertThat(causes()).containsExactly(StallCause.UNKNOWN);
    }

    @Test
    void provider_counts_as_unreachable_if_resending_keeps_failing() {
        long refund = acceptedLongAgo();
        for (int sends = 0; sends < 2; sends++) {
            assertThat(causes()).isEmpty();
            store.rows.execute("UPDATE refund_jobs SET next_action = 'send'");
            tryOnce(refund, NextAction.SEND, new ProviderOutcome.Unknown("HTTP 500"));
            for (int lookups = 0; lookups < 3; lookups++) {
                store.rows.execute("UPDATE refund_jobs SET next_action = 'reconcile'");
                tryOnce(refund, NextAction.RECONCILE, new ProviderOutcome.NotFound("key"));
            }
        }
        assertThat(causes()).containsExactly(StallCause.PROVIDER_UNREACHABLE);

        Fence sent = store.newClaim();
        store.callAndWrite(sent, NextAction.SEND, StoreFixture.succeeded(sent));
        store.asOwner("UPDATE provider_observations SET received_at = " + LONG_AGO);
        store.asOwner("UPDATE refund_attempts SET claimed_at = claimed_at - INTERVAL 1 HOUR");
        assertThat(causes()).isEmpty();
    }

    @Test
    @Tag("slow")
    void finds_the_cause_of_a_stall_without_scanning_whole_tables() {
        long front = overdue();
        store.queueCopiesOf(front, 20_000);
        store.rows.execute("UPDATE refund_jobs SET state = 'cancelled', next_run_at = NULL, closed_at = created_at"
                + " WHERE id % 2 = 0");
        store.rows.execute("INSERT INTO provider_observations (provider, provider_account, dedup_key, kind, job_id,"
                + " outcome, is_proof, payload, received_at) SELECT provider, provider_account, id, 'event', id, 'pending',"
                + " FALSE, '', " + LONG_AGO + " FROM refund_jobs");
        store.asOwner("ANALYZE TABLE refund_jobs, provider_observations");
        tryOnce(store.accepted(), NextAction.SEND, new ProviderOutcome.NotSent("connection refused"));

        try (HikariDataSource one = Databases.pool(store.login(), "one", 1)) {
            Rows counters = new Rows(Engine.transactions(one, Policy.DEFAULT));
            long before = counters.rowsRead();

            assertThat(StoreFixture.started(StoreFixture.engineOn(one))
                            .stalls
                            .check()
                            .stalls())
                    .extracting(Stall::cause)
                    .containsExactly(StallCause.PROVIDER_UNREACHABLE);
            assertThat(counters.rowsRead() - before).isLessThan(1_000);
        }
    }

    private List<StallCause> causes() {
        return stalls.check().stalls().stream().map(Stall::cause).toList();
    }

    private long overdue() {
        long refund = store.accepted();
        store.rows.changeTime(refund, REFUND_JOBS.NEXT_RUN_AT, LONG_AGO);
        return refund;
    }

    private long acceptedLongAgo() {
        long refund = store.accepted();
        store.asOwner("UPDATE refund_jobs SET created_at = " + LONG_AGO + " WHERE id = " + refund);
        return refund;
    }

    private void tryOnce(long refund, NextAction kind, ProviderOutcome outcome) {
        store.rows.makeDue(refund);
        store.callAndWrite(store.claimed(refund), kind, outcome);
    }

    private Stalls stallsFor(String account) {
        var ledger = new ScriptedGateway(StoreFixture.CONTRACT, account);
        return StoreFixture.started(
                        store.engine(ledger, settings -> settings.isTemporalReachable(() -> isTemporalReachable)))
                .stalls;
    }
}
