package dev.refundfence.engine.fence;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.AnswerWord;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.Rows;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.Together;
import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.engine.fence.rules.Decision.Explanation;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.BeginCallResult.Begun;
import dev.refundfence.engine.types.BeginCallResult.Rejected;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotSent;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RefundStatus;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("service")
class FencedCallsTest {
    static StoreFixture store;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void first_send_is_begun_with_the_values_from_the_row_and_its_request_is_stored() {
        Fence fence = store.held();
        Begun begun = (Begun) store.begin(fence, NextAction.SEND);
        SendRequest send = begun.send();
        assertThat(send.sentRequest()).isEqualTo("request of " + send.providerKey());
        assertThat(send.providerPaymentId()).startsWith("debit-pay-");
        assertThat(send.amount()).hasToString("15.00 EUR");

        assertThat(store.rows.job(fence.jobId()).getFirstSentAt())
                .isEqualTo(store.rows.attempt(fence).getCalledAt())
                .isNotNull();
    }

    @Test
    void begin_twice_lets_only_the_first_through() {
        Fence fence = store.held();
        assertThat(store.begin(fence, NextAction.SEND)).isInstanceOf(Begun.class);
        assertThat(store.begin(fence, NextAction.SEND)).isEqualTo(new BeginCallResult.AlreadySent());
    }

    @Test
    void twelve_copies_of_one_execution_begin_one_call() {
        Fence fence = store.held();
        List<BeginCallResult> answers = Together.run(IntStream.range(0, 12)
                .mapToObj(i -> Together.call(() -> store.begin(fence, NextAction.SEND)))
                .toList());
        assertThat(answers).filteredOn(Begun.class::isInstance).hasSize(1);
        assertThat(answers)
                .filteredOn(new BeginCallResult.AlreadySent()::equals)
                .hasSize(11);
    }

    @Test
    void sender_that_wakes_after_a_takeover_does_not_send() {
        Fence lost = store.held();
        store.takenOver(lost);
        assertThat(store.begin(lost, NextAction.SEND)).isEqualTo(new BeginCallResult.Superseded());
        assertThat(store.rows.attempt(lost).getCalledAt()).isNull();
    }

    @Test
    void claim_id_that_was_never_given_begins_nothing() {
        Fence fence = store.held();
        assertThat(store.begin(Rows.foreign(fence), NextAction.SEND)).isEqualTo(new BeginCallResult.Superseded());
    }

    @Test
    void claim_for_a_lookup_begins_no_send() {
        Fence taken = store.takenOver(store.held());
        assertThatThrownBy(() -> store.begin(taken, NextAction.SEND)).isInstanceOf(IllegalStateException.class);
        assertThat(store.rows.attempt(taken).getCalledAt()).isNull();
        assertThat(store.begin(taken, NextAction.RECONCILE)).isInstanceOf(Begun.class);
    }

    @Test
    void lookup_does_not_count_as_a_send() {
        Fence taken = store.takenOver(store.held());
        store.begin(taken, NextAction.RECONCILE);
        assertThat(store.rows.job(taken.jobId()).getFirstSentAt()).isNull();
        assertThat(store.rows.job(taken.jobId()).getSentRequest()).isNull();
    }

    @Test
    void account_of_another_process_begins_nothing_not_even_a_lookup() {
        FencedCalls other = new FencedCalls(
                store.transactions, StoreFixture::contract, provider -> "acct_other", StoreFixture.BEGIN_WITHIN);
        Fence send = store.held();
        Fence lookUp = store.takenOver(store.held());
        assertThat(other.begin(send, NextAction.SEND, PaymentRead.NOT_READ, 0, sendRequest -> ""))
                .satisfies(AnswerWord.stoppedBy(StopReason.WRONG_ACCOUNT));
        assertThat(other.begin(lookUp, NextAction.RECONCILE, PaymentRead.NOT_READ, 0, sendRequest -> ""))
                .satisfies(AnswerWord.stoppedBy(StopReason.WRONG_ACCOUNT));
    }

    @Test
    void paused_sends_begin_nothing_while_lookups_do() {
        Fence send = store.held();
        Fence lookUp = store.takenOver(store.held());
        store.rows.pauseSends(null);
        try {
            assertThat(store.begin(send, NextAction.SEND))
                    .isEqualTo(new Rejected(StopReason.PAUSED, "paused: sends_paused"));
            assertThat(store.begin(lookUp, NextAction.RECONCILE)).isInstanceOf(Begun.class);
        } finally {
            store.rows.resumeSends();
        }
    }

    @Test
    void disputed_payment_begins_no_send_but_lookups() {
        Fence send = store.held();
        store.rows.dispute(store.rows.job(send.jobId()).getPaymentId());
        assertThat(store.begin(send, NextAction.SEND)).satisfies(AnswerWord.stoppedBy(StopReason.DISPUTED));
        Fence taken = store.takenOver(send);
        assertThat(store.begin(taken, NextAction.RECONCILE)).isInstanceOf(Begun.class);
    }

