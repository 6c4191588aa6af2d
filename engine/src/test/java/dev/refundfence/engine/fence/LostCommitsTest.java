package dev.refundfence.engine.fence;

import static dev.refundfence.core.NextAction.RECONCILE;
import static dev.refundfence.core.NextAction.SEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.ProviderKey;
import dev.refundfence.engine.AnswerWord;
import dev.refundfence.engine.InMemoryBindingStore;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.dispatch.ProviderControls.ProviderControl.AuditInfo;
import dev.refundfence.engine.failover.FailoverMonitor;
import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.review.rules.ResolutionAnswer.Obstacle;
import dev.refundfence.engine.types.BeginAnswer;
import dev.refundfence.engine.types.BeginAnswer.Begun;
import dev.refundfence.engine.types.BeginAnswer.Refused;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens to refunds after an adoption. The lease is 10 minutes, a request is in flight for an hour, and a key lives for a day. */
@Tag("service")
@Tag("slow")
class LostCommitsTest {
    private static final Consumer<BeginAnswer> LOOK_UP_FIRST = AnswerWord.stoppedBy(StopReason.LOOK_UP_FIRST);

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final FailoverMonitor watch = new FailoverMonitor(
            store.transactions,
            new InMemoryBindingStore(),
            new FailoverMonitor.Settings(Duration.ofMinutes(10), Duration.ofDays(30), Duration.ZERO, false));

    private FencedWrites writes = store.writes;

    private void failOver() {
        watch.check();
        store.rows.execute("UPDATE database_identity SET server = 'the old primary'");
        watch.adopt(new AuditInfo("ann", "the replica was behind"), true);
        // WebhookGapTest has the time before this.
        store.payment();
        store.acceptGaps();
    }

    /** Moves the loss and these refunds into the past. */
    private void passes(String time, long... jobs) {
        store.rows.execute(Stream.of("lost_from", "lost_until", "cancels_lost_until", "doubt_until")
                .map(column -> column + " = " + column + " - INTERVAL " + time)
                .collect(Collectors.joining(", ", "UPDATE database_identity SET ", "")));
        for (long job : jobs) {
            store.asOwner("UPDATE refund_jobs SET created_at = created_at - INTERVAL " + time + " WHERE id = " + job);
            store.rows.goesBy(job, time);
        }
    }

    private long acceptedAfterTheLoss() {
        failOver();
        passes("11 MINUTE");
        return store.accepted();
    }

    private BeginAnswer tryToSend(long job) {
        store.rows.isDue(job);
        Fence fence = store.claimed(job);
        BeginAnswer answer = store.begin(fence, SEND);
        if (answer instanceof Refused) {
            writes.write(fence);
        }
        return answer;
    }

    /** Returns the next action, or the reason of the review. */
    private String lookUp(long job, ProviderOutcome outcome) {
        store.rows.isDue(job);
        Fence fence = store.claimed(job);
        store.begin(fence, RECONCILE);
        store.answered(fence, RECONCILE, outcome);
        writes.write(fence);
        var row = store.rows.job(job);
        return row.getReviewReason() == null
                ? row.getNextAction().word()
                : row.getReviewReason().word();
    }

    private String confirmAbsence(long job) {
        passes("2 HOUR", job);
        assertThat(lookUp(job, new NotFound("key")))
                .as("one not-found is no proof")
                .isEqualTo("reconcile");
        passes("1 MINUTE", job);
        return lookUp(job, new NotFound("key"));
    }

    private CancelAnswer cancel(long job) {
        return store.cancels.cancel(store.rows.key(job));
    }

    private ResolutionAnswer decide(long job, Resolution resolution) {
        return store.decide(store.proposal(job, resolution, Details.NONE));
    }

    private Obstacle obstacle(long job, Resolution resolution) {
        return ((ResolutionAnswer.Refused) decide(job, resolution)).obstacle();
    }

    @Test
    void new_refund_may_be_a_lost_one_and_is_sent_only_when_it_is_absent_after_every_lost_send_must_show() {
        long job = acceptedAfterTheLoss();
        assertThat(tryToSend(job)).satisfies(LOOK_UP_FIRST);
        for (int minutes = 0; minutes < 55; minutes += 27) {
            assertThat(lookUp(job, new NotFound("key"))).isEqualTo("reconcile");
            passes("27 MINUTE", job);
        }

        assertThat(confirmAbsence(job)).isEqualTo("send");

        assertThat(tryToSend(job)).isInstanceOf(Begun.class);
    }

