package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.StoreFixture.ACCOUNT;
import static dev.refundfence.engine.StoreFixture.CONTRACT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.schema.Tables.PROVIDER_RATE_LIMITS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.DirectIntake;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Databases;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.LookupWay;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.services.DatabaseServer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which waiting work goes out, and when. Most tests use a limit of one request in 100 s, and let time pass by changing the database. */
@Tag("service")
class AdmissionsTest {

    private static final double ONE_IN_100_SECONDS = 0.01;

    private final StoreFixture store = StoreFixture.shared();
    private final List<ValidRefundRequest> started = new ArrayList<>();
    private final PermitBalances balances = new PermitBalances();
    private final Engine engine = StoreFixture.started(
            store.engineWith(settings -> settings.permitBalances(balances).workflowStarter(started::add)));
    private final Admissions admissions = engine.admissions;
    private final DirectIntake intake = new DirectIntake(engine);

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void four_individual_refunds_are_dispatched_for_each_bulk_refund() {
        limit(ONE_IN_100_SECONDS);
        accept("shop", "bulk", 4, true);
        accept("shop", "single", 12, false);

        assertThat(admitOneByOne(10)).filteredOn(key -> key.startsWith("bulk")).containsExactly("bulk-0", "bulk-1");
    }

    @Test
    void dispatcher_alternates_between_callers_even_if_one_queued_first() {
        limit(ONE_IN_100_SECONDS);
        accept("festival", "many", 6, false);
        accept("kiosk", "few", 2, false);

        assertThat(admitOneByOne(5)).containsExactly("many-0", "few-0", "many-1", "few-1", "many-2");
    }

    @Test
    void lookups_are_dispatched_before_bulk_refunds() {
        limit(ONE_IN_100_SECONDS);
        accept("shop", "bulk", 5, true);
        Fence lost = store.newStartedSend();
        store.rows.expireLease(lost.jobId());
        store.closedAsSucceeded();
        store.rows.execute("UPDATE outflows SET next_lookup_at = UTC_TIMESTAMP(6)");

        assertThat(admitOneByOne(2)).containsExactlyInAnyOrder("outflow", keyOf(lost.jobId()));
    }

    @Test
    void resend_does_not_wait_behind_new_refunds() {
        limit(ONE_IN_100_SECONDS);
        Fence fence = store.claimed(accept("shop", "single", 4, false).getLast());
        store.begin(fence, NextAction.SEND);
        store.write(
                fence,
                new Decision.Reschedule(NextAction.SEND, Duration.ZERO, Decision.Explanation.because("not found")));

        assertThat(admitOneByOne(2)).contains("single-3");
    }

    @Test
    void all_instances_share_one_rate_limit() {
        limit(ONE_IN_100_SECONDS);
        accept("shop", "single", 4, false);
        admissions.admitDueWork().forEach(this::claim);
        timePasses();

        List<Admissions> others = IntStream.range(0, 3)
                .mapToObj(n -> instance(new PermitBalances()))
                .toList();
        var rounds = others.stream()
                .map(other -> CompletableFuture.supplyAsync(other::admitDueWork, Thread.ofVirtual()::start))
                .toList();
        List<Admissions.Work> admitted = new ArrayList<>();
        rounds.forEach(round -> admitted.addAll(round.join()));
        // The instance that wins the race may have skipped the rows that a loser had locked. Its next round finds them.
        others.forEach(other -> admitted.addAll(other.admitDueWork()));

        assertThat(admitted).hasSize(1);
    }

    @Test
    void throttling_at_one_instance_slows_all_instances() {
        limit(10);
        accept("shop", "single", 8, false);
        var rejected = new PermitBalances();
        IntStream.range(0, 100).forEach(n -> rejected.countRejection(LEDGER));
        instance(rejected).admitDueWork().forEach(this::claim);

        timePasses();
        assertThat(admitted()).hasSize(1).allSatisfy(this::claim);

        store.rows.execute("UPDATE provider_controls SET slowed_until = slowed_until - INTERVAL 3 MINUTE");
        timePasses();
        assertThat(admitted())
                .as("a full bucket of three permits, and one on credit")
                .hasSize(4);
    }

