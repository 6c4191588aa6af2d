package dev.refundfence.engine.report;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.dispatch.StallCause;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A request waits only while its provider's first answer may come soon. */
@Tag("service")
class AwaitedRefundsTest {

    private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private StallCause whyCannotSend;

    private final AwaitedRefunds answers = new AwaitedRefunds(store.transactions, () -> whyCannotSend);

    @Test
    void caller_waits_while_refund_is_queued_or_in_flight() {
        assertThat(isOver(store.accepted())).isFalse();
        assertThat(isOver(store.newStartedSend().jobId())).isFalse();
    }

    @Test
    void caller_stops_waiting_when_refund_finishes_or_needs_review() {
        assertThat(isOver(store.closedAsSucceeded().jobId())).isTrue();
        assertThat(isOver(store.closedAsFailed().jobId())).isTrue();
        assertThat(isOver(store.inReview().jobId())).isTrue();
    }

    @Test
    void after_lost_response_caller_waits_until_refund_is_found_at_provider() {
        long refund = store.accepted();
        change(refund, "next_action = 'reconcile', next_run_at = UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");
        assertThat(isOver(refund)).isFalse();

        change(refund, "provider_refund_id = 're_pending'");
        assertThat(isOver(refund)).isTrue();
    }

    @Test
    void caller_stops_waiting_if_refund_needs_approval_or_is_long_delayed() {
        long refund = store.accepted();
        store.rows.changeTime(refund, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) + INTERVAL 5 MINUTE");
        assertThat(isOver(refund)).isFalse();

        store.rows.changeTime(refund, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");
        assertThat(isOver(refund)).isTrue();

        change(refund, "waits_for = 'held_approval', next_run_at = NULL");
        assertThat(isOver(refund)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sends_paused = TRUE, pause_reason = 'a test'",
                "breaker_opened_at = UTC_TIMESTAMP(6), breaker_probe_at = UTC_TIMESTAMP(6)"
            })
    void caller_does_not_wait_for_a_queued_refund_while_the_provider_is_paused(String stop) {
        long queued = store.accepted();
        long inFlight = store.newStartedSend().jobId();
        store.asOwner("INSERT IGNORE INTO provider_controls (provider, sends_paused, changed_by, changed_at)"
                + " VALUES ('ledger', FALSE, 'test', UTC_TIMESTAMP(6))");
        assertThat(isOver(queued)).isFalse();

        store.asOwner("UPDATE provider_controls SET " + stop);

        assertThat(isOver(queued)).isTrue();
        assertThat(isOver(inFlight)).isFalse();
    }

    @Test
    void caller_does_not_wait_for_a_queued_refund_while_temporal_is_unreachable() {
        long queued = store.accepted();
        long inFlight = store.newStartedSend().jobId();

        whyCannotSend = StallCause.TEMPORAL_UNREACHABLE;

        assertThat(isOver(queued)).isTrue();
        assertThat(isOver(inFlight)).isFalse();
    }

    @Test
    void caller_cannot_get_the_result_of_a_refund_that_belongs_to_another_caller() {
        RefundKey paid = store.rows.key(store.closedAsSucceeded().jobId());
        RefundKey queued = store.rows.key(store.accepted());
        var strangers = new RefundKey(new Caller("stranger"), paid.operationKey());

        assertThat(answers.findReadyToReturn(Set.of(strangers, queued), LONGEST_WAIT))
                .isEmpty();
        assertThat(answers.findReadyToReturn(Set.of(strangers, paid), LONGEST_WAIT))
                .containsOnlyKeys(paid);
    }

    private void change(long refund, String columns) {
        store.asOwner("UPDATE refund_jobs SET " + columns + " WHERE id = " + refund);
    }

    private boolean isOver(long refund) {
        return !answers.findReadyToReturn(Set.of(store.rows.key(refund)), LONGEST_WAIT)
                .isEmpty();
    }
}