    @Test
    void lost_send_is_booked_from_its_look_up() {
        long job = store.accepted();
        failOver();
        tryToSend(job);

        lookUp(job, new ProviderOutcome.Succeeded("pr-lost"));

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
    }

    @Test
    void failure_that_a_look_up_shows_is_not_final_while_a_lost_send_may_still_revive_it() {
        ProviderContract reviving = StoreFixture.CONTRACT.with(new ProviderContract.KeyPromise(
                ProviderContract.Alphabet.LETTERS_AND_DIGITS,
                32,
                Duration.ofDays(1),
                ProviderContract.Resend.NO_PROMISE));
        writes = new FencedWrites(store.transactions, "worker", any -> reviving);
        long job = acceptedAfterTheLoss();
        tryToSend(job);

        lookUp(job, new ProviderOutcome.Failed("pr-lost", "expired"));
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.READY);
        passes("2 HOUR", job);
        lookUp(job, new ProviderOutcome.Failed("pr-lost", "expired"));

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.FAILED);
    }

    @Test
    void payment_is_read_before_the_send_of_a_refund_that_was_in_doubt() {
        long job = acceptedAfterTheLoss();
        tryToSend(job);
        confirmAbsence(job);
        store.asOwner("UPDATE refund_jobs SET created_at = UTC_TIMESTAMP(6)");
        ProviderContract listing = StoreFixture.CONTRACT.with(new ProviderContract.LookupPromise(
                List.of(ProviderContract.LookupWay.LIST_BY_PAYMENT),
                Duration.ofSeconds(5),
                2,
                Duration.ofSeconds(30),
                3));
        var calls =
                new FencedCalls(store.transactions, any -> listing, StoreFixture::account, StoreFixture.BEGIN_WITHIN);
        store.rows.isDue(job);

        assertThat(calls.begin(store.claimed(job), SEND, PaymentRead.NOT_READ, 0, send -> "request"))
                .isInstanceOf(BeginAnswer.ReadFirst.class);
    }

    @Test
    void claim_from_before_the_loss_begins_no_send() {
        Fence held = store.held();
        failOver();

        assertThat(store.begin(held, SEND)).satisfies(LOOK_UP_FIRST);
    }

    @Test
    void older_refund_may_have_lost_its_cancel_and_is_sent_only_by_two_operators() {
        long job = store.accepted();
        failOver();
        tryToSend(job);

        assertThat(confirmAbsence(job)).isEqualTo("lost_commits");
        decide(job, Resolution.SEND_AGAIN);

        assertThat(tryToSend(job)).isInstanceOf(Begun.class);
    }

    @Test
    void a_second_loss_renews_the_doubt() {
        long job = acceptedAfterTheLoss();
        tryToSend(job);
        confirmAbsence(job);

        failOver();

        assertThat(tryToSend(job)).satisfies(LOOK_UP_FIRST);
    }

    @Test
    void doubt_about_new_refunds_ends_after_thirty_days() {
        failOver();
        passes("30 DAY");
        assertThat(tryToSend(store.accepted())).satisfies(LOOK_UP_FIRST);
        passes("11 MINUTE");
        assertThat(tryToSend(store.accepted())).isInstanceOf(Begun.class);
    }

    @Test
    void refund_is_cancelled_only_when_no_lost_send_can_have_paid_it() {
        long job = acceptedAfterTheLoss();
        tryToSend(job);
        confirmAbsence(job);

        assertThat(cancel(job)).isInstanceOf(CancelAnswer.Cancelled.class);
    }

    /** Its request and its cancel were both lost, and the caller repeats both. */
    @Test
    void cancel_that_the_doubt_prevents_is_carried_out_once_the_refund_is_absent() {
        long job = acceptedAfterTheLoss();

        assertThat(cancel(job)).isInstanceOf(CancelAnswer.InProgress.class);

        tryToSend(job);
        confirmAbsence(job);
        assertThat(store.claim(job).result()).isEqualTo(ClaimAnswer.Result.CLOSED);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.CANCELLED);
    }

    @Test
    void cancel_during_the_review_beats_the_operators_send() {
        long job = store.accepted();
        failOver();
        tryToSend(job);
        confirmAbsence(job);
        cancel(job);

        assertThat(obstacle(job, Resolution.SEND_AGAIN)).isEqualTo(Obstacle.CANCEL_REQUESTED);
        assertThat(obstacle(job, Resolution.PAID_ANOTHER_WAY)).isEqualTo(Obstacle.CANCEL_REQUESTED);
        decide(job, Resolution.CONFIRM_NOTHING_MOVED);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.CANCELLED);
    }

    @Test
    void refund_that_waited_for_days_before_the_loss_has_a_whole_day_for_its_look_ups() {
        long job = store.accepted();
        store.write(
                store.claimed(job),
                new Decision.Reschedule(SEND, Duration.ZERO, Decision.Explanation.because("not captured")));
        passes("3 DAY", job);
        failOver();
        tryToSend(job);
        passes("2 HOUR", job);

        assertThat(lookUp(job, new ProviderOutcome.Unknown("timeout"))).isEqualTo("reconcile");
        passes("1 DAY", job);
        assertThat(lookUp(job, new ProviderOutcome.Unknown("timeout"))).isEqualTo("outcome_unknown");
    }

    /** The first request was refused, and the second replaced it. The caller repeats both. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void of_two_repeated_requests_for_one_amount_only_one_is_sent_without_a_person(boolean replacementWasPaid) {
        String payment = store.payment();
        failOver();
        passes("11 MINUTE");
        long refused = store.accepted(payment);
        long replacement = store.accepted(payment);
        tryToSend(replacement);
        if (replacementWasPaid) {
            lookUp(replacement, new ProviderOutcome.Succeeded("pr-lost"));
        }
        tryToSend(refused);
        passes("2 HOUR", refused, replacement);
        lookUp(refused, new NotFound("key"));
        passes("1 MINUTE", refused, replacement);
        lookUp(refused, new NotFound("key"));

        assertThat(tryToSend(refused)).satisfies(AnswerWord.stoppedBy(StopReason.REFUNDED_OUTSIDE));
        if (!replacementWasPaid) {
            lookUp(replacement, new NotFound("key"));
            passes("1 MINUTE", refused, replacement);
            lookUp(replacement, new NotFound("key"));
            assertThat(tryToSend(replacement)).isInstanceOf(Begun.class);
        }
        decide(refused, Resolution.BOTH_OWED);
        assertThat(tryToSend(refused)).as("one decision is enough").isInstanceOf(Begun.class);
    }

    @Test
    void the_return_of_one_of_two_equal_refunds_neither_sends_the_other_nor_allows_a_transfer_beside_it() {
        String payment = store.payment();
        failOver();
        passes("11 MINUTE");
        long refused = store.accepted(payment);
        long replacement = store.accepted(payment);
        for (long job : new long[] {refused, replacement}) {
            tryToSend(job);
            confirmAbsence(job);
        }
        store.conclude(store.claimed(replacement), NextAction.SEND, new ProviderOutcome.Succeeded("pr-" + replacement));
        tryToSend(refused);

        store.returned(replacement);
        assertThat(store.rows.job(refused).getState()).isEqualTo(RefundState.MANUAL_REVIEW);

        decide(refused, Resolution.SEND_AGAIN);
        assertThat(tryToSend(refused)).isInstanceOf(Begun.class);
        assertThat(store.standing(replacement).offered())
                .noneMatch(choice -> choice.resolution() == Resolution.PAID_ANOTHER_WAY)
                .anyMatch(choice -> choice.resolution() == Resolution.BOTH_OWED);
    }

    @Test
    void repeated_request_of_another_amount_is_not_sent_beside_a_refund_that_a_lost_send_has_paid() {
        String payment = store.payment();
        failOver();
        passes("11 MINUTE");
        long replacement = store.accepted(payment);
        tryToSend(replacement);
        lookUp(replacement, new ProviderOutcome.Succeeded("pr-lost"));
        store.asOwner(
                "UPDATE outflows SET counted_at = counted_at - INTERVAL 1 DAY, confirmed_at = confirmed_at - INTERVAL 1 DAY");
        var request = StoreFixture.request(payment, 2_000);
        store.acceptances.accept(request);
        long refused = store.rows.jobId(request.key());

        tryToSend(refused);
        confirmAbsence(refused);

        assertThat(tryToSend(refused)).satisfies(AnswerWord.stoppedBy(StopReason.REFUNDED_OUTSIDE));
    }

    /** The loss may include that the older refund came back, and its provider may have paid it again since. */
    @ParameterizedTest
    @CsvSource({"1500, false", "2000, true"})
    void new_refund_beside_one_that_was_paid_before_the_loss_is_sent_only_for_another_amount(
            long minor, boolean isSent) {
        Fence older = store.sending();
        store.write(older, new Decision.Complete("pr-" + older.jobId()));
        failOver();
        passes("11 MINUTE");
        store.asOwner("UPDATE refund_jobs SET created_at = created_at - INTERVAL 1 DAY");
        var request = StoreFixture.request(store.rows.job(older.jobId()).getPaymentId(), minor);
        store.acceptances.accept(request);
        long job = store.rows.jobId(request.key());

        tryToSend(job);
        confirmAbsence(job);

        if (isSent) {
            assertThat(tryToSend(job)).isInstanceOf(Begun.class);
        } else {
            assertThat(tryToSend(job)).satisfies(AnswerWord.stoppedBy(StopReason.REFUNDED_OUTSIDE));
        }
    }

    @Test
    void cancel_while_the_lease_has_lapsed_stops_a_claim_that_was_given_before() {
        Fence held = store.held();
        store.transactions.witnesses().renewLease(System.nanoTime(), Duration.ZERO);
        cancel(held.jobId());
        watch.check();

        assertThat(store.begin(held, SEND)).satisfies(AnswerWord.stoppedBy(StopReason.DATABASE_IN_DOUBT));
    }

    @Test
    void review_that_a_second_loss_brings_back_is_looked_up_again() {
        long job = store.accepted();
        failOver();
        tryToSend(job);
        confirmAbsence(job);
        failOver();
        passes("2 HOUR", job);

        assertThat(decide(job, Resolution.SEND_AGAIN)).isInstanceOf(ResolutionAnswer.Applied.class);

        assertThat(tryToSend(job)).satisfies(LOOK_UP_FIRST);
    }

    @Test
    void repeated_request_whose_payout_was_reported_as_an_outside_refund_is_booked_and_not_refused() {
        String payment = store.payment(1_500, "EUR");
        failOver();
        new ReviewFixture(store).outside(payment, 1_500, true);
        String paid = store.transactions.read(sql -> "" + sql.fetchValue("SELECT reference FROM outflows"));

        long job = store.accepted(payment);
        assertThat(tryToSend(job)).satisfies(LOOK_UP_FIRST);
        lookUp(job, new ProviderOutcome.Succeeded(paid));

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(store.rows.paymentOf(job).getOutsideMinor()).isZero();
        assertThat(store.rows.openCases(payment)).isEmpty();
    }

    @Test
    void old_decline_does_not_stand_for_a_lost_send_and_operators_can_still_have_it_sent() {
        var declined = new ProviderOutcome.Declined("no_funds", ReviewReason.INSUFFICIENT_BALANCE, false);
        ProviderContract contract = StoreFixture.CONTRACT.with(new ProviderContract.KeyPromise(
                ProviderContract.Alphabet.LETTERS_AND_DIGITS,
                32,
                Duration.ofDays(1),
                ProviderContract.Resend.REPLAYS_ACCEPTED));
        writes = new FencedWrites(store.transactions, "worker", any -> contract);
        Fence sender = store.sending();
        long job = sender.jobId();
        store.answered(sender, SEND, declined);
        writes.write(sender);
        failOver();
        passes("2 HOUR", job);
        decide(job, Resolution.SEND_AGAIN);
        assertThat(tryToSend(job)).satisfies(LOOK_UP_FIRST);

        assertThat(confirmAbsence(job)).isEqualTo("lost_commits");
        decide(job, Resolution.SEND_AGAIN);

        assertThat(tryToSend(job)).isInstanceOf(Begun.class);
    }

    @Test
    void held_refund_is_looked_up_because_its_release_and_its_send_may_be_lost() {
        long job = store.accepted();
        store.rows.dispute(store.rows.job(job).getPaymentId());
        assertThat(store.claim(job).result()).isEqualTo(ClaimAnswer.Result.HELD);
        failOver();

        assertThat(new Holds(store.transactions).reevaluateAfterFailover(10)).containsExactly(job);

        assertThat(tryToSend(job)).satisfies(LOOK_UP_FIRST);
    }

    @Test
    void review_is_ended_unpaid_only_after_a_look_up_that_would_show_a_lost_send() {
        long job = store.toReview(store.refused()).jobId();
        watch.check();
        store.rows.execute("UPDATE database_identity SET server = 'the old primary'");
        assertThat(obstacle(job, Resolution.CONFIRM_NOTHING_MOVED)).isEqualTo(Obstacle.LOOK_UP_FIRST);
        watch.adopt(new AuditInfo("ann", "the replica was behind"), true);
        assertThat(obstacle(job, Resolution.CONFIRM_NOTHING_MOVED)).isEqualTo(Obstacle.TOO_EARLY);
        passes("2 HOUR");
        assertThat(obstacle(job, Resolution.CONFIRM_NOTHING_MOVED)).isEqualTo(Obstacle.LOOK_UP_FIRST);

        decide(job, Resolution.LOOK_UP_AGAIN);
        confirmAbsence(job);

        assertThat(decide(job, Resolution.CONFIRM_NOTHING_MOVED)).isInstanceOf(ResolutionAnswer.Applied.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refund_that_failed_for_funds_gets_the_next_key_once_every_lost_send_must_show(boolean firstSendIsLost) {
        var noMoney = new ProviderOutcome.Failed("pr-1", "low", ReviewReason.INSUFFICIENT_BALANCE);
        long job = store.accepted();
        var first = new ProviderKey(store.rows.job(job).getProviderKey());
        if (!firstSendIsLost) {
            store.conclude(store.claimed(job), SEND, new ProviderOutcome.Pending("pr-1", "received"));
        }
        failOver();
        if (firstSendIsLost) {
            assertThat(tryToSend(job)).satisfies(LOOK_UP_FIRST);
        }
        assertThat(lookUp(job, noMoney)).as("a lost send may not show yet").isEqualTo("reconcile");
        passes("2 HOUR", job);
        assertThat(lookUp(job, noMoney)).isEqualTo("lost_commits");

        assertThat(decide(job, Resolution.SEND_AGAIN)).isInstanceOf(ResolutionAnswer.Applied.class);

        assertThat(tryToSend(job)).isInstanceOf(Begun.class);
        assertThat(store.rows.job(job).getProviderKey()).isEqualTo(first.next().value());
    }

    @Test
    void send_again_for_another_cause_does_not_overrule_the_loss() {
        long job = store.toReview(store.held()).jobId();
        failOver();
        passes("2 HOUR");

        assertThat(decide(job, Resolution.SEND_AGAIN)).isInstanceOf(ResolutionAnswer.Applied.class);

        assertThat(tryToSend(job)).satisfies(LOOK_UP_FIRST);
    }

    @ParameterizedTest
    @CsvSource({
        "accepted before, 2 HOUR, LOST_COMMITS",
        "accepted after, 11 MINUTE, OTHER_MONEY_UNCONFIRMED",
        "accepted after, 2 HOUR,",
        "accepted after, 23 HOUR, LOST_COMMITS"
    })
    void without_a_look_up_only_the_key_allows_a_send(String story, String since, StopReason reason) {
        long older = store.accepted();
        failOver();
        passes(since, older);
        ProviderContract blind = StoreFixture.CONTRACT.with(ProviderContract.LookupPromise.NONE);
        var calls = new FencedCalls(store.transactions, any -> blind, StoreFixture::account, StoreFixture.BEGIN_WITHIN);
        Fence fence = store.claimed(story.equals("accepted before") ? older : store.accepted());
        // WebhookGapTest has the refunds from after the closing of the gap.
        store.rows.execute("UPDATE closed_webhook_gaps SET closed_at = UTC_TIMESTAMP(6)");

        BeginAnswer answer = calls.begin(fence, NextAction.SEND, PaymentRead.NOT_READ, 0, send -> "request");

        assertThat(answer instanceof Refused refused ? refused.reason() : null).isEqualTo(reason);
    }
}
