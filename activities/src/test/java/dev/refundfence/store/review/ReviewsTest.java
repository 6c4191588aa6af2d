package dev.refundfence.store.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.CallResult.Reply;
import dev.refundfence.refund.ExpectedVersion;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.OperationKey;
import dev.refundfence.refund.ProviderEvent;
import dev.refundfence.refund.ProviderOutcome.Failed;
import dev.refundfence.refund.ProviderOutcome.Succeeded;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.VerifyDecision;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.database.PageCursor;
import dev.refundfence.store.inbox.EvidenceInbox;
import dev.refundfence.store.inbox.EvidenceInbox.InboxAnswer;
import dev.refundfence.store.query.RefundDetails;
import dev.refundfence.store.query.RefundQueries;
import dev.refundfence.store.review.ResolutionAnswer.AwaitingApproval;
import dev.refundfence.store.review.Reviews.OpenReview;
import dev.refundfence.store.review.Reviews.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the review desk lists and shows. */
@Tag("service")
class ReviewsTest {
    static StoreFixture store;
    static Reviews reviews;
    static RefundQueries refunds;

    @BeforeAll
    static void migrate() {
        store = StoreFixture.shared();
        reviews = new Reviews(store.transactions);
        refunds = new RefundQueries(store.transactions);
    }

    @AfterAll
    static void close() {
        store.close();
    }

    @Test
    void review_is_listed_with_its_reason_its_age_and_what_a_resolution_is_fenced_on() {
        ExpectedVersion review = store.inReview();
        store.rows.execute(
                "UPDATE refund_jobs SET updated_at = updated_at - INTERVAL 2 HOUR WHERE id = " + review.jobId());
        OpenReview listed = listed(review.jobId());
        assertThat(listed.reason()).isEqualTo("outcome_unknown");
        assertThat(listed.state()).isEqualTo("manual_review");
        assertThat(listed.attempt()).isEqualTo(1);
        assertThat(listed.amountMinor()).isEqualTo(1_500);
        assertThat(listed.currency()).isEqualTo("EUR");
        assertThat(listed.ageSeconds()).isBetween(7_200L, 7_500L);
        assertThat(listed.awaitingApproval()).isNull();
    }

    @Test
    void proposal_that_waits_for_a_second_operator_is_part_of_the_review_as_long_as_it_fits() {
        ExpectedVersion review = store.inReview();
        AwaitingApproval proposed = (AwaitingApproval)
                store.resolutions.propose(ResolutionsTest.proposal(review, Resolution.CONFIRM_SUCCEEDED));
        assertThat(listed(review.jobId()).awaitingApproval()).isEqualTo(proposed.id());
        store.reopened(review.jobId());
        store.toReview(store.claimed(review.jobId()));
        assertThat(listed(review.jobId()).awaitingApproval()).isNull();
    }

    @Test
    void failed_refund_of_which_the_provider_proved_a_success_is_listed_until_an_operator_books_it() {
        ExpectedVersion failure = store.closedAsFailed();
        store.evidenceArrived(failure.jobId(), new Succeeded("pr-" + failure.jobId()), true);
        assertThat(all(null)).noneMatch(open -> open.id() == failure.jobId());
        ExpectedVersion looked = verified(failure, new VerifyDecision.Confirmed());
        assertThat(listed(failure.jobId()).reason()).isEqualTo("succeeded_after_failed");
        store.resolutions.applyAlone(ResolutionsTest.proposal(looked, Resolution.CONFIRM_SUCCEEDED));
        assertThat(all(null)).noneMatch(open -> open.id() == failure.jobId());
    }

    @Test
    void unconfirmed_evidence_against_a_success_is_listed() {
        ExpectedVersion success = store.closedAsSucceeded();
        store.evidenceArrived(success.jobId(), new Failed("pr-" + success.jobId(), "account_closed"), false);
        verified(success, new VerifyDecision.GivenUp());
        OpenReview listed = listed(success.jobId());
        assertThat(listed.reason()).isEqualTo("late_evidence_unconfirmed");
        assertThat(listed.state()).isEqualTo("succeeded");
    }

    @Test
    void success_beside_another_one_is_listed() {
        ExpectedVersion success = store.closedAsSucceeded();
        store.evidenceArrived(success.jobId(), new Succeeded("pr-second"), false);
        verified(success, new VerifyDecision.PaidTwice());
        assertThat(listed(success.jobId()).reason()).isEqualTo("paid_twice");
    }

    /** How it is seen after a look-up that ended so. */
    private static ExpectedVersion verified(ExpectedVersion closed, VerifyDecision end) {
        Fence claim = store.claimed(closed.jobId());
        store.write(claim, end);
        return StoreFixture.seen(claim, closed.state());
    }