    @Test
    void changing_the_rate_limit_cancels_the_automatic_slowdown() {
        var controls = store.engine.providerControls;
        IntStream.range(0, 1_000).forEach(n -> balances.countRejection(LEDGER));
        admissions.admitDueWork();
        assertThat(controls.get(LEDGER).slowdown().share()).isLessThan(1);
        assertThat(controls.get(LEDGER).changedAt()).isNull();

        ProviderControl changed = controls.change(
                LEDGER, new ProviderControl.Change(null, 2.0, null), new ProviderControl.AuditInfo("ann", "a sale"));

        assertThat(changed.slowdown().rate(2)).isEqualTo(2);
    }

    @Test
    void rate_limit_counts_the_requests_that_were_actually_made() {
        limit(ONE_IN_100_SECONDS);
        accept("shop", "single", 1, false);
        Permits permits = admissions.admitDueWork().getFirst().permits();
        Instant afterAdmission = paidUntil();

        balances.runWithPermits(permits, () -> requests(4));
        admissions.admitDueWork();
        assertThat(secondsBetween(afterAdmission, paidUntil())).isEqualTo(300);

        balances.runWithPermits(permits, () -> requests(0));
        admissions.admitDueWork();
        assertThat(secondsBetween(afterAdmission, paidUntil())).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, 3",
        "true, false, 2",
        "true, true, 5",
    })
    void every_request_that_a_refund_needs_counts_toward_the_rate_limit(
            boolean readsPayment, boolean hasEarlierRefund, int permits) {
        String payment = store.payment();
        if (hasEarlierRefund) {
            Fence earlier = store.claimed(store.accepted(payment));
            store.callAndWrite(earlier, NextAction.SEND, StoreFixture.succeeded(earlier));
        }
        store.accepted(payment);

        ProviderContract contract = CONTRACT.with(
                        new ProviderContract.Capabilities(false, true, Map.of(), readsPayment))
                .with(new LookupPromise(
                        List.of(LookupWay.LIST_BY_PAYMENT), Duration.ZERO, 2, Duration.ofSeconds(30), 3));

        List<Admissions.Work> work =
                StoreFixture.started(store.engine(contract)).admissions.admitDueWork();

        assertThat(work).extracting(Admissions.Work::permits).containsExactly(new Permits(LEDGER, permits));
    }

    @Test
    void failure_to_dispatch_for_one_provider_does_not_affect_other_providers() {
        long job = store.accepted();
        var providers = new Providers(Map.of(LEDGER, new ScriptedGateway(), "broken", new ScriptedGateway()));
        Admissions both =
                StoreFixture.started(store.engine(providers, settings -> settings.permitBalances(balances))).admissions;
        store.asOwner("ALTER TABLE provider_rate_limits ADD CONSTRAINT ck_broken"
                + " CHECK (provider <> 'broken' OR permits_used_until < '2000-01-01')");
        try {
            assertThat(both.admitDueWork())
                    .singleElement()
                    .matches(work -> ((Admissions.AdmittedRefund) work).jobId() == job);
            assertThat(balances.balanceOf("broken"))
                    .as("the reserve that its round has failed to draw")
                    .isZero();
        } finally {
            store.asOwner("ALTER TABLE provider_rate_limits DROP CONSTRAINT ck_broken");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 0"})
    void background_lookups_pause_when_the_provider_throttles_them(boolean rejected, int admittedNext) {
        store.closedAsSucceeded();
        store.rows.execute("UPDATE outflows SET next_lookup_at = UTC_TIMESTAMP(6)");
        var lookUp = (Admissions.Lookup) admissions.admitDueWork().getFirst();
        timePasses();

        admissions.lookupFinished(lookUp, rejected ? Duration.ofHours(1) : Duration.ZERO);

        assertThat(admissions.admitDueWork()).hasSize(admittedNext);
    }

    @Test
    void lookups_for_the_same_payment_never_run_concurrently() {
        store.closedAsSucceeded();
        store.rows.execute("UPDATE outflows SET next_lookup_at = UTC_TIMESTAMP(6)");
        store.rows.execute("UPDATE payments SET read_due_at = UTC_TIMESTAMP(6) WHERE refunded_minor > 0");

        List<Admissions.Work> first = admissions.admitDueWork();
        timePasses();
        assertThat(first).hasSize(1);
        assertThat(admissions.admitDueWork()).isEmpty();

        admissions.lookupFinished((Admissions.Lookup) first.getFirst(), Duration.ZERO);
        store.rows.execute("UPDATE outflows SET next_lookup_at = NULL");
        timePasses();
        assertThat(admissions.admitDueWork())
                .singleElement()
                .matches(read -> ((Admissions.Lookup) read).outflowId() == null);
    }

    @Test
    void raising_low_rate_limit_shortens_wait() {
        limit(0.001);
        accept("shop", "single", 2, false);
        admissions.admitDueWork();
        Instant afterAdmission = paidUntil();

        store.rows.execute("UPDATE provider_controls SET requests_per_second = 25");
        admissions.admitDueWork();

        assertThat(paidUntil()).isBefore(afterAdmission.minusSeconds(600));
    }

    @Test
    void dispatcher_waits_while_too_many_dispatched_refunds_are_unclaimed() {
        limit(5);
        accept("shop", "single", 8, false);
        List<Admissions.Work> unclaimed = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            timePasses();
            unclaimed.addAll(admissions.admitDueWork());
        }
        assertThat(unclaimed).as("0.6 s of the limit").hasSize(3);

        claim(unclaimed.getFirst());
        timePasses();
        assertThat(admissions.admitDueWork()).hasSize(1);
    }

    @Test
    void claims_that_reach_workers_late_keep_the_backlog_in_the_database() {
        limit(1_000);
        IntStream.range(0, 4).forEach(payment -> accept("shop", "bulk" + payment, 5, true));
        IntStream.range(0, 60).forEach(late -> admissions.noteSendPickedUp(LEDGER, Duration.ofSeconds(4)));
        timePasses();
        List<ClaimResult> claims = admitted().stream().map(this::claim).toList();
        assertThat(claims).hasSize(8);
        timePasses();
        assertThat(admitted()).isEmpty();
        assertThat(claim(store.rows.key(accept("shop", "new", 1, true).getFirst()))
                        .result())
                .isEqualTo(ClaimResult.Status.QUEUED);

        store.begin(claims.getFirst().fence(), NextAction.SEND);
        assertThat(admitted()).as("a call has started").hasSize(1);

        IntStream.range(0, 10).forEach(prompt -> admissions.noteSendPickedUp(LEDGER, Duration.ZERO));
        assertThat(admitted()).as("workers have caught up").hasSize(5);
    }

    @Test
    void worker_reports_how_late_it_picks_up_a_send() {
        limit(1_000);
        Fence late = store.claimed(accept("shop", "late", 1, true).getFirst());
        store.rows.execute("UPDATE refund_attempts SET claimed_at = claimed_at - INTERVAL 4 SECOND");
        IntStream.range(0, 60).forEach(send -> engine.fencedCalls.prepareRead(late));
        IntStream.range(0, 4).forEach(payment -> accept("shop", "bulk" + payment, 5, true));
        timePasses();

        assertThat(admitted()).hasSize(7);
    }

    @Test
    void unclaimed_bulk_refunds_do_not_block_individual_refunds() {
        limit(5);
        accept("shop", "bulk", 8, true);
        assertThat(admitWithoutClaims()).containsExactly("bulk-0", "bulk-1", "bulk-2");

        accept("shop", "single", 4, false);

        assertThat(admitWithoutClaims()).containsExactly("single-0", "single-1");
    }

    private List<String> admitWithoutClaims() {
        List<String> keys = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            timePasses();
            admitted().forEach(refund -> keys.add(keyOf(refund.jobId())));
        }
        return keys;
    }

    @Test
    void low_rate_limit_lets_only_one_refund_start_without_queueing() {
        limit(2);
        admissions.admitDueWork();
        long first = accept("shop", "first", 1, false).getFirst();
        long second = accept("shop", "second", 1, false).getFirst();

        assertThat(claim(store.rows.key(first)).result()).isEqualTo(ClaimResult.Status.CLAIMED);
        assertThat(claim(store.rows.key(second)).result()).isEqualTo(ClaimResult.Status.QUEUED);
    }

    @Test
    void refund_is_queued_if_its_payment_has_another_unfinished_refund() {
        limit(100);
        admissions.admitDueWork();
        long job = accept("shop", "two", 2, false).getFirst();

        assertThat(claim(store.rows.key(job)).result()).isEqualTo(ClaimResult.Status.QUEUED);
    }

    @Test
    void refund_is_dispatched_again_if_no_worker_claims_it_in_time() {
        long job = store.accepted();
        assertThat(admitted()).singleElement().matches(refund -> !refund.previousAdmissionExpired());
        assertThat(admitted()).isEmpty();

        store.rows.changeTime(job, REFUND_JOBS.WAKE_AT, "UTC_TIMESTAMP(6)");

        assertThat(admitted()).singleElement().matches(Admissions.AdmittedRefund::previousAdmissionExpired);
    }

    @Test
    void dispatched_refund_must_queue_again_if_worker_claims_it_too_late() {
        long job = store.accepted();
        admitted();
        // With spare permits, the claim would skip the queue.
        balances.add(LEDGER, -balances.balanceOf(LEDGER));

        store.rows.changeTime(job, REFUND_JOBS.WAKE_AT, "UTC_TIMESTAMP(6)");

        assertThat(claim(store.rows.key(job)).result()).isEqualTo(ClaimResult.Status.QUEUED);
    }

    @Test
    void no_sends_are_dispatched_during_provider_pause_or_possible_data_loss() {
        Fence lost = store.newStartedSend();
        store.rows.expireLease(lost.jobId());
        long waiting = store.accepted();

        store.rows.pauseSends("maintenance");
        assertThat(admitted()).extracting(Admissions.AdmittedRefund::jobId).containsExactly(lost.jobId());

        store.rows.resumeSends();
        assertThat(store.engine.admissions.admitDueWork())
                .as("an instance that has not checked the database")
                .isEmpty();
        assertThat(admitted()).extracting(Admissions.AdmittedRefund::jobId).containsExactly(waiting);
    }

    @Test
    void refunds_that_need_no_provider_call_bypass_rate_limit() {
        limit(ONE_IN_100_SECONDS);
        store.accepted();
        admissions.admitDueWork().forEach(this::claim);
        long cancelled = store.accepted();
        store.cancel(store.rows.key(cancelled));
        Fence pending = store.newClaim();
        store.callAndWrite(pending, NextAction.SEND, new ProviderOutcome.Unknown("read_timeout"));
        store.storeWebhook(pending.jobId(), StoreFixture.succeeded(pending), true);

        List<Admissions.Work> work = admissions.admitDueWork();

        assertThat(work)
                .map(this::claim)
                .extracting(ClaimResult::result)
                .containsExactly(ClaimResult.Status.CLOSED, ClaimResult.Status.CLAIMED);
        assertThat(store.rows.job(cancelled).getDueAt()).isNull();
    }

    @Test
    void duplicate_workflow_is_still_woken_up_after_its_refund_has_finished() {
        Fence replaced = store.newClaim();
        assertThat(claim(store.rows.key(replaced.jobId())).result()).isEqualTo(ClaimResult.Status.BUSY);
        Instant leaseUntil = store.rows.job(replaced.jobId()).getLeaseUntil();

        store.callAndWrite(replaced, NextAction.SEND, StoreFixture.succeeded(replaced));

        assertThat(store.rows.job(replaced.jobId()).getDueAt()).isEqualTo(leaseUntil);
    }

    @Test
    void refund_keeps_its_queue_position_when_rate_limit_is_reached() {
        limit(ONE_IN_100_SECONDS);
        List<Long> jobs = accept("shop", "single", 3, false);
        admissions.admitDueWork().forEach(this::claim);

        assertThat(claim(store.rows.key(jobs.get(2))).result()).isEqualTo(ClaimResult.Status.QUEUED);
        assertThat(admitOneByOne(2)).containsExactly("single-1", "single-2");
    }

    @Test
    void new_refund_starts_immediately_only_without_backlog() {

        ValidRefundRequest first = StoreFixture.request(store.payment(), 1_500);
        admissions.admitDueWork();

        intake.accept(first);
        assertThat(started).containsExactly(first);
        assertThat(claim(first.key()).result()).isEqualTo(ClaimResult.Status.CLAIMED);

        limit(ONE_IN_100_SECONDS);
        accept("shop", "waiting", 2, false);
        admissions.admitDueWork();
        balances.returnPermits(new Permits(LEDGER, 1));
        intake.accept(StoreFixture.request(store.payment(), 1_500));
        assertThat(started).containsExactly(first);
    }

    @Test
    void second_refund_of_a_payment_is_queued_while_the_first_is_unfinished() {

        String payment = store.payment();
        ValidRefundRequest first = StoreFixture.request(payment, 1_500);
        admissions.admitDueWork();

        intake.accept(first);
        balances.returnPermits(new Permits(LEDGER, 1));
        intake.accept(StoreFixture.request(payment, 1_000));

        assertThat(started).containsExactly(first);
        assertThat(admitted()).hasSize(1);
    }

    @Test
    void long_queue_does_not_cause_a_refund_to_be_dispatched_twice() {
        limit(100);
        long earlier = accept("shop", "earlier", 1, false).getFirst();
        accept("shop", "many", 20, false);

        assertThat(admitted())
                .extracting(Admissions.AdmittedRefund::jobId)
                .containsOnlyOnce(earlier)
                .hasSize(RefundsInProgress.MAX_PER_PAYMENT + 1);
    }

    @Test
    void payment_with_many_refunds_does_not_block_other_payments() {
        limit(100);
        List<Long> many = accept("shop", "many", 20, false);
        long other = accept("shop", "other", 1, false).getFirst();
        int most = RefundsInProgress.MAX_PER_PAYMENT;

        List<Admissions.AdmittedRefund> first = admitted();
        assertThat(first)
                .extracting(Admissions.AdmittedRefund::jobId)
                .hasSize(most + 1)
                .containsAll(many.subList(0, most))
                .endsWith(other);

        List<Fence> claims = first.stream().map(work -> claim(work).fence()).toList();
        timePasses();
        assertThat(admitted()).as("claimed refunds count too").isEmpty();

        store.callAndWrite(claims.getFirst(), NextAction.SEND, StoreFixture.succeeded(claims.getFirst()));
        timePasses();
        assertThat(admitted()).extracting(Admissions.AdmittedRefund::jobId).containsExactly(many.get(most));

        store.rows.expireLease(claims.get(1).jobId());
        timePasses();
        assertThat(admitted()).as("an expired claim makes room").hasSize(1);
    }

    @Test
    void dispatcher_reads_a_long_queue_in_several_passes() {
        limit(100);
        accept("shop", "many", 250, false);
        long other = accept("shop", "other", 1, false).getFirst();

        List<Admissions.AdmittedRefund> first = admitted();
        assertThat(first).hasSize(RefundsInProgress.MAX_PER_PAYMENT);
        first.forEach(this::claim);
        timePasses();
        assertThat(admitted()).isEmpty();
        assertThat(admitted()).extracting(Admissions.AdmittedRefund::jobId).containsExactly(other);
    }

    @Test
    void individual_refund_can_skip_a_queue_of_bulk_refunds() {
        limit(ONE_IN_100_SECONDS);
        accept("shop", "bulk", 4, true);
        timePasses();
        assertThat(admitted()).hasSize(1);
        long first = accept("shop", "first", 1, false).getFirst();
        long second = accept("shop", "second", 1, false).getFirst();

        assertThat(claim(store.rows.key(first)).result()).isEqualTo(ClaimResult.Status.CLAIMED);
        assertThat(balances.balanceOf(LEDGER)).as("its requests count").isNegative();
        assertThat(claim(store.rows.key(second)).result()).isEqualTo(ClaimResult.Status.QUEUED);
    }

    @Test
    void duplicate_refund_request_does_not_count_toward_the_rate_limit() {

        ValidRefundRequest request = StoreFixture.request(store.payment(), 1_500);
        admissions.admitDueWork();
        intake.accept(request);
        double held = balances.balanceOf(LEDGER);

        assertThat(intake.accept(request)).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(balances.balanceOf(LEDGER)).isPositive().isEqualTo(held);
    }

    @Test
    void another_instance_dispatches_refund_if_first_instance_shuts_down() {
        long job = store.accepted();
        admitted();

        admissions.close();

        assertThat(claim(store.rows.key(job)).result()).isEqualTo(ClaimResult.Status.QUEUED);
        assertThat(store.rows.job(job).getLane()).isEqualTo(Lane.SINGLE);
        store.rows.changeTime(job, REFUND_JOBS.WAKE_AT, "wake_at - INTERVAL 1 SECOND");
        assertThat(instance(new PermitBalances()).admitDueWork()).hasSize(1);
    }

    @Test
    void refund_for_unconfigured_account_is_postponed_one_hour() {
        long job = store.accepted();
        store.asOwner("UPDATE refund_jobs SET provider_account = 'earlier'");
        assertThat(admitted()).isEmpty();

        store.rows.changeTime(job, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL 61 MINUTE");

        assertThat(admitted()).hasSize(1);
    }

    @Test
    void locked_refund_does_not_block_queue() {
        limit(ONE_IN_100_SECONDS);
        List<Long> jobs = accept("shop", "single", 2, false);

        List<Admissions.AdmittedRefund> meanwhile = store.transactions.read(sql -> {
            LockedRefund.lock(sql, jobs.getFirst());
            return admitted();
        });

        assertThat(meanwhile).extracting(Admissions.AdmittedRefund::jobId).containsExactly(jobs.getLast());
    }

    @Test
    @Tag("slow")
    void dispatcher_reads_few_rows_even_in_a_large_database() {
        try (StoreFixture large = StoreFixture.on(DatabaseServer.shared());
                HikariDataSource one = Databases.pool(large.login(), "one", 1)) {
            long like = large.accepted();
            // 4,096 each: due, due next month, and closed. Each has its own payment.
            large.rows.execute("""
                    INSERT INTO refund_jobs (caller, operation_key, request_hash, payment_id, provider, provider_account, provider_key,
                        amount_minor, currency, state, next_action, lane, next_run_at, created_at, updated_at, closed_at)
                    WITH RECURSIVE number (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM number WHERE n < 64)
                    SELECT caller, UUID(), request_hash, UUID(), provider, provider_account, UUID(), amount_minor, currency, kind.state,
                        next_action, kind.lane, UTC_TIMESTAMP(6) + INTERVAL due HOUR, created_at, updated_at, IF(due IS NULL, created_at, NULL)
                    FROM refund_jobs, number, number more, (SELECT 'ready' AS state, 'bulk' AS lane, -1 AS due
                        UNION SELECT 'ready', 'poll', 720 UNION SELECT 'cancelled', 'no_call', NULL) kind""");
            large.rows.execute("ANALYZE TABLE refund_jobs");
            Engine session = StoreFixture.started(StoreFixture.engineOn(one));
            Rows counters = new Rows(session.transactions);
            long before = counters.rowsRead();

            List<Admissions.Work> work = session.admissions.admitDueWork();

            assertThat(work).anyMatch(each -> ((Admissions.AdmittedRefund) each).jobId() == like);
            assertThat(counters.rowsRead() - before).isLessThan(300);
        }
    }

    private Admissions instance(PermitBalances own) {
        return StoreFixture.started(store.engineWith(settings -> settings.permitBalances(own))).admissions;
    }

    /** Accepts refunds with the keys {@code name-0}, {@code name-1} and so on, and returns their ids. */
    private List<Long> accept(String callerName, String name, int count, boolean bulk) {
        Caller caller = new Caller(callerName);
        store.paymentIntake.register(
                new Payment(caller, name, new Payment.ProviderRef(LEDGER, ACCOUNT, name), new Money(100_000, "EUR")));
        return IntStream.range(0, count)
                .mapToObj(n -> new ValidRefundRequest(
                        new RefundKey(caller, new OperationKey(name + "-" + n)),
                        name,
                        new Money(100, "EUR"),
                        new ValidRefundRequest.Extras(null, Map.of(), bulk, Map.of()),
                        null,
                        false,
                        null))
                .map(request -> ((IntakeResult.Accepted) store.refundIntake.accept(request))
                        .refund()
                        .jobId())
                .toList();
    }

    /** Lets time pass until that many are admitted and claimed, and returns their operation keys. */
    private List<String> admitOneByOne(int count) {
        List<String> keys = new ArrayList<>();
        for (int n = 0; n < count; n++) {
            timePasses();
            List<Admissions.Work> work = admissions.admitDueWork();
            assertThat(work).hasSize(1);
            if (work.getFirst() instanceof Admissions.AdmittedRefund refund) {
                assertThat(claim(refund).result()).isEqualTo(ClaimResult.Status.CLAIMED);
                keys.add(keyOf(refund.jobId()));
            } else {
                keys.add("outflow");
            }
        }
        return keys;
    }

    private List<Admissions.AdmittedRefund> admitted() {
        return admissions.admitDueWork().stream()
                .map(Admissions.AdmittedRefund.class::cast)
                .toList();
    }

    private ClaimResult claim(Admissions.Work work) {
        return claim(((Admissions.AdmittedRefund) work).request().key());
    }

    private ClaimResult claim(RefundKey key) {
        return store.claims.claim(key, UUID.randomUUID(), admissions);
    }

    private String keyOf(long job) {
        return store.rows.key(job).operationKey().value();
    }

    private int requests(int count) {
        IntStream.range(0, count).forEach(n -> balances.charge(LEDGER));
        return count;
    }

    private void limit(double perSecond) {
        store.rows.execute(
                "INSERT INTO provider_controls (provider, requests_per_second, changed_by, changed_at) VALUES ('ledger', "
                        + perSecond + ", 'test', UTC_TIMESTAMP(6))");
    }

    private void timePasses() {
        store.transactions.write(sql -> sql.update(PROVIDER_RATE_LIMITS)
                .set(PROVIDER_RATE_LIMITS.PERMITS_USED_UNTIL, DatabaseClock.nowPlus(Duration.ofDays(-1)))
                .execute());
    }

    private Instant paidUntil() {
        return store.transactions.read(sql -> sql.fetchValue(PROVIDER_RATE_LIMITS.PERMITS_USED_UNTIL));
    }

    private static long secondsBetween(Instant from, Instant to) {
        return Math.round(Duration.between(from, to).toMillis() / 1000.0);
    }
}
