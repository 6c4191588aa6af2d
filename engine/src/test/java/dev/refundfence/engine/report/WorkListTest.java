package dev.refundfence.engine.report;

import static dev.refundfence.engine.types.Resolution.DISMISS_OUTFLOW;
import static dev.refundfence.engine.types.Resolution.PAID_ANOTHER_WAY;
import static dev.refundfence.engine.types.Resolution.SEND_AGAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.ExpectedVersion;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.UnclaimedRefund;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.review.rules.OtherRefundTotals;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.Subject;
import dev.refundfence.engine.situation.rules.NextStep;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.provider.ProviderOutcome.Succeeded;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the desk lists as waiting for a person. */
@Tag("service")
class WorkListTest {

    @AutoClose
    private final StoreFixture store = StoreFixture.shared();

    private final ReviewFixture desk = new ReviewFixture(store);
    private final WorkList work = store.engine.workList;

    @Test
    void refunds_that_need_an_operator_are_grouped_by_cause() {
        store.closedAsSucceeded();
        long review = store.inReview().jobId();
        ExpectedVersion proposed = store.inReview();
        desk.waiting(desk.proposal(proposed.jobId(), SEND_AGAIN));
        long returned = store.returned(store.closedAsSucceeded().jobId());

        assertThat(work.page(Scope.ALL, null, WorkList.SortOrder.MONEY, 0, 10))
                .extracting(OpenReview::id)
                .containsExactly(review, proposed.jobId(), returned);
        assertThat(work.page(Scope.ALL, OpenReview.PROPOSED, WorkList.SortOrder.AGE, 0, 10))
                .extracting(OpenReview::id)
                .containsExactly(proposed.jobId());
        assertThat(work.totals(Scope.ALL))
                .hasSize(3)
                .allSatisfy(total -> assertThat(total.minor()).isEqualByComparingTo("1500"));
        assertThat(store.engine.backlogCounts.callsByHour())
                .filteredOn(calls -> calls.hoursAgo() == 0)
                .singleElement()
                .satisfies(calls -> assertThat(calls.all()).isPositive());
    }

    @Test
    void provider_calls_are_counted_by_hour_and_outcome() {
        for (String call : List.of("0 succeeded", "0 unknown", "0 declined", "5 not_sent", "25 unknown")) {
            store.rows.execute("UPDATE refund_attempts SET called_at = called_at - INTERVAL %s HOUR, outcome = '%s'"
                            .formatted((Object[]) call.split(" "))
                    + " WHERE job_id = " + store.newStartedSend().jobId());
        }

        assertThat(store.engine.backlogCounts.callsByHour())
                .containsExactlyInAnyOrder(
                        new BacklogCounts.HourlyCalls("ledger", 0, 3, 3, 1, 3, 1, 1),
                        new BacklogCounts.HourlyCalls("ledger", 5, 1, 0, 1, 1, 0, 1));
    }

    @Test
    void refund_returned_by_the_bank_can_be_marked_as_handled_only_once() {
        long returned = store.returned(store.closedAsSucceeded().jobId());
        List<Long> ids = List.of(returned, store.closedAsSucceeded().jobId());

        assertThat(work.markHandled(Scope.ALL, ids, "ann", "wrote to her")).isOne();
        assertThat(work.markHandled(Scope.ALL, ids, "bob", "me too")).isZero();
        assertThat(work.totals(Scope.ALL)).isEmpty();
        assertThat(store.engine.auditLog.page(new AuditLog.Filter(null, "handle_return", null, null, null), null, 10))
                .extracting(AuditLog.Entry::operator)
                .containsExactly("ann");
    }

    @Test
    void outdated_proposal_is_not_listed() {
        long job = desk.failed();
        desk.waiting(desk.proposal(job, PAID_ANOTHER_WAY));
        desk.apply(desk.proposal(job, PAID_ANOTHER_WAY));

        store.storeWebhook(job, new Succeeded("pr-late"), true);

        assertThat(work.totals(Scope.ALL)).extracting(WorkList.Total::cause).containsExactly("paid_twice");
    }

