package dev.refundfence.engine.worker;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Decision.Explanation;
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
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("service")
class FencedCallsTest {
    @AutoClose
    private static final StoreFixture store = StoreFixture.shared();

    @Test
    void first_send_stores_its_request_and_time() {
        Fence fence = store.newClaim();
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
    void duplicate_activities_running_concurrently_call_provider_once() {
        Fence fence = store.newClaim();
        List<BeginCallResult> results = Concurrently.run(IntStream.range(0, 12)
                .mapToObj(i -> Concurrently.call(() -> store.begin(fence, NextAction.SEND)))
                .toList());
        assertThat(results).filteredOn(Begun.class::isInstance).hasSize(1);
        assertThat(results)
                .filteredOn(new BeginCallResult.AlreadySent()::equals)
                .hasSize(11);
    }

    @Test
    void stale_worker_cannot_send_after_takeover() {
        Fence lost = store.newClaim();
        store.takeOver(lost);
        assertThat(store.begin(lost, NextAction.SEND)).isEqualTo(new BeginCallResult.Superseded());
        assertThat(store.rows.attempt(lost).getCalledAt()).isNull();
    }

    @Test
    void refund_claimed_for_lookup_cannot_be_sent() {
        Fence taken = store.takeOver(store.newClaim());
        assertThatThrownBy(() -> store.begin(taken, NextAction.SEND)).isInstanceOf(IllegalStateException.class);
        assertThat(store.rows.attempt(taken).getCalledAt()).isNull();
        assertThat(store.begin(taken, NextAction.RECONCILE)).isInstanceOf(Begun.class);
    }

    @Test
    void lookup_does_not_count_as_a_send() {
        Fence taken = store.takeOver(store.newClaim());
        store.begin(taken, NextAction.RECONCILE);
        assertThat(store.rows.job(taken.jobId()).getFirstSentAt()).isNull();
        assertThat(store.rows.job(taken.jobId()).getSentRequest()).isNull();
    }

    @Test
    void worker_with_different_provider_account_cannot_call_provider() {
        FencedCalls other = store.engine(new ScriptedGateway(StoreFixture.CONTRACT, "acct_other")).fencedCalls;
        Fence send = store.newClaim();
        Fence lookUp = store.takeOver(store.newClaim());
        assertThat(other.begin(send, NextAction.SEND, PaymentRead.NOT_READ, 0, sendRequest -> ""))
                .satisfies(ResultCode.stoppedBy(StopReason.WRONG_ACCOUNT));
        assertThat(other.begin(lookUp, NextAction.RECONCILE, PaymentRead.NOT_READ, 0, sendRequest -> ""))
                .satisfies(ResultCode.stoppedBy(StopReason.WRONG_ACCOUNT));
    }

    @Test
    void pausing_provider_blocks_sending_refunds_but_not_looking_them_up() {
        Fence send = store.newClaim();
        Fence lookUp = store.takeOver(store.newClaim());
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
    void dispute_blocks_sends_but_not_lookups() {
        Fence send = store.newClaim();
        store.rows.dispute(store.rows.job(send.jobId()).getPaymentId());
        assertThat(store.begin(send, NextAction.SEND)).satisfies(ResultCode.stoppedBy(StopReason.DISPUTED));
        Fence taken = store.takeOver(send);
        assertThat(store.begin(taken, NextAction.RECONCILE)).isInstanceOf(Begun.class);
    }

    @Test
    void resend_is_blocked_when_idempotency_key_is_too_old() {
        Fence again = resending(new Unknown("timeout"));
        // The resend window is the key's 24 hours, minus 2 s to start, 6 s for the HTTP exchange and 1 hour in flight.
        store.rows.changeTime(again.jobId(), REFUND_JOBS.FIRST_SENT_AT, "UTC_TIMESTAMP(6) - INTERVAL 82793 SECOND");
        assertThat(store.begin(again, NextAction.SEND)).satisfies(ResultCode.stoppedBy(StopReason.LOOK_UP_FIRST));
        store.rows.changeTime(again.jobId(), REFUND_JOBS.FIRST_SENT_AT, "UTC_TIMESTAMP(6) - INTERVAL 82700 SECOND");
        assertThat(store.begin(again, NextAction.SEND)).isInstanceOf(Begun.class);
    }

    @Test
    void resend_repeats_the_first_request_exactly() {
        Fence again = resending(new Unknown("timeout"));
        Begun begun = (Begun)
                store.calls.begin(again, NextAction.SEND, PaymentRead.NOT_READ, 0, send -> "a different request");
        assertThat(begun.send().sentRequest()).startsWith("request of ");
    }

    @Test
    void refund_that_never_reached_the_provider_can_still_be_sent_30_days_later() {
        Fence again = resending(new NotSent("connection refused"));
        store.rows.changeTime(again.jobId(), REFUND_JOBS.FIRST_SENT_AT, "UTC_TIMESTAMP(6) - INTERVAL 30 DAY");
        assertThat(store.begin(again, NextAction.SEND)).isInstanceOf(Begun.class);
    }

    @Test
    void provider_call_is_blocked_if_lease_would_expire_during_it() {
        Fence fence = store.newClaim();
        store.rows.changeTime(fence.jobId(), REFUND_JOBS.LEASE_UNTIL, "UTC_TIMESTAMP(6) + INTERVAL 5 SECOND");
        assertThat(store.begin(fence, NextAction.SEND)).satisfies(ResultCode.stoppedBy(StopReason.STALLED));
        // A lookup may take three requests of six seconds each.
        Fence taken = store.takeOver(fence);
        store.rows.changeTime(fence.jobId(), REFUND_JOBS.LEASE_UNTIL, "UTC_TIMESTAMP(6) + INTERVAL 17 SECOND");
        assertThat(store.begin(taken, NextAction.RECONCILE)).satisfies(ResultCode.stoppedBy(StopReason.STALLED));
        assertThat(store.rows.attempt(taken).getCalledAt()).isNull();
    }

    @Test
    void only_first_outcome_of_provider_call_is_stored() {
        Fence fence = store.newClaim();
        store.storeResultWithoutResponse(fence, new NotSent("rejected"));
        assertThat(store.rows.attempt(fence).getOutcome()).isNull();
        store.begin(fence, NextAction.SEND);
        store.storeResultWithoutResponse(fence, new Unknown("timeout"));
        store.storeResultWithoutResponse(fence, new NotSent("rejected"));
        assertThat(store.rows.attempt(fence).getOutcome()).isEqualTo(OutcomeKind.UNKNOWN);
    }

    @Test
    void refund_is_sent_even_if_fetching_payment_is_slow() {
        FencedCalls calls = readingCalls(FencedCalls.MAX_DELAY_AFTER_CLAIM);
        Fence fence = store.newClaim();
        store.rows.advanceTime(fence.jobId(), "18 SECOND");

        assertThat(ResultCode.of(StoreFixture.begin(calls, fence, NextAction.SEND)))
                .isEqualTo("begun");
    }

    @Test
    void payment_must_be_fetched_from_provider_before_sending_refund() {
        FencedCalls calls = readingCalls(StoreFixture.BEGIN_WITHIN);

        assertThat(calls.begin(store.newClaim(), NextAction.SEND, PaymentRead.NOT_READ, 0, send -> "request"))
                .satisfies(ResultCode.stoppedBy(StopReason.STALLED));
    }

    @Test
    void payment_is_not_fetched_from_the_provider_needlessly() {
        FencedCalls calls = readingCalls(StoreFixture.BEGIN_WITHIN);
        Fence fence = store.newClaim();
        assertThat(calls.prepareRead(fence)).isNotNull();
        assertThat(store.calls.prepareRead(fence)).isNull();

        store.takeOver(fence);

        assertThat(calls.prepareRead(fence)).isNull();
    }

    @Test
    void refunded_total_ignores_unverified_webhooks() {
        String payment = store.payment();
        Fence paid = store.claimed(store.accepted(payment));
        store.callAndWrite(paid, NextAction.SEND, StoreFixture.succeeded(paid));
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
    void payment_is_fetched_again_if_it_changes_while_being_fetched() {
        FencedCalls calls = readingCalls(StoreFixture.BEGIN_WITHIN);
        Fence fence = store.newClaim();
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

        store.rows.makeDue(job);
        assertThat(StoreFixture.begin(calls, store.claimed(job), NextAction.SEND))
                .isInstanceOf(Begun.class);
    }

    /** For a provider that can show a payment, and whose requests take up to seven seconds. */
    private static FencedCalls readingCalls(Duration beginWithin) {
        ProviderContract reading = StoreFixture.CONTRACT
                .with(new ProviderContract.Capabilities(false, true, Map.of(), true))
                .with(new ProviderContract.HttpLimits(Duration.ofSeconds(3), Duration.ofSeconds(4), 1));
        return store.engine(new ScriptedGateway(reading), settings -> settings.maxDelayAfterClaim(beginWithin))
                .fencedCalls;
    }

    @Test
    void provider_call_is_blocked_if_started_too_long_after_claim() {
        FencedCalls prompt = store.engineWith(
                        settings -> settings.maxDelayAfterClaim(FencedCalls.MAX_DELAY_AFTER_CLAIM))
                .fencedCalls;
        Fence fence = store.newClaim();
        store.rows.advanceTime(fence.jobId(), "6 SECOND");
        assertThat(prompt.begin(fence, NextAction.SEND, PaymentRead.NOT_READ, 0, send -> "request"))
                .satisfies(ResultCode.stoppedBy(StopReason.STALLED));
        RefundStatus refund = store.writes.write(fence).refund();
        assertThat(refund.nextAction()).isEqualTo(NextAction.SEND);
        assertThat(refund.reason()).isEqualTo("not sent: the worker took too long to start the call");
        assertThat(store.rows.job(fence.jobId()).getFirstSentAt()).isNull();
    }

    @Test
    void late_success_response_stops_a_planned_resend() {
        Fence old = store.newStartedSend();
        store.write(old, new Decision.Reschedule(NextAction.SEND, Duration.ZERO, Explanation.because("again")));
        Fence again = store.claimed(old.jobId());
        store.storeResponse(old, NextAction.SEND, StoreFixture.succeeded(old));
        assertThat(store.begin(again, NextAction.SEND)).satisfies(ResultCode.stoppedBy(StopReason.LOOK_UP_FIRST));
        assertThat(store.writes.write(again).refund().state()).isEqualTo(RefundState.SUCCEEDED);
    }

    @Test
    void webhook_arriving_just_before_send_makes_worker_look_up_refund_first() {
        Fence fence = store.newClaim();
        store.storeWebhook(fence.jobId(), ProviderEvent.CHANGED, false);
        assertThat(store.begin(fence, NextAction.SEND)).satisfies(ResultCode.stoppedBy(StopReason.LOOK_UP_FIRST));
        assertThat(store.writes.write(fence).refund().nextAction()).isEqualTo(NextAction.RECONCILE);
    }

    @ParameterizedTest
    @CsvSource({"false, begun", "true, look_up_first"})
    void lookup_is_skipped_only_if_provider_already_confirmed_success(boolean proof, String expected) {
        Fence fence = store.takeOver(store.newStartedSend());
        store.storeWebhook(fence.jobId(), StoreFixture.succeeded(fence), proof);
        assertThat(ResultCode.of(store.begin(fence, NextAction.RECONCILE))).isEqualTo(expected);
    }

    /** Returns a claim for a second send, after a first send that ended with this outcome. */
    private static Fence resending(ProviderOutcome first) {
        Fence fence = store.newStartedSend();
        store.storeResultWithoutResponse(fence, first);
        store.write(fence, new Decision.Reschedule(NextAction.SEND, Duration.ZERO, Explanation.because("again")));
        return store.claimed(fence.jobId());
    }
}