    @Test
    void resend_while_a_send_is_open_obeys_the_age_of_the_key() {
        Fence again = resending(new Unknown("timeout"));
        // Key life 24 h, less 2 s slack, 6 s exchange and 1 h in flight.
        store.rows.changeTime(again.jobId(), REFUND_JOBS.FIRST_SENT_AT, "UTC_TIMESTAMP(6) - INTERVAL 82793 SECOND");
        assertThat(store.begin(again, NextAction.SEND)).satisfies(AnswerWord.stoppedBy(StopReason.LOOK_UP_FIRST));
        store.rows.changeTime(again.jobId(), REFUND_JOBS.FIRST_SENT_AT, "UTC_TIMESTAMP(6) - INTERVAL 82700 SECOND");
        assertThat(store.begin(again, NextAction.SEND)).isInstanceOf(Begun.class);
    }

    @Test
    void resend_is_the_first_request_to_the_byte() {
        Fence again = resending(new Unknown("timeout"));
        Begun begun =
                (Begun) store.calls.begin(again, NextAction.SEND, PaymentRead.NOT_READ, 0, send -> "rendered anew");
        assertThat(begun.send().sentRequest()).startsWith("request of ");
    }

    @Test
    void key_may_be_of_any_age_when_no_send_ever_reached_the_provider() {
        Fence again = resending(new NotSent("connection refused"));
        store.rows.changeTime(again.jobId(), REFUND_JOBS.FIRST_SENT_AT, "UTC_TIMESTAMP(6) - INTERVAL 30 DAY");
        assertThat(store.begin(again, NextAction.SEND)).isInstanceOf(Begun.class);
    }

    @Test
    void lease_that_does_not_cover_the_exchange_begins_nothing() {
        Fence fence = store.held();
        store.rows.changeTime(fence.jobId(), REFUND_JOBS.LEASE_UNTIL, "UTC_TIMESTAMP(6) + INTERVAL 5 SECOND");
        assertThat(store.begin(fence, NextAction.SEND)).satisfies(AnswerWord.stoppedBy(StopReason.STALLED));
        // A lookup may take three requests of six seconds each.
        Fence taken = store.takenOver(fence);
        store.rows.changeTime(fence.jobId(), REFUND_JOBS.LEASE_UNTIL, "UTC_TIMESTAMP(6) + INTERVAL 17 SECOND");
        assertThat(store.begin(taken, NextAction.RECONCILE)).satisfies(AnswerWord.stoppedBy(StopReason.STALLED));
        assertThat(store.rows.attempt(taken).getCalledAt()).isNull();
    }

    @Test
    void only_a_begun_call_has_an_outcome_and_the_first_one_stays() {
        Fence fence = store.held();
        store.endedWithoutResponse(fence, new NotSent("rejected"));
        assertThat(store.rows.attempt(fence).getOutcome()).isNull();
        store.begin(fence, NextAction.SEND);
        store.endedWithoutResponse(fence, new Unknown("timeout"));
        store.endedWithoutResponse(fence, new NotSent("rejected"));
        assertThat(store.rows.attempt(fence).getOutcome()).isEqualTo(OutcomeKind.UNKNOWN);
    }

    @Test
    void slow_payment_read_does_not_stop_the_send() {
        FencedCalls calls = readingCalls(FencedCalls.MAX_DELAY_AFTER_CLAIM);
        Fence fence = store.held();
        store.rows.goesBy(fence.jobId(), "18 SECOND");

        assertThat(AnswerWord.of(StoreFixture.begin(calls, fence, NextAction.SEND)))
                .isEqualTo("begun");
    }

    @Test
    void send_needs_a_payment_read() {
        FencedCalls calls = readingCalls(StoreFixture.BEGIN_WITHIN);

        assertThat(calls.begin(store.held(), NextAction.SEND, PaymentRead.NOT_READ, 0, send -> "request"))
                .satisfies(AnswerWord.stoppedBy(StopReason.STALLED));
    }

    @Test
    void no_read_is_prepared_without_a_claim_or_a_list_of_refunds() {
        FencedCalls calls = readingCalls(StoreFixture.BEGIN_WITHIN);
        Fence fence = store.held();
        assertThat(calls.prepareRead(fence)).isNotNull();
        assertThat(store.calls.prepareRead(fence)).isNull();

        store.takenOver(fence);

        assertThat(calls.prepareRead(fence)).isNull();
    }

    @Test
    void prepared_read_expects_only_confirmed_refunds() {
        String payment = store.payment();
        Fence paid = store.claimed(store.accepted(payment));
        store.conclude(paid, NextAction.SEND, StoreFixture.succeeded(paid));
        Fence fence = store.claimed(store.accepted(payment));
        FencedCalls calls = readingCalls(StoreFixture.BEGIN_WITHIN);
        assertThat(calls.prepareRead(fence).query().knownRefundedMinor()).isEqualTo(1_500);

        Reports.dashboardRefund(store, payment, 200);
        Reports.hint(
                store,
                new ReportedRefund(
                        "rumor", List.of("debit-" + payment), new Money(30, "EUR"), ReportedRefund.Status.SUCCEEDED));

        assertThat(calls.prepareRead(fence).query().knownRefundedMinor()).isEqualTo(1_700);
    }