    @Test
    void item_under_review_shows_who_proposed_a_decision() {
        ExpectedVersion proposed = store.inReview();
        desk.waiting(desk.proposal(proposed.jobId(), SEND_AGAIN));
        long withSibling = store.inReview().jobId();
        store.accepted(store.rows.job(withSibling).getPaymentId());
        List<OpenReview> items = work.page(Scope.ALL, null, WorkList.SortOrder.CAUSE, 0, 10);

        assertThat(store.situation(proposed.jobId()).next()).isEqualTo(NextStep.APPROVE_DECISION);
        assertThat(begunBy("ann", items)).extracting(OpenReview::id).containsExactly(proposed.jobId());
        assertThat(begunBy("bob", items)).isEmpty();
        assertThat(items)
                .filteredOn(item -> !store.resolutions
                        .reviewState(Scope.ALL, item.subject())
                        .otherRefundTotals()
                        .equals(OtherRefundTotals.NONE))
                .extracting(OpenReview::id)
                .containsExactly(withSibling);
    }

    @Test
    void proposed_decision_on_payment_shows_which_operator_proposed_it() {
        String ofAnn = withProposal("ann");
        String ofCleo = withProposal("cleo");
        desk.outside(store.payment(), 10_200, true);
        List<OpenReview> items = work.page(Scope.ALL, null, WorkList.SortOrder.AGE, 0, 10);

        assertThat(items).extracting(OpenReview::cause).containsExactly("proposed", "proposed", "exceeds_captured");
        assertThat(begunBy("ann", items)).extracting(OpenReview::paymentId).containsExactly(ofAnn);
        assertThat(begunBy("cleo", items)).extracting(OpenReview::paymentId).containsExactly(ofCleo);
    }

    private List<OpenReview> begunBy(String operator, List<OpenReview> items) {
        return items.stream()
                .filter(item -> item.awaitingApproval() != null)
                .filter(item -> store.engine
                        .reviews
                        .proposals(Scope.ALL, List.of(item.awaitingApproval()))
                        .getFirst()
                        .proposedBy()
                        .equals(operator))
                .toList();
    }

    private String withProposal(String operator) {
        String payment = store.payment();
        Details hint = ProposalDetails.ofOutflow(desk.outside(payment, 700, false));
        desk.waiting(desk.proposal(new Subject.OfPayment(StoreFixture.SHOP, payment), DISMISS_OUTFLOW, hint, operator));
        return payment;
    }

    @Test
    void approval_request_shows_its_requester() {
        store.refundIntake.accept(StoreFixture.request(store.payment(), 1_500), new Requester.Operator("ann"));
        List<OpenReview> items = work.page(Scope.ALL, null, WorkList.SortOrder.AGE, 0, 10);

        assertThat(begunBy("ann", items)).extracting(OpenReview::cause).containsExactly("held_approval");
        assertThat(begunBy("bob", items)).isEmpty();
    }

    @Test
    void refund_requested_by_an_operator_is_listed_as_unpaid_if_the_caller_cancels_it() {
        store.cancel(store.rows.key(store.accepted()));
        var cancelledByCaller = StoreFixture.request(store.payment(), 1_500);
        store.refundIntake.accept(cancelledByCaller, new Requester.Operator("ann"));
        store.cancel(cancelledByCaller.key());
        var rejected = StoreFixture.request(store.payment(), 1_500);
        store.refundIntake.accept(rejected, new Requester.Operator("ann"));
        store.transactions.write(sql -> {
            new UnclaimedRefund(LockedRefund.lock(sql, rejected.key()), "bob", "a mistake").reject();
            return true;
        });

        assertThat(work.page(Scope.ALL, "unpaid", WorkList.SortOrder.AGE, 0, 10))
                .extracting(OpenReview::id)
                .containsExactly(store.rows.jobId(cancelledByCaller.key()));
    }
}
