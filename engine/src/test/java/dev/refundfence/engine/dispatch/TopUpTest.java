package dev.refundfence.engine.dispatch;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;
import static dev.refundfence.provider.ReviewReason.DECLINE_UNCLEAR;
import static dev.refundfence.provider.ReviewReason.INSUFFICIENT_BALANCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.Engine;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.ResultCode;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.rules.Outflow;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.LowBalances.LowBalance;
import dev.refundfence.engine.refund.WaitingRefunds;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.Lane;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.worker.ClosingSteps;
import dev.refundfence.engine.worker.FencedCalls;
import dev.refundfence.provider.ParsedRefund;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ProviderOutcome.Failed;
import dev.refundfence.provider.ProviderOutcome.Pending;
import dev.refundfence.provider.ProviderOutcome.Unknown;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A top-up sends each waiting refund once more. A refund gets a new idempotency key only if nothing can be paid with the old one. */
@Tag("service")
class TopUpTest {

    // Like Adyen, this provider replays accepted requests and has no lookup.
    private static final ProviderContract CONTRACT = StoreFixture.CONTRACT
            .with(new ProviderContract.KeyPromise(
                    ProviderContract.Alphabet.LETTERS_AND_DIGITS,
                    32,
                    Duration.ofDays(7),
                    ProviderContract.Resend.REPLAYS_ACCEPTED))
            .with(ProviderContract.LookupPromise.NONE);

    private static final Declined NO_MONEY = new Declined("low", INSUFFICIENT_BALANCE, false);

    private static final Declined REPLAYED = new Declined("low", INSUFFICIENT_BALANCE, true);

    private static final Money AMOUNT = new Money(1_500, "EUR");

