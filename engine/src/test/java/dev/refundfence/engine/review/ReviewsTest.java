package dev.refundfence.engine.review;

import static dev.refundfence.engine.review.ReviewFixture.obstacle;
import static dev.refundfence.engine.types.Resolution.ALREADY_PAID;
import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static dev.refundfence.engine.types.Resolution.DISMISS_OUTFLOW;
import static dev.refundfence.engine.types.Resolution.PAID_ANOTHER_WAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.ExpectedVersion;
import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.PageCursor;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.evidence.EvidenceInbox.InboxResult;
import dev.refundfence.engine.report.RefundDetails;
import dev.refundfence.engine.report.RefundQueries;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.types.MoneyEffect;
import dev.refundfence.engine.types.ProposalStatus;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import dev.refundfence.provider.Response;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the review desk lists and shows. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class ReviewsTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);
    private final Reviews reviews = store.engine.reviews;
    private final WorkList work = store.engine.workList;
    private final RefundQueries refunds = store.engine.refundQueries;

    @Test
    void review_queue_shows_why_and_how_long_refund_has_waited() {
        ExpectedVersion review = store.inReview();
        store.rows.execute(
                "UPDATE refund_jobs SET waiting_since = waiting_since - INTERVAL 2 HOUR WHERE id = " + review.jobId());
        OpenReview listed = listed(review.jobId());
        assertThat(listed.reason()).isEqualTo("outcome_unknown");
        assertThat(listed.state()).isEqualTo("manual_review");
        assertThat(listed.attempt()).isEqualTo(2);
        assertThat(listed.amountMinor()).isEqualTo(1_500);
        assertThat(listed.currency()).isEqualTo("EUR");
        assertThat(listed.ageSeconds()).isBetween(7_200L, 7_500L);
        assertThat(listed.awaitingApproval()).isNull();
    }

    @Test
    void review_queue_stops_showing_proposal_once_it_is_outdated() {
        ExpectedVersion review = store.inReview();
        long proposed = desk.waiting(desk.proposal(review.jobId(), CONFIRM_SUCCEEDED));
        assertThat(listed(review.jobId()).awaitingApproval()).isEqualTo(proposed);
        store.reopened(review.jobId());
        store.moveToReview(store.claimed(review.jobId()));
        assertThat(listed(review.jobId()).awaitingApproval()).isNull();
    }

    @Test
    void failed_refund_enters_review_queue_if_provider_later_confirms_success() {
        long job = desk.failed();
        store.storeWebhook(job, new Succeeded("pr-" + job), false);
        assertThat(desk.reasons()).isEmpty();

        store.storeWebhook(job, new Succeeded("pr-" + job), true);
        assertThat(desk.listed())
                .extracting(OpenReview::subject, OpenReview::state, OpenReview::reason)
                .containsExactly(tuple(new Subject.OfRefund(store.rows.key(job)), "failed", "succeeded_after_failed"));

        desk.apply(desk.proposal(job, CONFIRM_SUCCEEDED));
        assertThat(desk.reasons()).isEmpty();
    }

    @Test
    void refund_leaves_the_review_queue_when_the_bank_returns_the_money() {
        long job = desk.failed();
        store.storeWebhook(job, new Succeeded("pr-" + job), true);
        store.returned(job);

        assertThat(desk.reasons()).isEmpty();
        assertThat(obstacle(desk.propose(desk.proposal(job, CONFIRM_SUCCEEDED))))
                .isEqualTo(Obstacle.NOT_APPLICABLE);
    }

    @Test
    void refund_with_several_problems_appears_once_in_review_queue() {
        long id = desk.waiting(desk.proposal(desk.inReview(), PAID_ANOTHER_WAY));

        assertThat(desk.listed())
                .extracting(OpenReview::reason, OpenReview::awaitingApproval)
                .containsExactly(tuple("outcome_unknown", id));
    }

    @Test
    void review_queue_shows_over_refunded_payment_with_excess_amount() {
        String payment = store.payment();
        Details outflow = ProposalDetails.ofOutflow(desk.outside(payment, 10_200, true));

        long id = desk.waiting(desk.proposal(payment, DISMISS_OUTFLOW, outflow));

        assertThat(desk.listed())
                .extracting(
                        OpenReview::subject, OpenReview::reason, OpenReview::amountMinor, OpenReview::awaitingApproval)
                .containsExactly(
                        tuple(new Subject.OfPayment(StoreFixture.SHOP, payment), "exceeds_captured", 200L, id));
        assertThat(reviews.proposals(Scope.ALL, List.of(id)))
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("proposedAt")
                .containsExactly(new Reviews.ProposalSummary(
                        id,
                        "shop",
                        null,
                        payment,
                        "ledger",
                        Resolution.DISMISS_OUTFLOW,
                        "dismiss 102.00 EUR",
                        MoneyEffect.DISMISS,
                        10_200L,
                        "EUR",
                        null,
                        "the dashboard",
                        "seen there",
                        "ann",
                        Instant.EPOCH,
                        ProposalStatus.WAITING));
    }

    @Test
    void proposal_awaiting_approval_stays_in_review_queue_until_decided() {
        long job = desk.failed();
        String payment = desk.paymentOf(job);
        Details outflow = ProposalDetails.ofOutflow(desk.outside(payment, 1_500, true));
        long ofRefund = desk.waiting(desk.proposal(job, ALREADY_PAID));
        long ofPayment = desk.waiting(desk.proposal(payment, DISMISS_OUTFLOW, outflow));
        assertThat(desk.listed())
                .extracting(OpenReview::id, OpenReview::reason, OpenReview::awaitingApproval)
                .containsExactly(tuple(job, "proposed", ofRefund), tuple(0L, "proposed", ofPayment));

        store.resolutions.reject(Scope.ALL, ofPayment, "it is real", "bob");
        store.approve(ofRefund, "bob");

        assertThat(desk.listed()).isEmpty();
    }

    @Test
    void paging_through_review_queue_returns_each_refund_once() {
        List<Long> made = List.of(
                store.inReview().jobId(),
                store.inReview().jobId(),
                store.inReview().jobId());
        List<Long> read = new ArrayList<>();
        List<OpenReview> page = work.awaitingDecision(Scope.ALL, null, null, null, 2);
        while (!page.isEmpty()) {
            assertThat(page).hasSizeLessThanOrEqualTo(2);
            page.forEach(open -> read.add(open.id()));
            OpenReview last = page.getLast();
            page = work.awaitingDecision(Scope.ALL, null, null, new PageCursor(last.since(), last.id()), 2);
        }
        assertThat(read).doesNotHaveDuplicates().containsSubsequence(made);
    }

    @Test
    void review_queue_can_be_filtered_by_reason_and_provider() {
        ExpectedVersion review = store.inReview();
        assertThat(all("outcome_unknown")).anyMatch(open -> open.id() == review.jobId());
        assertThat(all("amount_mismatch")).noneMatch(open -> open.id() == review.jobId());
        assertThat(work.awaitingDecision(Scope.ALL, null, "nobody", null, 100)).isEmpty();
    }

    @Test
    void refund_details_include_full_history() {
        Fence fence = store.newStartedSend();
        store.storeWebhook(fence.jobId(), StoreFixture.succeeded(fence), false);
        ExpectedVersion review = store.moveToReview(fence);
        desk.apply(desk.proposal(review.jobId(), CONFIRM_SUCCEEDED));
        RefundDetails file = refunds.details(Scope.ALL, store.rows.key(review.jobId()));
        assertThat(file.refund().state()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(file.claims())
                .singleElement()
                .satisfies(claim -> assertThat(claim.kind()).isEqualTo(NextAction.SEND));
        assertThat(file.evidence()).extracting(RefundDetails.Observation::kind).containsExactly(ReportSource.EVENT);
        assertThat(file.evidence().getFirst().isProof()).isFalse();
        assertThat(file.transitions())
                .extracting(RefundDetails.Transition::toState)
                .startsWith(RefundState.READY, RefundState.RUNNING, RefundState.MANUAL_REVIEW)
                .endsWith(RefundState.SUCCEEDED);
        assertThat(file.transitions())
                .allMatch(change -> (change.toState() == RefundState.MANUAL_REVIEW) == (change.reviewReason() != null));
        assertThat(file.resolutions()).singleElement().satisfies(resolved -> {
            assertThat(resolved.proposedBy()).isEqualTo("ann");
            assertThat(resolved.appliedAt()).isNotNull();
        });
        assertThat(refunds.details(Scope.ALL, new RefundKey(StoreFixture.SHOP, new OperationKey("nobody-asked"))))
                .isNull();
    }

    @Test
    void refund_details_mark_unprocessed_webhook_as_unread() {
        Fence fence = store.newStartedSend();
        store.storeWebhook(fence.jobId(), StoreFixture.succeeded(fence), false);
        assertThat(refunds.details(Scope.ALL, store.rows.key(fence.jobId())).evidence())
                .singleElement()
                .satisfies(heard -> assertThat(heard.unread()).isTrue());
    }

    @Test
    void webhook_about_unknown_refund_is_listed_as_unmatched() {
        String words = "x".repeat(Reviews.MAX_PAYLOAD_LENGTH + 1);
        ProviderEvent event = new ProviderEvent(
                "stranger-" + UUID.randomUUID(),
                new ProviderEvent.RefundRef("not-ours", null),
                send -> new Succeeded("never asked"),
                new Response("OK", null, words));
        InboxResult.Unmatched told = (InboxResult.Unmatched) store.engine.evidenceInbox.store(
                Reports.webhooks(StoreFixture.LEDGER, StoreFixture.ACCOUNT, false), event);
        assertThat(reviews.orphans(told.observationId() - 1, 10).items())
                .singleElement()
                .satisfies(orphan -> {
                    assertThat(orphan.providerKey()).isEqualTo("not-ours");
                    assertThat(orphan.payload()).hasSize(Reviews.MAX_PAYLOAD_LENGTH);
                });
        assertThat(reviews.orphans(told.observationId(), 10).items()).isEmpty();
    }

    private OpenReview listed(long job) {
        return all(null).stream().filter(open -> open.id() == job).findFirst().orElseThrow();
    }

    private List<OpenReview> all(String reason) {
        return work.awaitingDecision(Scope.ALL, reason, null, null, Reviews.MAX_PAGE_SIZE);
    }
}