    @Test
    void returned_success_is_not_listed() {
        ExpectedVersion failure = store.closedAsFailed();
        String refund = "pr-" + failure.jobId();
        store.evidenceArrived(failure.jobId(), new Succeeded(refund), true);
        store.evidenceArrived(failure.jobId(), new Failed(refund, "returned"), true);
        ExpectedVersion looked = verified(failure, new VerifyDecision.Refuted());

        assertThat(all(null)).noneMatch(open -> open.id() == failure.jobId());
        assertThat(store.resolutions.applyAlone(ResolutionsTest.proposal(looked, Resolution.CONFIRM_SUCCEEDED)))
                .isNotInstanceOf(ResolutionAnswer.Applied.class);
    }

    @Test
    void list_is_read_page_by_page_and_names_nothing_twice() {
        List<Long> made = List.of(
                store.inReview().jobId(),
                store.inReview().jobId(),
                store.inReview().jobId());
        List<Long> read = new ArrayList<>();
        List<OpenReview> page = reviews.open(new Page(null, null, null, 2));
        while (!page.isEmpty()) {
            assertThat(page).hasSizeLessThanOrEqualTo(2);
            page.forEach(open -> read.add(open.id()));
            OpenReview last = page.getLast();
            page = reviews.open(new Page(null, null, new PageCursor(last.since(), last.id()), 2));
        }
        assertThat(read).doesNotHaveDuplicates().containsSubsequence(made);
    }

    @Test
    void list_can_be_asked_for_one_reason_and_one_provider() {
        ExpectedVersion review = store.inReview();
        assertThat(all("outcome_unknown")).anyMatch(open -> open.id() == review.jobId());
        assertThat(all("amount_mismatch")).noneMatch(open -> open.id() == review.jobId());
        assertThat(reviews.open(new Page(null, "nobody", null, 100))).isEmpty();
    }

    @Test
    void details_of_a_refund_have_its_claims_evidence_transitions_and_resolutions() {
        Fence fence = store.sending();
        store.evidenceArrived(fence.jobId(), StoreFixture.succeeded(fence), false);
        ExpectedVersion review = store.toReview(fence);
        store.resolutions.applyAlone(ResolutionsTest.proposal(review, Resolution.CONFIRM_SUCCEEDED));
        RefundDetails file = refunds.details(store.rows.key(review.jobId()));
        assertThat(file.refund().state()).isEqualTo("succeeded");
        assertThat(file.claims())
                .singleElement()
                .satisfies(claim -> assertThat(claim.kind()).isEqualTo("send"));
        assertThat(file.evidence()).extracting(RefundDetails.Observation::kind).containsExactly("event", "resolution");
        assertThat(file.evidence().getFirst().verified()).isFalse();
        assertThat(file.transitions())
                .extracting(RefundDetails.Transition::toState)
                .startsWith("ready", "running", "manual_review")
                .endsWith("succeeded");
        assertThat(file.resolutions()).singleElement().satisfies(resolved -> {
            assertThat(resolved.proposedBy()).isEqualTo("ann");
            assertThat(resolved.appliedAt()).isNotNull();
        });
        assertThat(refunds.details(new RefundKey(StoreFixture.SHOP, new OperationKey("nobody-asked"))))
                .isNull();
    }

    @Test
    void unevaluated_evidence_shows_as_unread() {
        Fence fence = store.sending();
        store.evidenceArrived(fence.jobId(), StoreFixture.succeeded(fence), false);
        assertThat(refunds.details(store.rows.key(fence.jobId())).evidence())
                .singleElement()
                .satisfies(heard -> assertThat(heard.unread()).isTrue());
    }

    @Test
    void snapshot_has_the_refunds_current_version() {
        ExpectedVersion review = store.inReview();
        assertThat(reviews.snapshot(store.rows.key(review.jobId())).seen())
                .isEqualTo(new ExpectedVersion(review.jobId(), RefundState.MANUAL_REVIEW, review.attempt()));
    }

    @Test
    void evidence_about_an_unknown_refund_is_an_orphan() {
        String words = "x".repeat(Reviews.LONGEST_PAYLOAD + 1);
        ProviderEvent event = new ProviderEvent(
                "stranger-" + UUID.randomUUID(),
                new ProviderEvent.About("not-ours", null),
                order -> new Succeeded("never asked"),
                new Reply("OK", null, words));
        InboxAnswer.Unmatched told = (InboxAnswer.Unmatched) new EvidenceInbox(store.transactions)
                .store(new EvidenceInbox.EvidenceSource(StoreFixture.LEDGER, StoreFixture.ACCOUNT, false), event);
        assertThat(reviews.orphans(told.observationId() - 1, 10))
                .singleElement()
                .satisfies(orphan -> {
                    assertThat(orphan.providerKey()).isEqualTo("not-ours");
                    assertThat(orphan.payload()).hasSize(Reviews.LONGEST_PAYLOAD);
                });
        assertThat(reviews.orphans(told.observationId(), 10)).isEmpty();
    }

    private static OpenReview listed(long job) {
        return all(null).stream().filter(open -> open.id() == job).findFirst().orElseThrow();
    }

    private static List<OpenReview> all(String reason) {
        return reviews.open(new Page(reason, null, null, Reviews.LONGEST_PAGE));
    }
}