    @Test
    void payment_change_during_the_read_causes_another_read() {
        FencedCalls calls = readingCalls(StoreFixture.BEGIN_WITHIN);
        Fence fence = store.held();
        long job = fence.jobId();
        FencedCalls.PreparedRead prepared = calls.prepareRead(fence);
        PaymentRead read = StoreFixture.fullyCaptured(prepared.query());
        String payment = store.rows.job(job).getPaymentId();
        store.disputes.setDisputed(StoreFixture.SHOP, payment, true);
        store.disputes.setDisputed(StoreFixture.SHOP, payment, false);

        assertThat(calls.begin(fence, NextAction.SEND, read, prepared.readVersion(), send -> "request"))
                .isEqualTo(new Rejected(StopReason.STALLED, "the payment has changed since it was read"));
        assertThat(store.writes.write(fence).refund().nextAction()).isEqualTo(NextAction.SEND);
        assertThat(store.rows.job(job).getFirstSentAt()).isNull();

        store.rows.isDue(job);
        assertThat(StoreFixture.begin(calls, store.claimed(job), NextAction.SEND))
                .isInstanceOf(Begun.class);
    }

    @Test
    void dashboard_refund_during_the_read_stops_the_send() {
        FencedCalls calls = readingCalls(StoreFixture.BEGIN_WITHIN);
        Fence fence = store.held();
        FencedCalls.PreparedRead prepared = calls.prepareRead(fence);
        PaymentRead read = StoreFixture.fullyCaptured(prepared.query());
        Reports.dashboardRefund(store, store.rows.job(fence.jobId()).getPaymentId(), 1_500);

        assertThat(calls.begin(fence, NextAction.SEND, read, prepared.readVersion(), send -> "request"))
                .satisfies(AnswerWord.stoppedBy(StopReason.POSSIBLE_DUPLICATE));
    }

    /** For a provider that can show a payment, and whose requests take up to seven seconds. */
    private static FencedCalls readingCalls(Duration beginWithin) {
        ProviderContract reading = StoreFixture.CONTRACT
                .with(new ProviderContract.Capabilities(false, true, Map.of(), true))
                .with(new ProviderContract.HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(4), 1));
        return new FencedCalls(store.transactions, any -> reading, StoreFixture::account, beginWithin);
    }

    @Test
    void call_begins_soon_after_its_claim_or_is_not_sent() {
        FencedCalls prompt = new FencedCalls(
                store.transactions, StoreFixture::contract, StoreFixture::account, FencedCalls.MAX_DELAY_AFTER_CLAIM);
        Fence fence = store.held();
        store.rows.goesBy(fence.jobId(), "6 SECOND");
        assertThat(prompt.begin(fence, NextAction.SEND, PaymentRead.NOT_READ, 0, send -> "request"))
                .satisfies(AnswerWord.stoppedBy(StopReason.STALLED));
        RefundStatus refund = store.writes.write(fence).refund();
        assertThat(refund.nextAction()).isEqualTo(NextAction.SEND);
        assertThat(refund.reason()).isEqualTo("not sent: the claim is too old for the rate limit that counted it");
        assertThat(store.rows.job(fence.jobId()).getFirstSentAt()).isNull();
    }

    @Test
    void planned_resend_does_not_begin_over_the_old_holders_success() {
        Fence old = store.sending();
        store.write(old, new Decision.Reschedule(NextAction.SEND, Duration.ZERO, Explanation.because("again")));
        Fence again = store.claimed(old.jobId());
        store.answered(old, NextAction.SEND, StoreFixture.succeeded(old));
        assertThat(store.begin(again, NextAction.SEND)).satisfies(AnswerWord.stoppedBy(StopReason.LOOK_UP_FIRST));
        assertThat(store.writes.write(again).refund().state()).isEqualTo(RefundState.SUCCEEDED);
    }

    @Test
    void unread_hint_stops_a_send_and_a_lookup_comes_next() {
        Fence fence = store.held();
        store.evidenceArrived(fence.jobId(), ProviderEvent.CHANGED, false);
        assertThat(store.begin(fence, NextAction.SEND)).satisfies(AnswerWord.stoppedBy(StopReason.LOOK_UP_FIRST));
        assertThat(store.writes.write(fence).refund().nextAction()).isEqualTo(NextAction.RECONCILE);
    }

    @ParameterizedTest
    @CsvSource({"false, begun", "true, look_up_first"})
    void lookup_begins_over_a_hint_and_not_over_a_proof(boolean proof, String answer) {
        Fence fence = store.takenOver(store.sending());
        store.evidenceArrived(fence.jobId(), StoreFixture.succeeded(fence), proof);
        assertThat(AnswerWord.of(store.begin(fence, NextAction.RECONCILE))).isEqualTo(answer);
    }

    /** A claim for a second send, after a first one that was begun and ended as that. */
    private static Fence resending(ProviderOutcome first) {
        Fence fence = store.sending();
        store.endedWithoutResponse(fence, first);
        store.write(fence, new Decision.Reschedule(NextAction.SEND, Duration.ZERO, Explanation.because("again")));
        return store.claimed(fence.jobId());
    }
}
