package dev.refundfence.engine.batch;

import static dev.refundfence.engine.StoreFixture.LEDGER;
import static dev.refundfence.engine.StoreFixture.SHOP;
import static dev.refundfence.engine.batch.BatchFixture.ANN;
import static dev.refundfence.engine.batch.BatchFixture.BOB;
import static dev.refundfence.engine.batch.BatchFixture.CALLER;
import static dev.refundfence.engine.batch.BatchFixture.key;
import static dev.refundfence.engine.batch.BatchFixture.line;
import static dev.refundfence.engine.batch.BatchFixture.tickets;
import static dev.refundfence.engine.batch.LineResult.Outcome.CANCELLED;
import static dev.refundfence.engine.batch.LineResult.Outcome.PAID;
import static dev.refundfence.engine.batch.LineResult.Outcome.WAITING;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.Change;
import dev.refundfence.engine.refund.rules.SendRules;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.engine.worker.ScriptedGateway;
import dev.refundfence.provider.ProviderGateway;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each line of a started batch is paid once or not at all, whatever stops the batch or its runners. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class BatchRunTest {
    @AutoClose
    private final BatchFixture shop = new BatchFixture();

    @Test
    void two_workers_submit_the_same_batch_lines_only_once() {
        long id = shop.upload(ANN, tickets(12));
        try (var late = afterReadingTheCursor(shop.runner()::checkUploadedBatches)) {
            assertThat(shop.runner().checkUploadedBatches()).isTrue();
            assertThat(late.goOn()).isFalse();
        }
        shop.start(id, BOB);
        try (var late = afterReadingTheCursor(shop.runner()::advanceStartedBatches)) {
            shop.runWithoutSends();
            late.goOn();
        }

        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 12));
        assertThat(shop.batch(id).state()).isEqualTo(BatchState.FINISHED);
        assertThat(shop.store.rows.events(0)).containsExactly("batch.finished");
        assertThat(shop.reports.chartPoints(id, 5).getLast().paid()).isEqualTo(12);
    }

    /** A runner's first transaction lists the batches with their cursors. */
    private static Paused<Boolean> afterReadingTheCursor(Callable<Boolean> step) {
        return Paused.at(PausePoint.TRANSACTION_OPEN, 1, step);
    }

    @Test
    void batch_finishes_despite_worker_crash_before_or_after_any_commit() {
        long id = shop.upload(ANN, tickets(11));
        for (int survived = 0; shop.batch(id).state() != BatchState.FINISHED; survived++) {
            assertThat(survived).isLessThan(100);
            BatchRunner runner = shop.runner();
            Paused.dyingAfter(survived % 7, () -> runner.checkUploadedBatches() || runner.advanceStartedBatches());
            if (shop.batch(id).state() == BatchState.CHECKED) {
                shop.start(id, BOB);
            }
            shop.sendRound();
        }

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 11));
    }

    @Test
    void batch_queues_only_refunds_that_can_be_sent_within_four_seconds() {
        long id = approvedAndPastItsTrial(tickets(40));
        limitTo(4);

        shop.runWithoutSends();
        assertThat(shop.batch(id).acceptedLines()).isEqualTo(26);
        assertThat(shop.store.payments.find(SHOP, "order-27")).isEmpty();
        shop.batches.cancel(id, ANN, "wrong amount");
        shop.runWithoutSends();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 10), entry(CANCELLED, 30));
    }

    @Test
    void refund_requested_through_both_a_batch_and_the_api_is_sent_once() {
        String payment = shop.store.payment();
        shop.approved(List.of(line("rest", payment, null)));
        shop.runAndSend();
        var none = ValidRefundRequest.Extras.NONE;
        var all =
                new ValidRefundRequest(BatchFixture.key("rest"), payment, new Money(0, "EUR"), none, null, true, null);
        var stale = new ValidRefundRequest(
                BatchFixture.key("other"), payment, new Money(3_000, "EUR"), none, null, false, 10_000L);

        assertThat(shop.store.refundIntake.accept(all)).isInstanceOf(IntakeResult.AlreadyAccepted.class);
        assertThat(shop.store.refundIntake.accept(stale))
                .hasFieldOrPropertyWithValue("code", RejectionCode.BALANCE_CHANGED);
        assertThat(shop.lines(shop.checked(ANN, List.of(line("rest", payment, null), line("more", payment, null)))))
                .extracting(LineResult::verdict)
                .containsExactly(LineVerdict.KNOWN, LineVerdict.ALREADY_REFUNDED);
        assertThat(shop.sends()).isOne();
    }

    @Test
    void refund_on_hold_does_not_block_next_batch_line() {
        long id = approvedAndPastItsTrial(tickets(25));
        limitTo(1);
        shop.runWithoutSends();
        assertThat(shop.batch(id).acceptedLines()).isEqualTo(20);

        shop.store.disputes.setDisputed(SHOP, "order-11", true);
        shop.runWithoutSends();

        assertThat(shop.batch(id).acceptedLines()).isEqualTo(21);
    }

    @Test
    void batch_whose_last_refund_is_on_hold_has_no_expected_end() {
        String payment = shop.store.payment();
        long id = shop.approved(List.of(line("held", payment, 2_000L)));
        shop.store.disputes.setDisputed(SHOP, payment, true);
        assertThat(shop.reports.progress(id).expectedEnd()).isNotNull();

        shop.runAndSend();

        assertThat(shop.reports.progress(id).onHold()).isOne();
        assertThat(shop.reports.progress(id).expectedEnd()).isNull();
    }

    @Test
    void paused_provider_stops_new_lines_from_queueing() {
        long id = approvedAndPastItsTrial(tickets(30));
        limitTo(1);
        shop.runWithoutSends();
        ClaimResult claimed = shop.store.claim(shop.job("k-11"));

        shop.controls.change(LEDGER, Change.PAUSE, new AuditInfo("ann", "an incident"));
        shop.finish(claimed);
        IntStream.rangeClosed(11, 20).forEach(n -> shop.store.rows.advanceTime(shop.job("k-" + n), "1 HOUR"));
        shop.runAndSend();

        assertThat(shop.reports.countOpenRefunds(id)).isEqualTo(10);
        assertThat(shop.sends()).isEqualTo(10);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void unreachable_provider_stops_new_lines_from_queueing(boolean mayHaveArrived) {
        long id = approvedAndPastItsTrial(tickets(30));
        limitTo(1);
        shop.runWithoutSends();
        ProviderOutcome outage = mayHaveArrived
                ? new ProviderOutcome.Unknown("http_502")
                : new ProviderOutcome.NotSent("connection refused");

        for (int round = 0; round < 3; round++) {
            for (int n = 11; n <= 20; n++) {
                shop.provider.onNextCall(send -> ScriptedGateway.silence(outage));
                takeTurns(shop.job("k-" + n), 1, "6 MINUTE");
            }
            shop.runWithoutSends();
        }

        assertThat(shop.reports.countOpenRefunds(id)).isEqualTo(10);
        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 10), entry(WAITING, 20));
    }

    @Test
    void batch_queues_fewer_refunds_while_provider_returns_429() {
        long id = approvedAndPastItsTrial(tickets(22));
        limitTo(4);
        shop.store.rows.execute("UPDATE provider_controls SET slowed_until = UTC_TIMESTAMP(6) + INTERVAL 1 HOUR");

        shop.runWithoutSends();

        assertThat(shop.batch(id).acceptedLines()).isEqualTo(20);
    }

    @Test
    void full_queue_for_one_provider_does_not_block_other_providers() {
        String payment = shop.store.payment();
        var lines = new ArrayList<>(tickets(21));
        lines.add(line("elsewhere", payment, 1_500L));
        long id = approvedAndPastItsTrial(lines);
        shop.store.asOwner(
                "UPDATE batch_verdicts SET waiting_at = 'other', provider_account = 'other' WHERE line = 22");
        shop.store.asOwner("UPDATE payments SET provider_account = 'other' WHERE payment_id = '" + payment + "'");
        shop.store.asOwner("UPDATE batches SET totals = JSON_ARRAY_APPEND(totals, '$',"
                + " JSON_SET(JSON_EXTRACT(totals, '$[0]'), '$.provider', 'other'))");
        limitTo(1);

        shop.runWithoutSends();

        assertThat(shop.lines(id).subList(20, 22))
                .extracting(LineResult::state)
                .containsExactly(null, RefundState.READY);
        assertThat(shop.batch(id).acceptedLines()).isEqualTo(20);
    }

    private long approvedAndPastItsTrial(List<BatchLine.Request> lines) {
        long id = shop.approved(lines);
        shop.runWithoutSends();
        assertThat(shop.sendRound()).isEqualTo(10);
        return id;
    }

    private void limitTo(double refundsPerSecond) {
        int requests = SendRules.expectedRequests(shop.providers.get(LEDGER).contract(), false);
        shop.controls.change(
                LEDGER, new Change(null, refundsPerSecond * requests, null), new AuditInfo("ann", "a real limit"));
    }

    @Test
    void paused_batch_submits_no_lines() {
        long id = shop.approved(tickets(12));
        shop.runWithoutSends();

        shop.batches.pause(id, ANN);
        assertThat(shop.reports.countOpenRefunds(id)).isEqualTo(10);
        shop.runAndSend();
        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 10), entry(WAITING, 2));
        assertThat(shop.reports.countOpenRefunds(id)).isZero();

        shop.batches.resume(id, BOB);
        shop.runAndSend();
        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 12));
    }

    @Test
    void caller_cannot_resume_batch_paused_by_operator() {
        long id = shop.approved(tickets(1));
        shop.batches.pause(id, ANN);

        shop.batches.pause(id, CALLER);

        assertThat(shop.batches.resume(id, CALLER)).isInstanceOf(Batches.CommandResult.Rejected.class);
    }

    @Test
    void cancelled_batch_ends_only_after_its_refunds_in_flight_finish() {
        long id = shop.approved(tickets(12));
        shop.runWithoutSends();
        ClaimResult willBePaid = shop.store.claim(shop.job("k-1"));
        ClaimResult willNotArrive = shop.store.claim(shop.job("k-2"));

        shop.batches.cancel(id, ANN, "the festival takes place");
        shop.runWithoutSends();
        assertThat(shop.reports.countOpenRefunds(id)).isEqualTo(2);

        shop.finish(willBePaid);
        shop.provider.onNextCall(send -> ScriptedGateway.silence(new ProviderOutcome.NotSent("connection refused")));
        shop.finish(willNotArrive);
        shop.runWithoutSends();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 1), entry(CANCELLED, 11));
        assertThat(shop.batch(id).endedAt()).isNotNull();
        assertThat(shop.batch(id).unhandledLines()).isEqualTo(11);
    }

    @Test
    void cancelling_batch_does_not_cancel_refund_with_unknown_outcome() {
        long id = shop.approved(tickets(3));
        declineNext(new ProviderOutcome.Declined("low", ReviewReason.INSUFFICIENT_BALANCE, false));
        shop.provider.onNextCall(send -> ScriptedGateway.silence(new ProviderOutcome.NotSent("connection refused")));
        shop.provider.losesNextResponse();
        shop.runWithoutSends();
        List<String> keys = List.of("k-1", "k-2", "k-3");
        keys.forEach(key -> shop.finish(shop.store.claim(shop.job(key))));

        shop.batches.cancel(id, ANN, "wrong file");
        shop.controls.reportTopUp(LEDGER, new AuditInfo("ann", "for other refunds"));
        shop.store.engine.lowBalances.releaseToppedUp(10);
        shop.store.rows.makeDue(shop.job("k-3"));
        shop.runAndSend();

        assertThat(keys).map(shop::payouts).containsExactly(0L, 0L, 1L);
        assertThat(shop.lines(id)).extracting(LineResult::outcome).containsExactly(CANCELLED, CANCELLED, PAID);
        assertThat(shop.batch(id).endedAt()).isNotNull();
    }

    @Test
    void cancelling_batch_cancels_refund_declined_for_insufficient_funds() {
        long id = shop.approved(tickets(1));
        declineNext(new ProviderOutcome.Declined("low", ReviewReason.INSUFFICIENT_BALANCE, false));
        shop.runAndSend();

        shop.batches.cancel(id, ANN, "wrong file");
        shop.runWithoutSends();

        assertThat(shop.outcomes(id)).containsOnly(entry(CANCELLED, 1));
    }

    @Test
    void cancelling_batch_lets_refund_in_flight_finish() {
        long id = shop.approved(tickets(2));
        shop.runWithoutSends();
        long job = shop.job("k-1");
        shop.provider.onNextCall(send -> ScriptedGateway.silence(new ProviderOutcome.Unknown("http_502")));
        shop.finish(shop.store.claim(job));
        takeTurns(job, 2, "1 MINUTE");
        assertThat(shop.store.rows.job(job).getNextAction()).isEqualTo(NextAction.SEND);

        shop.batches.cancel(id, ANN, "wrong file");
        shop.runWithoutSends();
        assertThat(shop.outcomes(id)).containsOnly(entry(WAITING, 1), entry(CANCELLED, 1));

        takeTurns(job, 1, "1 MINUTE");
        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 1), entry(CANCELLED, 1));
    }

    private void takeTurns(long job, int turns, String timeBeforeEach) {
        for (int turn = 0; turn < turns && shop.store.rows.job(job).getClosedAt() == null; turn++) {
            shop.store.rows.advanceTime(job, timeBeforeEach);
            shop.finish(shop.store.claim(job));
        }
    }

    @Test
    void cancelling_batch_stops_lines_that_are_being_submitted() {
        long id = shop.approved(tickets(2));
        try (var late = afterReadingTheCursor(shop.runner()::advanceStartedBatches)) {
            shop.batches.cancel(id, ANN, null);
            late.goOn();
        }
        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(CANCELLED, 2));
        assertThat(shop.lines(id)).extracting(LineResult::state).containsOnlyNulls();
    }

    @Test
    void batch_paused_for_lack_of_funds_resumes_when_funds_are_added() {
        long id = shop.approved(tickets(11));
        declineNext(new ProviderOutcome.Declined("low", ReviewReason.INSUFFICIENT_BALANCE, false));
        shop.runAndSend();
        assertThat(shop.batch(id).pause()).isEqualTo(BatchPauseReason.LOW_BALANCE);
        assertThat(shop.reports.progress(id).needsPerson())
                .containsExactly(new BatchReports.CauseCount("review_insufficient_balance", 1));

        shop.controls.reportTopUp(LEDGER, new AuditInfo("ann", "transferred"));
        shop.store.engine.lowBalances.releaseToppedUp(10);
        shop.runAndSend();

        assertThat(shop.reports.progress(id).lines()).containsEntry(PAID, 11);
        assertThat(shop.sends()).isEqualTo(12);
    }

    @Test
    void preview_compares_batch_with_remaining_daily_limit() {
        var reports = shop.store.engine(
                        StoreFixture.POLICY.withDailyLimits(Map.of("shop", Map.of("EUR", 6_000L, "TWD", 1L))))
                .batchReports;
        long id = shop.checked(ANN, tickets(3));
        assertThat(reports.preview(id).dailyLimitLeft()).containsOnly(entry("EUR", 900L));
        assertThat(shop.reports.preview(id).dailyLimitLeft())
                .as("without a limit")
                .isEmpty();

        // Tomorrow too, in case midnight passes.
        shop.store.asOwner("INSERT INTO daily_totals (caller, currency, utc_day, accepted_minor) VALUES"
                + " ('shop', 'EUR', UTC_DATE(), 2000), ('shop', 'EUR', UTC_DATE() + INTERVAL 1 DAY, 2000)");
        assertThat(reports.preview(id).dailyLimitLeft()).containsOnly(entry("EUR", -1_100L));

        shop.start(id, BatchFixture.BOB);
        assertThat(reports.preview(id).dailyLimitLeft()).isEmpty();
    }

    @Test
    void batch_pauses_at_90_percent_of_daily_limit() {
        shop.dailyLimits = Map.of("EUR", 4_500L);
        long id = shop.approved(tickets(3));
        // One step, because a later one could fall on the next day.
        shop.runner().advanceStartedBatches();
        shop.sendRound();
        assertThat(shop.batch(id).pause()).isEqualTo(BatchPauseReason.DAILY_LIMIT);
        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 2), entry(WAITING, 1));
        Object counted = shop.store.transactions.read(sql -> sql.fetchValue("SELECT accepted_minor FROM daily_totals"));
        assertThat(counted).isEqualTo(3_000L);

        shop.dailyLimits = Map.of("EUR", 5_000L);
        shop.runAndSend();

        assertThat(shop.outcomes(id)).containsOnly(entry(PAID, 3));
    }

    private void declineNext(ProviderOutcome.Declined rejection) {
        shop.provider.onNextCall(
                send -> new ProviderGateway.ProviderResult(rejection, new Response("400", null, "{}")));
    }
}
