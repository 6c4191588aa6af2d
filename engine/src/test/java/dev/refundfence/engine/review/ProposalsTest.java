package dev.refundfence.engine.review;

import static dev.refundfence.engine.review.ReviewFixture.obstacle;
import static dev.refundfence.engine.schema.Tables.REVIEW_RESOLUTIONS;
import static dev.refundfence.engine.types.Resolution.CONFIRM_NOTHING_MOVED;
import static dev.refundfence.engine.types.Resolution.CONFIRM_SUCCEEDED;
import static dev.refundfence.engine.types.Resolution.DISMISS_OUTFLOW;
import static dev.refundfence.engine.types.Resolution.LOOK_UP_AGAIN;
import static dev.refundfence.engine.types.Resolution.PAID_ANOTHER_WAY;
import static dev.refundfence.engine.types.Resolution.SEND_AGAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Caller;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Blocked;
import dev.refundfence.engine.Concurrently;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Paused;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.review.Resolutions.DecisionMode;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.Proposal.Justification;
import dev.refundfence.engine.review.rules.ResolutionResult.Applied;
import dev.refundfence.engine.review.rules.ResolutionResult.AwaitingApproval;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.review.rules.ResolutionResult.ProposalRejected;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Who may propose, approve and reject, and that each decides on what they saw. */
@Tag("service")
@Tag("slow")
class ProposalsTest {
    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);
    private final long job = desk.inReview();
    private final Subject subject = new Subject.OfRefund(store.rows.key(job));

    private Resolutions withStaff(Map<String, Set<OperatorPermissions.Role>> roles) {
        return store.engineWith(settings -> settings.operatorRoles(StoreFixture.staff(roles))).resolutions;
    }

    @Test
    void proposal_takes_effect_only_after_another_operator_approves_it() {
        RefundJobsRecord before = store.rows.job(job);
        long id = desk.waiting(desk.proposal(job, CONFIRM_SUCCEEDED));

        assertThat(obstacle(store.approve(id, "ANN"))).isEqualTo(Obstacle.SELF_APPROVAL);
        assertThat(obstacle(store.resolutions.approve(Scope.ALL, id, "book 1.50 EUR", "bob", DecisionMode.SINGLE)))
                .isEqualTo(Obstacle.REVIEW_CHANGED);
        assertThat(store.rows.job(job)).isEqualTo(before);
        assertThat(store.reviewState(job).outflows()).isEmpty();
        assertThat(store.reviewState(job).proposal()).isEqualTo(id);

        assertThat(store.resolutions.approve(Scope.ALL, id, "book 15.00 EUR", "bob", DecisionMode.SINGLE))
                .isEqualTo(new Applied(id, false));
        assertThat(store.reviewState(job).proposal()).isNull();
    }

    @Test
    void submitting_same_proposal_twice_creates_only_one() {
        Proposal proposal = desk.proposal(job, CONFIRM_SUCCEEDED);
        long id = desk.waiting(proposal);
        assertThat(desk.propose(proposal)).isEqualTo(new AwaitingApproval(id));

        store.approve(id, "bob");

        assertThat(desk.propose(proposal)).isEqualTo(new Applied(id, true));
        assertThat(store.rows.count(REVIEW_RESOLUTIONS, job)).isOne();
    }

    @Test
    void concurrent_approvals_apply_once() {
        long id = desk.waiting(desk.proposal(job, CONFIRM_SUCCEEDED));

        List<Object> answers = Concurrently.run(Collections.nCopies(12, () -> store.approve(id, "bob")));

        assertThat(answers).containsOnly(new Applied(id, false), new Applied(id, true));
        assertThat(answers).containsOnlyOnce(new Applied(id, false));
        assertThat(store.rows.paymentOf(job).getRefundedMinor()).isEqualTo(1_500);
    }

    @Test
    void proposing_and_approving_each_require_their_own_role() {
        Resolutions split = withStaff(Map.of(
                "ann",
                Set.of(OperatorPermissions.Role.REVIEWER),
                "bob",
                Set.of(OperatorPermissions.Role.APPROVER),
                "cleo",
                Set.of(OperatorPermissions.Role.REVIEWER)));
        long id = desk.waiting(desk.proposal(job, SEND_AGAIN));

        assertThat(List.of(
                        split.propose(
                                Scope.ALL,
                                desk.proposal(subject, LOOK_UP_AGAIN, Details.NONE, "bob"),
                                DecisionMode.SINGLE),
                        split.approve(Scope.ALL, id, "send 15.00 EUR", "cleo", DecisionMode.SINGLE),
                        split.reject(Scope.ALL, id, "no", "vera")))
                .map(ReviewFixture::obstacle)
                .containsOnly(Obstacle.ROLE_MISSING);
        assertThat(split.approve(Scope.ALL, id, "send 15.00 EUR", "Bob", DecisionMode.SINGLE))
                .isInstanceOf(Applied.class);
    }

    @Test
    void proposal_becomes_invalid_when_proposer_loses_reviewer_role() {
        long id = desk.waiting(desk.proposal(job, SEND_AGAIN));
        Resolutions withoutAnn = withStaff(Map.of("bob", Set.of(OperatorPermissions.Role.APPROVER)));

        assertThat(obstacle(withoutAnn.approve(Scope.ALL, id, "send 15.00 EUR", "bob", DecisionMode.SINGLE)))
                .isEqualTo(Obstacle.AUTHOR_REMOVED);
    }

    @Test
    void operators_can_mark_pending_refund_failed_if_provider_offers_no_lookup() {
        Fence sent = store.newStartedSend();
        store.storeResponse(sent, NextAction.SEND, new ProviderOutcome.Pending("pr-pending", "received"));
        store.write(
                sent,
                new Decision.ManualReview(ReviewReason.PENDING_TOO_LONG, Decision.Explanation.because("no webhook")));
        store.rows.backdateSends(sent.jobId(), "2 HOUR");
        Proposal release = desk.proposal(sent.jobId(), CONFIRM_NOTHING_MOVED);
        Resolutions blind = withoutLookup();

        assertThat(obstacle(desk.propose(release))).isEqualTo(Obstacle.PAYOUT_RECORDED);
        assertThat(obstacle(blind.propose(Scope.ALL, release, DecisionMode.BULK)))
                .isEqualTo(Obstacle.BULK_NOT_SUPPORTED);
        var waiting = (AwaitingApproval) blind.propose(Scope.ALL, release, DecisionMode.SINGLE);
        assertThat(blind.approve(Scope.ALL, waiting.id(), "release 15.00 EUR", "bob", DecisionMode.SINGLE))
                .isInstanceOf(Applied.class);

        assertThat(store.rows.job(sent.jobId()).getState()).isEqualTo(RefundState.FAILED);
        assertThat(desk.standing(desk.paymentOf(sent.jobId())).outflows())
                .extracting(PaymentBooks.OutflowEntry::countedMinor)
                .containsExactly(0L);
    }

    private Resolutions withoutLookup() {
        ProviderContract blind = StoreFixture.CONTRACT.with(ProviderContract.LookupPromise.NONE);
        return store.engine(blind).resolutions;
    }

    @Test
    void marking_refunds_as_failed_in_bulk_needs_approval() {
        assertThat(store.resolutions.propose(
                        Scope.ALL, desk.proposal(desk.inReview(), LOOK_UP_AGAIN), DecisionMode.BULK))
                .isInstanceOf(Applied.class);

        var waiting = (AwaitingApproval)
                store.resolutions.propose(Scope.ALL, desk.proposal(job, CONFIRM_NOTHING_MOVED), DecisionMode.BULK);

        assertThat(store.resolutions.approve(Scope.ALL, waiting.id(), "release 15.00 EUR", "bob", DecisionMode.BULK))
                .isInstanceOf(Applied.class);
    }

    @ParameterizedTest
    @CsvSource({"CONFIRM_SUCCEEDED, book 15.00 EUR", "PAID_ANOTHER_WAY, close 15.00 EUR"})
    void unconfirmed_refunds_cannot_be_marked_as_paid_in_bulk(Resolution resolution, String effect) {
        Proposal proposal = desk.proposal(job, resolution);

        assertThat(obstacle(store.resolutions.propose(Scope.ALL, proposal, DecisionMode.BULK)))
                .isEqualTo(Obstacle.BULK_NOT_SUPPORTED);
        assertThat(obstacle(
                        store.resolutions.approve(Scope.ALL, desk.waiting(proposal), effect, "bob", DecisionMode.BULK)))
                .isEqualTo(Obstacle.BULK_NOT_SUPPORTED);
    }

    @Test
    void bulk_decision_marks_refunds_paid_only_if_provider_confirmed_them() {
        long proven = desk.provenWrongAmount(1_400);
        long unproven = desk.wrongAmount(1_400);

        assertThat(List.of(
                        booking(proven, "pr-other", 1_400),
                        booking(proven, "pr-" + proven, 1_500),
                        booking(unproven, "pr-" + unproven, 1_400)))
                .extracting(proposal -> obstacle(store.resolutions.propose(Scope.ALL, proposal, DecisionMode.BULK)))
                .containsOnly(Obstacle.BULK_NOT_SUPPORTED);
        assertThat(store.resolutions.propose(Scope.ALL, booking(proven, "pr-" + proven, 1_400), DecisionMode.BULK))
                .isInstanceOf(AwaitingApproval.class);
    }

    private Proposal booking(long refund, String providerRefundId, long minor) {
        return store.proposal(refund, CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(providerRefundId, minor));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void refund_cannot_be_marked_as_paid_in_bulk_if_its_payment_has_several_refunds(boolean isOtherClosed) {
        long other = desk.inReview(desk.paymentOf(job));
        desk.outside(desk.paymentOf(job), 1_500, true);
        if (isOtherClosed) {
            desk.apply(desk.proposal(other, Resolution.ALREADY_PAID));
        }

        assertThat(obstacle(store.resolutions.propose(
                        Scope.ALL, desk.proposal(job, Resolution.ALREADY_PAID), DecisionMode.BULK)))
                .isEqualTo(Obstacle.BULK_NOT_SUPPORTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann", "bob"})
    void rejected_or_withdrawn_proposal_is_never_applied(String operator) {
        Proposal proposal = desk.proposal(job, CONFIRM_SUCCEEDED);
        long id = desk.waiting(proposal);

        assertThat(store.resolutions.reject(Scope.ALL, id, "the wrong id", operator))
                .isEqualTo(new ProposalRejected(id));

        assertThat(store.resolutions.reject(Scope.ALL, id, "the wrong id", operator))
                .isEqualTo(new ProposalRejected(id));
        assertThat(obstacle(store.approve(id, "cleo"))).isEqualTo(Obstacle.REVIEW_CHANGED);
        assertThat(obstacle(desk.propose(proposal))).isEqualTo(Obstacle.REVIEW_CHANGED);
        assertThat(store.reviewState(job).proposal()).isNull();
        assertThat(desk.waiting(desk.proposal(job, CONFIRM_SUCCEEDED))).isNotEqualTo(id);
    }

    @Test
    void applied_proposal_cannot_be_rejected() {
        long id = desk.waiting(desk.proposal(job, CONFIRM_SUCCEEDED));
        store.approve(id, "bob");

        assertThat(obstacle(store.resolutions.reject(Scope.ALL, id, "too late", "cleo")))
                .isEqualTo(Obstacle.REVIEW_CHANGED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"new refund", "evidence", "new attempt", "external refund", "dispute", "proposal", "decision"})
    void proposal_becomes_invalid_when_refund_or_its_payment_changes(String change) {
        long waiting = desk.waiting(desk.proposal(job, SEND_AGAIN));
        Proposal fromOpenPage = desk.proposal(job, LOOK_UP_AGAIN);

        switch (change) {
            case "new refund" -> store.accepted(desk.paymentOf(job));
            case "evidence" -> store.storeWebhook(job, new ProviderOutcome.NotFound("by key"), true);
            case "new attempt" -> store.moveToReview(store.claimed(store.reopened(job)));
            case "external refund" -> desk.outside(desk.paymentOf(job), 100, false);
            case "dispute" -> store.rows.dispute(desk.paymentOf(job));
            case "proposal" -> desk.waiting(desk.proposal(subject, SEND_AGAIN, Details.NONE, "cleo"));
            default -> desk.apply(desk.proposal(subject, CONFIRM_NOTHING_MOVED, Details.NONE, "cleo"));
        }

        RefundJobsRecord before = store.rows.job(job);
        assertThat(Stream.ofNullable(store.reviewState(job).proposal())).doesNotContain(waiting);
        assertThat(obstacle(desk.propose(fromOpenPage))).isEqualTo(Obstacle.REVIEW_CHANGED);
        assertThat(obstacle(store.approve(waiting, "bob"))).isEqualTo(Obstacle.REVIEW_CHANGED);
        assertThat(store.rows.job(job)).isEqualTo(before);
        assertThat(desk.listed()).extracting(OpenReview::awaitingApproval).doesNotContain(waiting);
    }

    @Test
    void approval_fails_if_payment_gets_another_refund_concurrently() {
        long id = desk.waiting(desk.proposal(job, PAID_ANOTHER_WAY));
        String payment = desk.paymentOf(job);

        try (var accepting = Paused.at(PausePoint.BEFORE_COMMIT, () -> store.accepted(payment))) {
            var approving = CompletableFuture.supplyAsync(() -> store.approve(id, "bob"));
            Blocked.untilWaiting(store, approving);
            accepting.goOn();
            assertThat(obstacle(approving.join())).isEqualTo(Obstacle.REVIEW_CHANGED);
        }
    }

    @Test
    void proposal_is_rejected_if_it_is_based_on_the_review_of_a_different_refund() {
        Proposal mine = desk.proposal(job, LOOK_UP_AGAIN);
        Subject other = new Subject.OfRefund(store.rows.key(desk.inReview()));

        assertThat(obstacle(desk.propose(new Proposal(
                        other, mine.seenVersion(), LOOK_UP_AGAIN, Details.NONE, mine.justification(), "ann"))))
                .isEqualTo(Obstacle.REVIEW_CHANGED);
    }

    @Test
    void unknown_ids_are_reported_as_not_found() {
        Subject refund = new Subject.OfRefund(new RefundKey(StoreFixture.SHOP, new OperationKey("nobody-asked")));
        Subject payment = new Subject.OfPayment(new Caller("another"), desk.paymentOf(job));
        Justification grounds = new Justification("ticket 7", "seen");

        assertThat(store.resolutions.reviewState(Scope.ALL, refund)).isNull();
        assertThat(store.resolutions.reviewState(Scope.ALL, payment)).isNull();
        assertThat(List.of(
                        desk.propose(new Proposal(refund, "v", LOOK_UP_AGAIN, Details.NONE, grounds, "ann")),
                        desk.propose(new Proposal(
                                payment, "v", DISMISS_OUTFLOW, ProposalDetails.ofOutflow(1), grounds, "ann")),
                        store.resolutions.approve(Scope.ALL, 0, "none", "bob", DecisionMode.SINGLE),
                        store.resolutions.reject(Scope.ALL, 0, "no", "bob")))
                .map(ReviewFixture::obstacle)
                .containsOnly(Obstacle.NOT_FOUND);
    }

    @Test
    void operators_cannot_resolve_refund_whose_provider_is_not_configured() {
        Resolutions elsewhere = store.engine(new Providers(Map.of()), settings -> settings).resolutions;

        assertThat(elsewhere.reviewState(Scope.ALL, subject).choices()).isEmpty();
        assertThat(obstacle(elsewhere.propose(Scope.ALL, desk.proposal(job, LOOK_UP_AGAIN), DecisionMode.SINGLE)))
                .isEqualTo(Obstacle.PROVIDER_UNKNOWN);
    }
}
