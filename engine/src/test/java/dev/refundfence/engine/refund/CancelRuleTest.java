package dev.refundfence.engine.refund;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.worker.ClosingSteps;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("service")
class CancelRuleTest {
    private static final Declined DECLINED = new Declined("low", ReviewReason.INSUFFICIENT_BALANCE, false);
    private static final Failed FAILED = new Failed("pr-1", "low", ReviewReason.INSUFFICIENT_BALANCE);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    // This provider does not store declines under the idempotency key, so a declined refund needs review instead of
    // failing.
    private final ClosingSteps writes =
            new ClosingSteps(store.engine(StoreFixture.CONTRACT.with(new ProviderContract.KeyPromise(
                            ProviderContract.Alphabet.LETTERS_AND_DIGITS,
                            32,
                            Duration.ofDays(7),
                            ProviderContract.Resend.REPLAYS_ACCEPTED)))
                    .fencedWrites);

    private final String payment = store.payment();
    private final long job = store.accepted(payment);

    static Stream<ProviderOutcome> unpaidOutcomes() {
        return Stream.of(
                new ProviderOutcome.NotSent("connection refused"),
                DECLINED,
                new Declined("new_code", ReviewReason.DECLINE_UNCLEAR, false),
                new Declined("wrong_account", ReviewReason.FIX_AND_RESEND, false),
                FAILED);
    }

    @ParameterizedTest
    @MethodSource("unpaidOutcomes")
    void refund_can_be_cancelled_if_the_provider_definitely_did_not_pay_it(ProviderOutcome outcome) {
        send(outcome);

        assertCancels();
    }

    @Test
    void allows_cancel_of_possible_duplicate() {
        Reports.dashboardRefund(store, payment, 1_500);
        Fence fence = store.claimed(job);
        store.begin(fence, SEND);
        assertThat(writes.write(fence).refund().state()).isEqualTo(RefundState.MANUAL_REVIEW);

        assertCancels();
    }

    static Stream<ProviderOutcome> undecidedOutcomes() {
        return Stream.of(
                new Unknown("timeout"),
                new ProviderOutcome.Pending("pr-1", "processing"),
                new ProviderOutcome.Pending("pr-1", "queued", true),
                new ProviderOutcome.Mismatch("amount"));
    }

    @ParameterizedTest
    @MethodSource("undecidedOutcomes")
    void refund_cannot_be_cancelled_if_it_may_have_been_paid(ProviderOutcome outcome) {
        send(outcome);

        assertRejects(CancellationResult.AlreadySent.class);
    }

    @Test
    void timed_out_refund_cannot_be_cancelled_even_if_a_lookup_finds_nothing() {
        send(new Unknown("timeout"));
        lookUpAndFindNothing();

        assertRejects(CancellationResult.AlreadySent.class);
    }

    @Test
    void timed_out_refund_cannot_be_cancelled_even_if_its_resend_is_declined() {
        sendWithoutResponse();
        send(DECLINED);

        assertRejects(CancellationResult.AlreadySent.class);
    }

    @Test
    void refund_cannot_be_cancelled_until_its_failure_is_confirmed() {
        Fence fence = store.claimed(job);
        store.begin(fence, SEND);
        store.storeResponse(fence, SEND, FAILED);
        store.write(fence, new Decision.Reschedule(RECONCILE, Duration.ZERO, Decision.Explanation.because("check")));

        assertRejects(CancellationResult.AlreadySent.class);
    }

    @Test
    void possible_duplicate_cannot_be_cancelled_if_sending_it_timed_out() {
        send(new Unknown("timeout"));
        lookUpAndFindNothing();
        lookUpAndFindNothing();
        store.rows.makeDue(job);
        Reports.dashboardRefund(store, payment, 1_000);
        Fence fence = store.claimed(job);
        store.begin(fence, SEND);
        writes.write(fence);
        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(ReviewReason.POSSIBLE_DUPLICATE);

        assertRejects(CancellationResult.AlreadySent.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void rejects_cancel_if_webhook_reports_success(boolean isProof) {
        send(DECLINED);
        store.storeWebhook(job, new ProviderOutcome.Succeeded("pr-1"), isProof);

        assertRejects(CancellationResult.InProgress.class);
    }

    @Test
    void rejects_cancel_while_webhook_is_unprocessed() {
        store.storeWebhook(job, ProviderEvent.CHANGED, false);

        assertRejects(CancellationResult.InProgress.class);
    }

    private void send(ProviderOutcome outcome) {
        Fence fence = store.claimed(job);
        store.begin(fence, SEND);
        store.storeResponse(fence, SEND, outcome);
        writes.write(fence);
    }

    private void lookUpAndFindNothing() {
        store.rows.advanceTime(job, "2 HOUR");
        store.callAndWrite(store.claimed(job), RECONCILE, new ProviderOutcome.NotFound("key"));
    }

    /** Leaves the refund due for a resend. */
    private void sendWithoutResponse() {
        Fence fence = store.claimed(job);
        store.begin(fence, SEND);
        store.write(fence, new Decision.Reschedule(SEND, Duration.ZERO, Decision.Explanation.because("resend")));
    }

    private void assertCancels() {
        assertThat(store.cancel(store.rows.key(job))).isInstanceOf(CancellationResult.Cancelled.class);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.CANCELLED);
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isZero();
        assertThat(store.rows.openCases(payment)).isEmpty();
    }

    private void assertRejects(Class<? extends CancellationResult> result) {
        assertThat(store.cancel(store.rows.key(job))).isInstanceOf(result);
        assertThat(store.rows.paymentOf(job).getReservedMinor()).isEqualTo(1_500);
    }
}
