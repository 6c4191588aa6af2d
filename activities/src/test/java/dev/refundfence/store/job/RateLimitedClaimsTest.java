package dev.refundfence.store.job;

import static dev.refundfence.refund.ClaimAnswer.Result.BUSY;
import static dev.refundfence.refund.ClaimAnswer.Result.CLAIMED;
import static dev.refundfence.refund.ClaimAnswer.Result.NEEDS_GATE;
import static dev.refundfence.schema.Tables.PROVIDER_RATE_LIMITS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.Together;
import dev.refundfence.store.database.DatabaseClock;
import dev.refundfence.store.database.PausePoint;
import dev.refundfence.store.database.Paused;
import dev.refundfence.store.operations.ProviderControls;
import dev.refundfence.store.operations.ProviderControls.ProviderControl;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One rate limit for both lanes and all instances. Each {@link RateLimitedClaims} stands for an instance. */
@Tag("service")
class RateLimitedClaimsTest {
    /** A rate so low that the first call uses it up for the whole test. */
    private static final double ONE_CALL = 0.001;

    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @BeforeEach
    void resetRateLimit() {
        paidUntil("-1 DAY");
        store.rows.execute("UPDATE refund_attempts SET claimed_at = claimed_at - INTERVAL 1 HOUR");
        store.rows.execute("UPDATE provider_controls SET calls_per_second = NULL");
    }

    @Test
    void call_of_one_instance_sends_the_others_to_the_gate_until_it_is_paid_off() {
        RateLimitedClaims one = instance(ONE_CALL);
        long waiting = store.accepted();
        assertThat(fast(one, store.accepted())).isEqualTo(CLAIMED);
        assertThat(fast(one, waiting)).isEqualTo(NEEDS_GATE);
        assertThat(fast(instance(ONE_CALL), waiting)).isEqualTo(NEEDS_GATE);
        assertThat(store.rows.job(waiting).getAttempt()).isZero();
        paidUntil("0 SECOND");
        assertThat(fast(instance(ONE_CALL), waiting)).isEqualTo(CLAIMED);
    }

    @Test
    void instances_that_open_the_account_at_the_same_time_share_its_first_call() {
        store.asOwner("DELETE FROM provider_rate_limits");
        List<ClaimAnswer.Result> answers = Together.run(Stream.generate(store::accepted)
                .limit(8)
                .map(job -> Together.call(() -> fast(instance(ONE_CALL), job)))
                .toList());
        assertThat(answers).containsOnly(CLAIMED, NEEDS_GATE).containsOnlyOnce(CLAIMED);
    }

    @Test
    void every_claim_of_two_instances_and_both_lanes_is_paid_for_and_an_idle_day_saves_up_one_allotment() {
        List<RateLimitedClaims> instances = List.of(instance(50), instance(50));
        List<Long> jobs = Stream.generate(store::accepted).limit(20).toList();
        Instant start = store.transactions.read(DatabaseClock::read);
        for (int i = 0; i < jobs.size(); i++) {
            RateLimitedClaims lanes = instances.get(i % 2);
            if (fast(lanes, jobs.get(i)) == NEEDS_GATE) {
                assertThat(atGate(lanes, jobs.get(i))).isEqualTo(CLAIMED);
            }
        }
        assertThat(paidUntil()).isAfterOrEqualTo(start.plusMillis(20L * jobs.size() - 100));
    }

    @Test
    void claim_at_the_gate_pays_and_so_closes_the_fast_lane() {
        assertThat(atGate(instance(ONE_CALL), store.accepted())).isEqualTo(CLAIMED);
        assertThat(fast(instance(ONE_CALL), store.accepted())).isEqualTo(NEEDS_GATE);
    }

    @Test
    void claim_at_the_gate_waits_out_the_debt() {
        long job = store.accepted();
        paidUntil("200000 MICROSECOND");
        Instant paidOff = paidUntil();
        assertThat(atGate(instance(50), job)).isEqualTo(CLAIMED);
        assertThat(store.rows.attempts(job).getFirst().getClaimedAt()).isAfterOrEqualTo(paidOff);
    }

    @Test
    void gate_cuts_a_long_debt_to_a_second_and_an_allotment_does_not_last_that_long() {
        RateLimitedClaims early = instance(50);
        fast(early, store.accepted());
        long job = store.accepted();
        paidUntil("1 DAY");
        assertThat(atGate(instance(50), job)).isEqualTo(CLAIMED);
        assertThat(paidUntil()).isBefore(store.rows.job(job).getUpdatedAt().plusSeconds(1));

        paidUntil("1 DAY");
        assertThat(fast(early, store.accepted())).isEqualTo(NEEDS_GATE);
    }

    @Test
    void gate_slows_down_while_an_earlier_claim_waits_for_a_worker() {
        long job = store.accepted();
        store.rows.execute("UPDATE refund_attempts SET claimed_at = claimed_at - INTERVAL 2 SECOND WHERE job_id = "
                + store.held().jobId());
        atGate(instance(50), job);
        assertThat(store.rows.attempts(job).getFirst().getClaimedAt())
                .isAfter(paidUntil().plusMillis(900));
    }