    private static final Origin WEBHOOKS = Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, true);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final Engine engine = store.engine(CONTRACT);
    private final FencedCalls calls = engine.fencedCalls;
    private final ClosingSteps writes = new ClosingSteps(engine.fencedWrites);
    private final LowBalances balances = store.engine.lowBalances;

    @Test
    void adding_funds_retries_each_waiting_refund_once() {
        List<Long> jobs = List.of(waiting(NO_MONEY), waiting(NO_MONEY), waiting(failed("pr-1")));
        assertThat(balances.list())
                .extracting(LowBalance::refunds, LowBalance::missingMinor)
                .containsExactly(tuple(3, 4_500L));
        assertThat(balances.releaseToppedUp(2)).isEmpty();

        topUp();

        assertThat(balances.releaseToppedUp(2)).isEqualTo(jobs.subList(0, 2));
        assertThat(balances.releaseToppedUp(2)).isEqualTo(jobs.subList(2, 3));
        assertThat(balances.list()).isEmpty();

        call(jobs.getFirst(), SEND, NO_MONEY);
        assertThat(balances.list()).extracting(LowBalance::refunds).containsExactly(1);
        assertThat(balances.releaseToppedUp(2))
                .as("declined again after the top-up")
                .isEmpty();
    }

    @Test
    void amount_of_missing_funds_is_summed_over_all_waiting_refunds() {
        store.queueCopiesOf(store.accepted(), WaitingRefunds.MAX_PER_GROUP);
        store.asOwner("UPDATE refund_jobs SET waits_for = 'top_up'");

        assertThat(balances.list())
                .extracting(LowBalance::refunds, LowBalance::missingMinor)
                .containsExactly(tuple(1_001, 1_001 * 1_500L));
    }

    @Test
    void refund_retried_after_adding_funds_must_wait_in_the_queue() {
        long job = waiting(failed("pr-1"));

        release();

        assertThat(store.rows.dueLane(job)).isEqualTo(Lane.SINGLE);
    }

    @Test
    void adding_funds_triggers_lookup_of_refund_queued_at_provider() {
        long job = waiting(new Pending("pr-1", "queued", true));
        topUp();

        assertThat(balances.releaseToppedUp(10)).containsExactly(job);
        call(job, RECONCILE, new Unknown("timeout"));
        assertThat(balances.releaseToppedUp(10)).isEmpty();
        assertThat(balances.list()).hasSize(1);

        store.rows.advanceTime(job, "1 MINUTE");
        call(job, RECONCILE, new Pending("pr-1", "processing"));
        assertThat(balances.list()).isEmpty();
    }

    @Test
    void adding_funds_does_not_retry_a_refund_that_awaits_approval() {
        long job = waiting(failed("pr-1"));
        assertThat(store.resolutions.propose(
                        Scope.ALL,
                        store.proposal(job, Resolution.CONFIRM_NOTHING_MOVED, Details.NONE),
                        Resolutions.DecisionMode.BULK))
                .isInstanceOf(ResolutionResult.AwaitingApproval.class);

        topUp();

        assertThat(balances.releaseToppedUp(10)).isEmpty();
    }

    @Test
    void failure_under_old_idempotency_key_does_not_fail_new_attempt() {
        long job = waiting(failed("pr-1"));
        String first = key(job);
        release();

        call(job, SEND, new Unknown("timeout"));
        String second = key(job);
        store.storeWebhook(job, failed("pr-1"), true);
        call(job, RECONCILE, Unknown.LOOKUP_UNSUPPORTED);
        store.rows.advanceTime(job, "1 MINUTE");
        call(job, SEND, new ProviderOutcome.Succeeded("pr-2"));

        assertThat(second).isNotEqualTo(first).hasSameSizeAs(first).isEqualTo(key(job));
        assertThat(store.rows.job(job).getSentRequest()).isEqualTo("request of " + second);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
    }

    @Test
    void retry_with_a_new_idempotency_key_ignores_late_responses_for_the_old_key() {
        long job = store.accepted();
        String first = key(job);
        Fence stalled = stalledSend(job);
        call(job, SEND, failed("pr-1"));
        release();
        call(job, SEND, new Unknown("timeout"));
        String second = key(job);

        store.storeResponse(stalled, SEND, new Pending("pr-1", "received"));
        String payment = "debit-" + store.rows.job(job).getPaymentId();
        var rejected = new ParsedRefund(
                "pr-1", first, payment, AMOUNT, ReportedRefund.Status.FAILED, "low", INSUFFICIENT_BALANCE);
        store.engine.evidenceInbox.store(WEBHOOKS, rejected.toEvent("again", "{}"));
        store.rows.advanceTime(job, "2 HOUR");
        call(job, RECONCILE, Unknown.LOOKUP_UNSUPPORTED);
        store.rows.advanceTime(job, "1 MINUTE");
        call(job, SEND, new ProviderOutcome.Succeeded("pr-2"));

        assertThat(key(job)).isEqualTo(second).isNotEqualTo(first);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
    }

    @Test
    void failed_attempt_in_a_settlement_file_does_not_undo_a_successful_retry() {
        long job = waiting(failed("pr-1"));
        String first = key(job);
        release();
        call(job, SEND, new ProviderOutcome.Succeeded("pr-2"));

        var line = new SettlementLine(
                1, first, "pr-1", AMOUNT, SettlementLine.Status.RETURNED, List.of(), "", false, null);
        store.engine.evidenceInbox.store(StoreFixture.LEDGER, StoreFixture.ACCOUNT, line);

        Outflow paid = store.transactions.read(
                sql -> Outflows.toOutflow(Outflows.findRefund(sql, StoreFixture.LEDGER, StoreFixture.ACCOUNT, "pr-2")));
        assertThat(paid.mayHaveBeenReturned()).isFalse();
    }

    @Test
    void idempotency_key_is_replaced_if_the_provider_would_only_repeat_its_decline() {
        long job = waiting(NO_MONEY);
        String first = key(job);
        release();

        call(job, SEND, REPLAYED);
        assertThat(key(job)).isEqualTo(first);

        store.rows.advanceTime(job, "1 MINUTE");
        store.claimed(job);
        assertThat(key(job)).isNotEqualTo(first);
    }

    @Test
    void resend_can_reveal_that_a_timed_out_request_was_declined() {
        long job = store.accepted();
        String first = key(job);
        Fence stalled = stalledSend(job);

        call(job, SEND, REPLAYED);
        store.storeResponse(stalled, SEND, new Unknown("timeout"));
        store.rows.advanceTime(job, "1 MINUTE");
        store.claimed(job);

        assertThat(store.rows.attempt(stalled).getOutcome()).isEqualTo(OutcomeKind.DECLINED);
        assertThat(key(job)).isNotEqualTo(first);
    }

    @Test
    void idempotency_key_is_not_replaced_while_latest_send_has_unknown_outcome() {
        long job = store.accepted();
        String first = key(job);
        Fence stalled = stalledSend(job);
        call(job, SEND, new Unknown("timeout"));
        store.storeResponse(stalled, SEND, REPLAYED);
        store.rows.advanceTime(job, "2 HOUR");
        store.moveToReview(store.claimed(job));

        assertThat(store.decide(store.proposal(job, Resolution.SEND_AGAIN, Details.NONE)))
                .isInstanceOf(ResolutionResult.Applied.class);
        store.claimed(job);

        assertThat(key(job)).isEqualTo(first);
    }

    @Test
    void decline_cached_by_the_provider_applies_only_to_its_own_idempotency_key() {
        long job = store.accepted();
        Fence stalled = stalledSend(job);
        call(job, SEND, failed("pr-1"));
        release();

        call(job, SEND, REPLAYED);

        assertThat(store.rows.attempt(stalled).getOutcome()).isNull();
    }

    @Test
    void idempotency_key_is_not_replaced_if_webhook_says_refund_succeeded() {
        long job = waiting(failed("pr-1"));
        String first = key(job);
        store.storeWebhook(job, new ProviderOutcome.Succeeded("pr-2"), false);
        call(job, RECONCILE, Unknown.LOOKUP_UNSUPPORTED);
        release();

        store.claimed(job);

        assertThat(key(job)).isEqualTo(first);
    }

    @ParameterizedTest
    @CsvSource({"1500, true", "1500, false", "1000, true"})
    void adding_funds_does_not_send_refund_already_made_in_dashboard(long replacedMinor, boolean wasDeclined) {
        long job = waiting(wasDeclined ? NO_MONEY : failed("pr-1"));
        Reports.dashboardRefund(store, store.rows.job(job).getPaymentId(), replacedMinor);
        release();

        Fence sender = store.claimed(job);
        assertThat(begin(sender, SEND)).satisfies(ResultCode.stoppedBy(StopReason.POSSIBLE_DUPLICATE));
        writes.write(sender);

        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(ReviewReason.POSSIBLE_DUPLICATE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refund_is_not_resent_if_webhooks_disagree_on_whether_it_was_paid(boolean rejectionFirst) {
        long job = waiting(new Pending("pr-1", "received"));
        List<ProviderOutcome> events = List.of(failed("pr-1"), new ProviderOutcome.Succeeded("pr-1"));
        (rejectionFirst ? events : events.reversed()).forEach(event -> store.storeWebhook(job, event, true));
        call(job, RECONCILE, Unknown.LOOKUP_UNSUPPORTED);
        release();

        assertThat(begin(store.claimed(job), SEND))
                .isInstanceOfSatisfying(
                        BeginCallResult.Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(StopReason.EXTERNAL_MONEY_UNCONFIRMED));
    }

    @Test
    void lookup_keeps_the_latest_decline_reason() {
        long job = waiting(NO_MONEY);
        release();
        call(job, SEND, new Declined("not_allowed", DECLINE_UNCLEAR, false));

        store.decide(store.proposal(job, Resolution.LOOK_UP_AGAIN, Details.NONE));
        call(job, RECONCILE, Unknown.LOOKUP_UNSUPPORTED);

        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(ReviewReason.DECLINE_UNCLEAR);
        assertThat(balances.list()).isEmpty();
    }

    private static Failed failed(String id) {
        return new Failed(id, "low", INSUFFICIENT_BALANCE);
    }

    private long waiting(ProviderOutcome firstResponse) {
        long job = store.accepted();
        call(job, SEND, firstResponse);
        return job;
    }

    /** Starts a send that stores no result, and leaves the refund due for a resend. */
    private Fence stalledSend(long job) {
        Fence stalled = store.claimed(job);
        begin(stalled, SEND);
        store.rows.expireLease(job);
        call(job, RECONCILE, Unknown.LOOKUP_UNSUPPORTED);
        store.rows.advanceTime(job, "1 MINUTE");
        return stalled;
    }

    private void call(long job, NextAction kind, ProviderOutcome outcome) {
        Fence fence = store.claimed(job);
        if (begin(fence, kind) instanceof BeginCallResult.Begun) {
            store.storeResponse(fence, kind, outcome);
        }
        writes.write(fence);
    }

    private BeginCallResult begin(Fence fence, NextAction kind) {
        return StoreFixture.begin(calls, fence, kind);
    }

    private void topUp() {
        store.engine.providerControls.reportTopUp(
                StoreFixture.LEDGER, new ProviderControls.ProviderControl.AuditInfo("ann", "transfer 7"));
    }

    private void release() {
        topUp();
        assertThat(balances.releaseToppedUp(10)).hasSize(1);
    }

    private String key(long job) {
        return store.rows.job(job).getProviderKey();
    }
}
