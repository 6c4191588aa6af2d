package dev.refundfence.engine.dispatch;

import static dev.refundfence.engine.StoreFixture.CONTRACT;
import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.schema.Tables.PROVIDER_CONTROLS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl;
import dev.refundfence.engine.dispatch.rules.ProbeIntervals;
import dev.refundfence.engine.refund.Jobs;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.report.Stalls;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.engine.worker.Worker;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** First sends wait while a provider answers none. Time passes only by changes of the database. */
@Tag("service")
class CircuitBreakerTest {

    private static final ProviderOutcome BAD_GATEWAY = new ProviderOutcome.Unknown("http_502");
    private static final ProviderOutcome UNREACHABLE = new ProviderOutcome.NotSent("connect_refused");
    private static final ProviderContract WITHOUT_RESENDS = CONTRACT.with(new ProviderContract.KeyPromise(
            ProviderContract.Alphabet.LETTERS_AND_DIGITS, 32, Duration.ofHours(1), ProviderContract.Resend.NO_PROMISE));

    private final StoreFixture store = StoreFixture.shared();
    private final ProviderControls controls = store.engine.providerControls;
    private final ScriptedGateway provider = new ScriptedGateway();
    private final Worker worker = new Worker(store.pool, provider);
    private final Admissions admissions = StoreFixture.started(store.engine(WITHOUT_RESENDS)).admissions;

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void breaker_opens_after_five_requests_go_unanswered() {
        IntStream.range(0, 4).forEach(n -> send(store.accepted(), BAD_GATEWAY));
        assertThat(isOpen()).isFalse();

        send(store.accepted(), BAD_GATEWAY);

        assertThat(isOpen()).isTrue();
    }

    @Test
    void open_breaker_blocks_new_refunds_but_allows_lookups_and_resends() {
        long waiting = store.accepted();
        Fence lost = store.newStartedSend();
        store.rows.expireLease(lost.jobId());
        Fence resent = store.newStartedSend();
        store.write(
                resent,
                new Decision.Reschedule(NextAction.SEND, Duration.ZERO, Decision.Explanation.because("not found")));
        open();

        assertThat(admitted())
                .containsExactlyInAnyOrder(lost.jobId(), resent.jobId())
                .doesNotContain(waiting);
    }