    @Test
    void call_of_two_requests_takes_two_permits() {
        Instant start = store.transactions.read(DatabaseClock::read);
        atGate(
                new RateLimitedClaims(
                        store.transactions, store.claims, Map.of(StoreFixture.LEDGER, ONE_CALL), any -> 2),
                store.accepted());
        assertThat(paidUntil()).isAfterOrEqualTo(start.plusSeconds(2_000));
    }

    @Test
    void look_up_of_an_outflow_takes_as_many_permits_as_a_claim() {
        Instant start = store.transactions.read(DatabaseClock::read);
        var limit = new RateLimitedClaims(
                store.transactions, store.claims, Map.of(StoreFixture.LEDGER, ONE_CALL), any -> 2);

        assertThat(limit.takeCall(StoreFixture.LEDGER)).isTrue();

        assertThat(paidUntil()).isAfterOrEqualTo(start.plusSeconds(1_999));
        assertThat(limit.takeCall(StoreFixture.LEDGER)).isFalse();
    }

    @Test
    void idle_instances_draw_little_and_leave_room_for_each_other() {
        long job = store.accepted();
        fast(instance(1_000), job);
        assertThat(paidUntil()).isBefore(store.rows.job(job).getUpdatedAt().minusMillis(90));
    }

    @Test
    void stored_proof_needs_no_rate_limit() {
        long job = store.accepted();
        store.evidenceArrived(job, new ProviderOutcome.Succeeded("pr-" + job), true);
        paidUntil("1 DAY");
        assertThat(fast(instance(50), job)).isEqualTo(CLAIMED);
    }

    @Test
    void operators_rate_goes_before_the_configured_one() {
        new ProviderControls(store.transactions)
                .change(
                        StoreFixture.LEDGER,
                        ProviderControl.Change.rateLimit(ONE_CALL),
                        new ProviderControl.By("ada", "too many calls"));
        RateLimitedClaims lanes = instance(1_000);
        assertThat(fast(lanes, store.accepted())).isEqualTo(CLAIMED);
        assertThat(fast(lanes, store.accepted())).isEqualTo(NEEDS_GATE);
    }

    @Test
    void instance_that_freezes_with_the_account_locked_holds_no_refund_and_stops_only_the_fast_lane() {
        long job = store.accepted();
        try (Paused<ClaimAnswer.Result> frozen = Paused.at(PausePoint.BEFORE_COMMIT, () -> fast(instance(50), job))) {
            assertThat(fast(instance(50), job)).isEqualTo(NEEDS_GATE);
            assertThat(atGate(instance(50), job)).isEqualTo(CLAIMED);
            assertThat(frozen.goOn()).isEqualTo(BUSY);
        }
    }

    @Test
    void claim_that_is_refused_or_repeated_costs_nothing() {
        Fence held = store.held();
        RateLimitedClaims lanes = instance(ONE_CALL);
        assertThat(fast(lanes, held.jobId())).isEqualTo(BUSY);
        assertThat(lanes.claim(store.rows.key(held.jobId()), held.claimId()).fence())
                .isEqualTo(held);
        assertThat(fast(lanes, store.accepted())).isEqualTo(CLAIMED);
    }

    @Test
    void closed_fast_lane_gives_no_new_claim_even_from_its_allotment() {
        RateLimitedClaims lanes = instance(1_000);
        long job = store.accepted();
        fast(lanes, store.accepted());
        lanes.closeFastLane();
        assertThat(fast(lanes, job)).isEqualTo(NEEDS_GATE);
        assertThat(atGate(lanes, job)).isEqualTo(CLAIMED);
    }

    @Test
    void gate_of_another_provider_gives_no_claim() {
        RateLimitedClaims lanes = new RateLimitedClaims(store.transactions, store.claims, Map.of("another", 50.0));
        assertThat(lanes.claimAtGate("another", store.rows.key(store.accepted()), UUID.randomUUID())
                        .result())
                .isEqualTo(NEEDS_GATE);
    }

    private static RateLimitedClaims instance(double callsPerSecond) {
        return new RateLimitedClaims(store.transactions, store.claims, Map.of(StoreFixture.LEDGER, callsPerSecond));
    }

    private static ClaimAnswer.Result fast(RateLimitedClaims lanes, long job) {
        return lanes.claim(store.rows.key(job), UUID.randomUUID()).result();
    }

    private static ClaimAnswer.Result atGate(RateLimitedClaims lanes, long job) {
        return lanes.claimAtGate(StoreFixture.LEDGER, store.rows.key(job), UUID.randomUUID())
                .result();
    }

    /** {@code fromNow}: as in INTERVAL. */
    private static void paidUntil(String fromNow) {
        String time = "UTC_TIMESTAMP(6) + INTERVAL " + fromNow;
        store.rows.execute("INSERT INTO provider_rate_limits VALUES ('ledger', " + time
                + ") ON DUPLICATE KEY UPDATE paid_until = " + time);
    }

    private static Instant paidUntil() {
        return store.transactions
                .read(sql ->
                        sql.fetchSingle(PROVIDER_RATE_LIMITS, PROVIDER_RATE_LIMITS.PROVIDER.eq(StoreFixture.LEDGER)))
                .getPaidUntil();
    }
}
