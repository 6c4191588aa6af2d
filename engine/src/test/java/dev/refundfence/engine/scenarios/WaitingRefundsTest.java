package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.WebhookMessage;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** News about a payment ends the waits that it answers, and no others. */
@Tag("service")
@Tag("slow")
class WaitingRefundsTest extends ReadablePayment {
    private static final String CAPTURE_FAILED = "CAPTURE_FAILED";

    @ParameterizedTest
    @CsvSource({"8000, EXCEEDS_REFUNDABLE", "3000, POSSIBLE_DUPLICATE"})
    void refund_in_review_is_sent_after_the_conflicting_dashboard_refund_fails(long minor, ReviewReason reason) {
        long job = inReviewBesideDashboardRefund(minor);
        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(reason);

        lastRefundComesBack();

        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void refund_declined_because_of_dispute_is_sent_once_dispute_ends() {
        rejection = new ProviderOutcome.Declined("disputed", ReviewReason.PAYMENT_DISPUTED, false);
        long job = books.accept(3_000);
        turn(job);
        turn(job);
        store.disputes.setDisputed(StoreFixture.SHOP, provider.name, true);
        rejection = null;
        turn(job);
        assertThat(provider.refunds).isEmpty();

        store.disputes.setDisputed(StoreFixture.SHOP, provider.name, false);

        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void capture_webhook_is_not_missed_while_a_worker_is_fetching_the_payment() {
        long job = books.accept(3_000);
        duringRead = () -> books.inbox.wakeRefundsAwaitingCapture(books.source(), List.of(provider.name));

        turn(job);

        assertThat(store.rows.job(job).getWaitsFor().word()).isEqualTo("stalled");
    }

    @Test
    void refund_blocked_by_a_failed_capture_is_sent_after_the_payment_is_captured() {
        long job = waitingAfterFailedCapture();

        books.inbox.reverseUncollected(books.source(), new WebhookMessage.Collected(provider.name, CAPTURE_FAILED));

        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void refund_of_a_payment_marked_as_uncollected_is_sent_once_the_payment_is_collected() {
        long job = waitingAfterFailedCapture();
        store.rows.execute("UPDATE refund_jobs SET next_run_at = next_run_at + INTERVAL 1 DAY WHERE id = " + job);

        confirm(OutflowKind.UNEXPLAINED);
        assertThat(plannedWait(job)).isEqualTo(Backoff.MIN_WAIT);
        assertThat(turn(job)).isEqualTo("manual_review");
        books.inbox.reverseUncollected(books.source(), new WebhookMessage.Collected(provider.name, CAPTURE_FAILED));

        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @ParameterizedTest
    @CsvSource({"true, OPEN, ''", "false, OPEN, ''", "false, LOST, confirmed 3000", "false, WON, reported 10000"})
    void chargeback_without_dispute_id_is_merged_with_known_dispute(
            boolean isDisputeHeardFirst, Dispute.Status status, String besidesOtherMoney) {
        Origin proof = books.source().with(Origin.Grade.PROOF);
        Runnable report = () -> books.inbox.store(proof, dispute(status));
        if (isDisputeHeardFirst) {
            report.run();
        }
        books.inbox.store(proof, new PaymentHint(List.of(provider.name), null, PaymentHint.ANY_DISPUTE));
        hint(2_000);
        if (!isDisputeHeardFirst) {
            report.run();
        }

        List<String> entries = new ArrayList<>(books.entries());
        assertThat(entries.remove("reported 2000")).as("%s", entries).isTrue();
        assertThat(String.join(", ", entries)).isEqualTo(besidesOtherMoney);
    }

    @Test
    void nothing_is_refundable_while_a_reported_chargeback_is_unverified() {
        books.show(dispute(Dispute.Status.OPEN));

        books.inbox.store(books.source(), new PaymentHint(List.of(provider.name), null, PaymentHint.ANY_DISPUTE));

        assertThat(books.entries()).containsExactly("reported 10000");
    }

    @Test
    void full_chargeback_closes_a_refund_that_is_waiting_for_review() {
        rejection = new ProviderOutcome.Declined("disputed", ReviewReason.PAYMENT_DISPUTED, false);
        long job = books.accept(3_000);
        turn(job);
        assertThat(turn(job)).isEqualTo("manual_review");

        books.show(new Dispute(
                "dp", List.of(provider.name), Dispute.Status.LOST, new Money(OnePayment.CAPTURED, "EUR"), null));

        assertThat(turn(job)).isEqualTo("paid_another_way");
    }

    @Test
    void declined_refund_cannot_be_cancelled_once_resend_starts() {
        rejection = new ProviderOutcome.Declined("not_now", ReviewReason.NOT_CAPTURED, false);
        long job = books.accept(3_000);
        turn(job);
        rejection = new ProviderOutcome.Unknown("timeout");
        turn(job);
        store.rows.execute("UPDATE refund_jobs SET next_action = 'send' WHERE id = " + job);

        assertThat(store.cancel(store.rows.key(job))).isInstanceOf(CancellationResult.AlreadySent.class);
    }

    private long waitingAfterFailedCapture() {
        long job = books.accept(3_000);
        books.inbox.storeUncollected(
                books.source(), new WebhookMessage.Uncollected(provider.name, CAPTURE_FAILED, null, true));
        assertThat(turn(job)).isEqualTo("ready");
        assertThat(store.rows.job(job).getWaitsFor().word()).isEqualTo("not_captured");
        return job;
    }

    @Test
    void waiting_refund_is_retried_promptly_once_duplicate_dashboard_refund_fails() {
        long job = books.accept(3_000);
        var reported = provider.make(null, 3_000);
        unlisted = 1;
        books.tell(provider.event(reported, DashboardProvider.Form.FULL));
        assertThat(turn(job)).isEqualTo("ready");
        store.rows.execute("UPDATE refund_jobs SET next_run_at = next_run_at + INTERVAL 1 DAY WHERE id = " + job);

        reported.status = Status.FAILED;
        books.lookUp();
        books.lookUp();

        assertThat(plannedWait(job)).isEqualTo(Backoff.MIN_WAIT);
    }

    @Test
    void pending_refund_is_looked_up_immediately_if_webhook_arrived_before_response() {
        pends = true;
        long job = books.accept(3_000);

        books.turn(job, () -> {
            provider.refunds.getLast().status = Status.SUCCEEDED;
            books.tell(provider.event(provider.refunds.getLast(), DashboardProvider.Form.FULL));
        });

        assertThat(plannedWait(job)).isZero();
        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void failed_lookup_is_retried_sooner_than_normal_polling_interval() {
        Fence send = store.newClaim();
        store.callAndWrite(send, NextAction.SEND, new ProviderOutcome.Pending("pr-" + send.jobId(), "queued"));
        Duration poll = plannedWait(send.jobId());
        store.rows.makeDue(send.jobId());

        store.callAndWrite(store.claimed(send.jobId()), NextAction.RECONCILE, new ProviderOutcome.Unknown("503"));

        assertThat(plannedWait(send.jobId())).isLessThan(poll);
    }

    @Test
    void cancelling_a_refund_in_review_unblocks_another_refund_of_the_payment() {
        refundInDashboard();
        long kept = books.accept(2_000);
        long job = books.accept(5_000);
        provider.make(null, 100);
        assertThat(List.of(turn(kept), turn(job))).containsOnly("manual_review");
        propose(job, Resolution.BOTH_OWED, Proposal.Details.NONE);

        assertThat(store.cancel(store.rows.key(job))).isInstanceOf(CancellationResult.Cancelled.class);

        assertThat(store.situation(job).cause()).isNull();
        assertThat(state(kept)).isEqualTo("ready");
    }

    @Test
    void refund_cannot_be_cancelled_if_manual_payout_may_have_happened() {
        long job = books.accept(3_000);
        putInReview(job);
        books.resolutions.reject(
                Scope.ALL, propose(job, Resolution.PAID_ANOTHER_WAY, Proposal.Details.NONE), "unsure", "bob");

        assertThat(store.cancel(store.rows.key(job))).isInstanceOf(CancellationResult.InProgress.class);
    }

    private long inReviewBesideDashboardRefund(long minor) {
        long job = books.accept(minor);
        refundInDashboard();
        assertThat(turn(job)).isEqualTo("manual_review");
        return job;
    }

    private void lastRefundComesBack() {
        provider.refunds.getLast().status = Status.FAILED;
        books.tell(provider.event(provider.refunds.getLast(), DashboardProvider.Form.FULL));
        // The refund's lookup, and then the read of the payment that it asks for.
        books.lookUp();
        books.lookUp();
    }

    private long propose(long job, Resolution resolution, Proposal.Details details) {
        var proposal = store.proposal(job, resolution, details);
        return ((ResolutionResult.AwaitingApproval)
                        books.resolutions.propose(Scope.ALL, proposal, Resolutions.DecisionMode.SINGLE))
                .id();
    }

    private static String state(long job) {
        return store.rows.job(job).getState().word();
    }

    private static Duration plannedWait(long job) {
        var row = store.rows.job(job);
        return Duration.between(row.getUpdatedAt(), row.getNextRunAt());
    }
}