    @Test
    void new_refund_must_queue_while_breaker_is_open() {
        long job = store.accepted();
        send(job, UNREACHABLE);
        store.rows.changeTime(job, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");
        admitted();
        assertThat(admissions.tryToSkipQueue(Jobs.toRefund(store.rows.job(job)), store.rows.paymentOf(job)))
                .isNotNull();

        open();
        admitted();

        assertThat(admissions.tryToSkipQueue(Jobs.toRefund(store.rows.job(job)), store.rows.paymentOf(job)))
                .isNull();
    }

    @Test
    void breaker_closes_as_soon_as_a_trial_refund_succeeds() {
        List<Long> jobs = Stream.generate(store::accepted).limit(3).toList();
        open();
        probeIsDue();

        assertThat(admitted()).containsExactly(jobs.getFirst());
        assertThat(admitted()).as("while the probe is admitted").isEmpty();
        Fence probe = store.claimed(jobs.getFirst());
        store.begin(probe, NextAction.SEND);
        assertThat(admitted()).as("while the probe is in flight").isEmpty();
        store.storeResponse(probe, NextAction.SEND, StoreFixture.succeeded(probe));

        assertThat(admitted()).containsExactlyElementsOf(jobs.subList(1, 3));
        assertThat(isOpen()).isFalse();
    }

    @Test
    void only_one_instance_sends_the_trial_refund_after_an_outage() {
        open();
        var seen = new CircuitBreaker(LEDGER, 0, probeAt(), null);

        assertThat(Stream.of(1L, 2L)
                        .map(job -> store.transactions.write(sql -> seen.tryToBeginProbe(sql, job, seen.probeAt()))))
                .containsExactly(true, false);
    }

    @Test
    void breaker_waits_30_minutes_after_three_trial_refunds_fail() {
        List<Long> jobs = Stream.generate(store::accepted).limit(4).toList();
        open();
        for (long job : jobs.subList(0, 3)) {
            probeIsDue();
            assertThat(admitted()).containsExactly(job);
            send(job, BAD_GATEWAY);
            store.rows.changeTime(job, REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");
            assertThat(admitted()).isEmpty();
        }
        assertThat(probeAt())
                .isAfter(store.transactions.read(DatabaseClock::read).plus(Duration.ofMinutes(20)));

        var by = new ProviderControl.AuditInfo("ann", "the outage is over");
        ProviderControl paused = controls.change(LEDGER, ProviderControl.Change.PAUSE, by);
        controls.change(LEDGER, ProviderControl.Change.resume(paused.changedAt()), by);

        assertThat(admitted()).containsExactly(jobs.getLast());
    }

    @Test
    void trial_refund_that_cannot_connect_is_followed_at_once_by_a_new_trial() {
        long first = store.accepted();
        long second = store.accepted();
        store.accepted();
        open();
        probeIsDue();
        admitted();

        send(first, UNREACHABLE);

        assertThat(admitted()).containsExactly(second);
    }

    @Test
    void trial_refund_counts_as_failed_if_its_worker_crashes() {
        long first = store.accepted();
        store.accepted();
        open();
        probeIsDue();
        admitted();
        Fence probe = store.claimed(first);
        store.begin(probe, NextAction.SEND);

        store.takeOver(probe);

        assertThat(admitted()).isEmpty();
        assertThat(store.transactions.<Integer>read(sql -> sql.fetchValue(PROVIDER_CONTROLS.BREAKER_FAILED_PROBES)))
                .isOne();
    }

    @ParameterizedTest
    @CsvSource({"true, READY", "false, MANUAL_REVIEW"})
    void provider_outage_does_not_count_toward_the_retry_deadline(boolean wasOpen, RefundState state) {
        long job = store.accepted();
        send(job, UNREACHABLE);
        store.rows.advanceTime(job, "25 HOUR");
        if (wasOpen) {
            open();
        }

        send(job, UNREACHABLE);

        assertThat(store.rows.job(job).getState()).isEqualTo(state);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void open_breaker_does_not_delay_review_of_possible_duplicate(boolean isOtherMoneyReported) {
        long job = store.accepted();
        if (isOtherMoneyReported) {
            List<String> payment = List.of(store.rows.paymentOf(job).getProviderPaymentId());
            Reports.hint(
                    store,
                    new ReportedRefund("by-hand", payment, new Money(500, "EUR"), ReportedRefund.Status.SUCCEEDED));
        }
        var unexplained = new ProviderOutcome.NotSent(StopReason.REFUNDS_UNEXPLAINED);
        send(job, unexplained);
        store.rows.advanceTime(job, "25 HOUR");
        open();

        send(job, unexplained);

        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(ReviewReason.POSSIBLE_DUPLICATE);
    }

    @Test
    void open_breaker_is_reported_as_cause_of_stalled_refunds() {
        store.rows.changeTime(store.accepted(), REFUND_JOBS.NEXT_RUN_AT, "UTC_TIMESTAMP(6) - INTERVAL 3 MINUTE");
        open();

        assertThat(StoreFixture.started(store.engine).stalls.check().stalls())
                .extracting(Stalls.Stall::cause)
                .containsExactly(StallCause.BREAKER_OPEN);
    }

    @Test
    void breaker_probes_provider_less_often_if_resending_refunds_is_unsafe() {
        assertThat(IntStream.range(0, 7)
                        .mapToLong(n -> ProbeIntervals.after(n, CONTRACT).toSeconds()))
                .containsExactly(2L, 4L, 8L, 16L, 32L, 60L, 60L);
        assertThat(IntStream.range(0, 5)
                        .mapToLong(n -> ProbeIntervals.after(n, WITHOUT_RESENDS).toSeconds()))
                .containsExactly(30L, 60L, 120L, 1_800L, 1_800L);
    }

    private void send(long job, ProviderOutcome outcome) {
        provider.onNextCall(send -> ScriptedGateway.silence(outcome));
        worker.sendAndWrite(store.claimed(job));
    }

    private void open() {
        controls.openBreaker(LEDGER, WITHOUT_RESENDS);
        store.rows.execute("UPDATE provider_controls SET breaker_probe_at = UTC_TIMESTAMP(6) + INTERVAL 10 MINUTE");
    }

    private boolean isOpen() {
        return controls.get(LEDGER).breakerOpenedAt() != null;
    }

    private void probeIsDue() {
        store.rows.execute("UPDATE provider_controls SET breaker_probe_at = UTC_TIMESTAMP(6)");
    }

    private Instant probeAt() {
        return store.transactions.read(sql -> sql.fetchValue(PROVIDER_CONTROLS.BREAKER_PROBE_AT));
    }

    /** The refunds that two rounds admit, because a round acts on what the one before has learnt from a probe. */
    private List<Long> admitted() {
        return Stream.of(admissions.admitDueWork(), admissions.admitDueWork())
                .flatMap(List::stream)
                .filter(Admissions.AdmittedRefund.class::isInstance)
                .map(work -> ((Admissions.AdmittedRefund) work).jobId())
                .toList();
    }
}
