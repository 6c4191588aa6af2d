package dev.refundfence.store.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.BeginAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.NextAction;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.StopReason;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.operations.BacklogCounts;
import dev.refundfence.store.operations.BookAudit;
import dev.refundfence.store.review.ResolutionAnswer.Applied;
import dev.refundfence.store.review.ResolutionAnswer.ReviewChanged;
import dev.refundfence.store.review.Reviews.OpenReview;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("service")
public class PaidAnotherWayTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    /** A refund that was in review, failed or returned, and was then paid another way. */
    public static long paid(StoreFixture store, RefundState from) {
        long job = from == RefundState.RETURNED
                ? store.returned(store.closedAsSucceeded().jobId())
                : (from == RefundState.FAILED ? store.closedAsFailed() : store.inReview()).jobId();
        store.rows.sendsWereBegun(job, "2 HOUR");
        assertThat(resolve(store, job, Resolution.PAID_ANOTHER_WAY)).isInstanceOf(Applied.class);
        return job;
    }

    @ParameterizedTest
    @EnumSource(names = {"MANUAL_REVIEW", "FAILED", "RETURNED"})
    void amount_is_booked_once_and_the_refund_can_never_be_sent(RefundState from) {
        long job = paid(store, from);

        assertThat(resolve(store, job, Resolution.PAID_ANOTHER_WAY)).isInstanceOf(ReviewChanged.class);
        assertThat(resolve(store, job, Resolution.SEND_AGAIN)).isInstanceOf(ReviewChanged.class);
        assertThat(store.claim(job).result()).isEqualTo(ClaimAnswer.Result.CLOSED);
        assertThat(store.payments
                        .find(StoreFixture.SHOP, store.rows.job(job).getPaymentId())
                        .orElseThrow()
                        .refundableMinor())
                .isEqualTo(8_500);
        assertThat(alerts()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"MANUAL_REVIEW", "FAILED", "RETURNED"})
    void mere_hint_of_a_late_success_is_listed_and_counted_at_once(RefundState from) {
        long job = paid(store, from);

        store.evidenceArrived(job, new Succeeded("pr-late"), false);

        assertThat(alerts()).containsExactly(OpenReview.PAID_BOTH_WAYS);
        assertThat(new BacklogCounts(store.transactions).read().reviews()).containsEntry(OpenReview.PAID_BOTH_WAYS, 1L);
    }

    @Test
    void dismissed_alert_comes_back_with_the_next_report() {
        long job = paid(store, RefundState.RETURNED);
        store.evidenceArrived(job, new Succeeded("pr-" + job), false);

        assertThat(resolve(store, job, Resolution.DISMISS)).isInstanceOf(Applied.class);
        assertThat(alerts()).isEmpty();

        store.evidenceArrived(job, new Succeeded("pr-" + job), false);
        assertThat(alerts()).containsExactly(OpenReview.PAID_BOTH_WAYS);
    }

    @Test
    void event_that_only_names_the_refund_has_it_looked_up_and_the_success_can_be_booked_beside_the_transfer() {
        long job = paid(store, RefundState.MANUAL_REVIEW);
        store.evidenceArrived(job, ProviderEvent.CHANGED, false);
        store.conclude(store.claimed(job), NextAction.RECONCILE, new Succeeded("pr-" + job));
        assertThat(alerts()).contains(OpenReview.PAID_BOTH_WAYS);

        assertThat(resolve(store, job, Resolution.CONFIRM_SUCCEEDED)).isInstanceOf(Applied.class);

        assertThat(alerts()).isEmpty();
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
        assertThat(store.rows.paymentOf(job).getOutsideMinor()).isEqualTo(1_500);
        assertThat(new BookAudit(store.transactions).differences()).isEmpty();
    }

    @Test
    void it_is_refused_for_a_refund_that_is_not_owed() {
        RefundRequest tooMuch = StoreFixture.request(store.payment(), 10_001);
        store.acceptances.accept(tooMuch);
        long proven = store.closedAsFailed().jobId();
        store.rows.sendsWereBegun(proven, "2 HOUR");
        store.evidenceArrived(proven, new Succeeded("pr-late"), false);
        store.conclude(store.claimed(proven), NextAction.RECONCILE, new Succeeded("pr-late"));

        assertThat(List.of(
                        store.rows.jobId(tooMuch.key()),
                        proven,
                        store.accepted(),
                        store.closedAsSucceeded().jobId()))
                .allSatisfy(job -> assertThat(resolve(store, job, Resolution.PAID_ANOTHER_WAY))
                        .isInstanceOf(ReviewChanged.class));
    }

    @Test
    void proposal_about_a_closed_refund_is_listed_until_it_is_decided() {
        ExpectedVersion failed = store.closedAsFailed();
        store.rows.sendsWereBegun(failed.jobId(), "2 HOUR");
        store.resolutions.propose(new Proposal(
                failed, Resolution.PAID_ANOTHER_WAY, new Proposal.Grounds("transfer", "a mistake"), null, "ann"));
        assertThat(alerts()).containsExactly(OpenReview.TRANSFER_UNAPPROVED);

        resolve(store, failed.jobId(), Resolution.DISMISS);

        assertThat(alerts()).isEmpty();
    }

    @Test
    void unapproved_transfer_stops_the_send_until_two_people_dismiss_it() {
        ExpectedVersion review = store.toReview(store.held());
        long job = review.jobId();
        store.resolutions.propose(proposal(store, job, Resolution.PAID_ANOTHER_WAY));
        store.resolutions.applyAlone(proposal(store, job, Resolution.LOOK_UP_AGAIN));
        store.conclude(store.claimed(job), NextAction.RECONCILE, new ProviderOutcome.NotFound("by key"));

        Fence send = store.claimed(job);
        assertThat(store.begin(send, NextAction.SEND)).extracting("reason").isEqualTo(StopReason.TRANSFER_UNAPPROVED);
        store.writes.write(send);
        assertThat(alerts()).containsExactly(OpenReview.TRANSFER_UNAPPROVED);

        assertThat(store.resolutions.applyAlone(proposal(store, job, Resolution.DISMISS)))
                .isInstanceOf(ResolutionAnswer.AwaitingApproval.class);
        resolve(store, job, Resolution.DISMISS);
        resolve(store, job, Resolution.SEND_AGAIN);
        assertThat(store.begin(store.claimed(job), NextAction.SEND)).isInstanceOf(BeginAnswer.Begun.class);
    }

    @Test
    void unapproved_transfer_stays_listed_and_raises_the_alert_when_a_success_is_looked_up() {
        long job = store.closedAsFailed().jobId();
        store.rows.sendsWereBegun(job, "2 HOUR");
        store.resolutions.propose(proposal(store, job, Resolution.PAID_ANOTHER_WAY));

        store.evidenceArrived(job, new Succeeded("pr-late"), false);
        store.claimed(job);

        assertThat(alerts()).containsExactlyInAnyOrder(OpenReview.TRANSFER_UNAPPROVED, OpenReview.PAID_BOTH_WAYS);
    }

    static List<ProviderOutcome> otherPayouts() {
        return List.of(new ProviderOutcome.Pending("pr-other", "processing"), new ProviderOutcome.Mismatch("amount"));
    }

    @ParameterizedTest
    @MethodSource("otherPayouts")
    void pending_or_differing_payout_forbids_a_transfer_before_and_raises_the_alert_after(ProviderOutcome payout) {
        store.evidenceArrived(paid(store, RefundState.FAILED), payout, false);
        assertThat(alerts()).containsExactly(OpenReview.PAID_BOTH_WAYS);

        Fence fence = store.sending();
        store.answered(fence, NextAction.SEND, payout);
        assertThat(resolve(store, store.toReview(fence).jobId(), Resolution.PAID_ANOTHER_WAY))
                .isInstanceOf(ReviewChanged.class);
    }

    @Test
    void it_waits_for_a_send_that_may_still_be_executed() {
        long job = store.inReview().jobId();
        store.rows.sendsWereBegun(job, "1 MINUTE");

        assertThat(resolve(store, job, Resolution.PAID_ANOTHER_WAY)).isInstanceOf(ResolutionAnswer.TooEarly.class);
    }

    @Test
    void verify_finds_a_transfer_without_its_record_and_a_record_without_its_transfer() {
        paid(store, RefundState.FAILED);

        store.asOwner("UPDATE outside_money SET reference = 'another'");

        assertThat(new BookAudit(store.transactions).differences())
                .extracting(found -> found.recomputed() + " " + found.stored())
                .containsExactlyInAnyOrder("1500 0", "0 1500");
    }

    private List<String> alerts() {
        return new Reviews(store.transactions)
                .open(new Reviews.Page(null, null, null, 10)).stream()
                        .map(OpenReview::reason)
                        .toList();
    }

    private static Proposal proposal(StoreFixture store, long job, Resolution resolution) {
        var row = store.rows.job(job);
        return new Proposal(
                new ExpectedVersion(job, RefundState.of(row.getState()), new Attempt(row.getAttempt())),
                resolution,
                new Proposal.Grounds("transfer " + UUID.randomUUID(), "the card is closed"),
                resolution == Resolution.CONFIRM_SUCCEEDED ? new Proposal.Moved("pr-" + job, null) : null,
                "ann");
    }

    private static ResolutionAnswer resolve(StoreFixture store, long job, Resolution resolution) {
        ResolutionAnswer answer = store.resolutions.propose(proposal(store, job, resolution));
        return answer instanceof ResolutionAnswer.AwaitingApproval waiting
                ? store.resolutions.approve(waiting.id(), "bob")
                : answer;
    }
}
