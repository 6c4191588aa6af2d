package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.review.Approver;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The duplicate rule, from the request to the money at the provider. */
@Tag("service")
class DuplicatesTest extends ReadablePayment {

    private static final Requester DESK = new Requester.Operator("ann");

    @ParameterizedTest
    @CsvSource({"3490, manual_review", "6000, manual_review", "6001, succeeded"})
    void unseen_dashboard_refund_stops_up_to_twice_its_amount(long minor, String state) {
        refundInDashboard();

        assertThat(turn(books.accept(minor))).isEqualTo(state);
        assertThat(provider.refunds).hasSize(state.equals("succeeded") ? 2 : 1);
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void shop_has_seen_its_own_refunds() {
        turn(books.accept(3_000));
        turn(books.accept(3_000));

        assertThat(paid()).containsExactly(3_000L, 3_000L);
    }

    @Test
    void seen_balance_covers_earlier_money() {
        refundInDashboard();

        turn(requestHavingSeen(Requester.SHOP, 3_000, 7_000));

        assertThat(paid()).containsExactly(3_000L, 3_000L);
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void seen_balance_does_not_cover_later_money() {
        refundInDashboard();
        long job = requestHavingSeen(Requester.SHOP, 3_000, 7_000);
        refundInDashboard();

        assertPossibleDuplicate(job);
    }

    @Test
    void desk_has_seen_the_balance_on_its_page() {
        turn(books.accept(3_000));

        turn(requestHavingSeen(DESK, 3_000, 7_000));

        assertThat(paid()).containsExactly(3_000L, 3_000L);
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void approval_does_not_count_as_seeing() {
        assertPossibleDuplicate(books.askAsOperator(3_000, () -> turn(books.accept(3_000))));
    }

    @Test
    void desk_refund_is_external_to_the_shop() {
        turn(books.askAsOperator(3_000));

        assertPossibleDuplicate(books.accept(3_490));
    }

    @Test
    void two_desk_requests_are_two_requesters() {
        turn(books.askAsOperator(3_000));

        assertPossibleDuplicate(books.askAsOperator(3_000));
    }

    @Test
    void open_refund_of_another_requester_counts_until_it_is_cancelled() {
        long desk = requestHavingSeen(DESK, 3_000, 10_000);
        long shop = books.accept(3_000);
        assertPossibleDuplicate(shop);

        store.cancels.cancelAsOperator(store.rows.key(desk), "ann");

        assertThat(turn(shop)).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(3_000L);
    }

    @Test
    void retry_after_a_failure_and_a_dashboard_refund_needs_review() {
        failed();
        rejection = null;
        refundInDashboard();

        assertPossibleDuplicate(books.accept(3_000));
    }

    @Test
    void already_paid_leaves_the_difference_to_the_desk() {
        long job = alreadyPaid(3_490);

        turn(requestHavingSeen(DESK, 490, 7_000));

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.PAID_ANOTHER_WAY);
        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("already_paid");
        assertThat(store.rows.events(job)).endsWith("refund.paid_another_way").doesNotContain("refund.failed");
        assertThat(paid()).containsExactly(3_000L, 490L);
        assertThat(books.cases()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3000, 0", "3490, 490"})
    void difference_stays_in_the_inbox_and_ignores_money_seen_earlier(long minor, long difference) {
        refundInDashboard();
        long job = requestHavingSeen(Requester.SHOP, minor, 7_000);
        refundInDashboard();
        assertPossibleDuplicate(job);

        apply(job, Resolution.ALREADY_PAID);

        assertThat(store.standing(job).shortfallMinor()).isEqualTo(difference);
        assertThat(store.rows.job(job).getWaitsFor()).isEqualTo(difference == 0 ? null : WaitsFor.Simple.UNPAID);
    }

    @Test
    void already_paid_opens_a_case_if_the_money_comes_back() {
        alreadyPaid(3_490);
        turn(requestHavingSeen(DESK, 490, 7_000));

        // No webhook reports this, so only polling can find it.
        provider.refunds.getFirst().status = Status.FAILED;
        books.lookUp();

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void later_refund_does_not_hide_that_the_money_came_back() {
        alreadyPaid(3_000);
        assertThat(turn(requestHavingSeen(DESK, 4_000, 7_000))).isEqualTo("succeeded");

        failDashboardRefund();

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void already_paid_can_be_answered_again_after_a_new_dashboard_refund() {
        long job = alreadyPaid(3_000);
        failDashboardRefund();
        refundInDashboard();

        apply(job, Resolution.ALREADY_PAID);

        assertThat(books.cases()).isEmpty();
    }

    @Test
    void cancelled_refund_no_longer_counts_as_seen() {
        long shop = books.accept(3_000);
        long desk = requestHavingSeen(DESK, 3_000, 7_000);
        store.cancels.cancel(store.rows.key(shop));

        refundInDashboard();

        assertPossibleDuplicate(desk);
    }

    @Test
    void both_owed_for_a_manual_payout_does_not_cover_a_send() {
        turn(books.accept(3_000));
        long job = books.accept(3_000);
        putInReview(job);
        apply(job, Resolution.BOTH_OWED);

        refundInDashboard();
        apply(job, Resolution.SEND_AGAIN);

        assertPossibleDuplicate(job);
    }

    @Test
    void already_paid_reads_the_payment_first() {
        long job = failed();
        refundInDashboard();
        provider.refunds.getFirst().status = Status.FAILED;

        ResolutionResult result = books.resolutions.propose(
                store.proposal(job, Resolution.ALREADY_PAID, Details.NONE), Resolutions.DecisionMode.SINGLE);
        books.lookUp();

        assertThat(result).isInstanceOf(ResolutionResult.Rejected.class);
        assertThat(books.entries()).containsExactly("reversed 0");
    }

    @ParameterizedTest
    @EnumSource(names = {"SINGLE", "BULK"})
    void both_owed_sends_the_refund(Resolutions.DecisionMode mode) {
        refundInDashboard();
        long job = books.accept(3_000);
        assertPossibleDuplicate(job);

        var proposed = (ResolutionResult.AwaitingApproval)
                books.resolutions.propose(store.proposal(job, Resolution.BOTH_OWED, Details.NONE), mode);
        books.resolutions.approve(proposed.id(), "send 30.00 EUR", "bob", mode);

        assertThat(turn(job)).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(3_000L, 3_000L);
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void both_owed_does_not_cover_later_money() {
        refundInDashboard();
        long job = books.accept(3_000);
        assertPossibleDuplicate(job);
        apply(job, Resolution.BOTH_OWED);

        refundInDashboard();

        assertPossibleDuplicate(job);
    }

    @Test
    void review_ends_when_the_external_money_comes_back() {
        refundInDashboard();
        long job = books.accept(3_000);
        assertPossibleDuplicate(job);

        failDashboardRefund();

        assertThat(turn(job)).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(0L, 3_000L);
    }

    @Test
    void outdated_proposal_stops_the_send_until_a_new_decision() {
        refundInDashboard();
        long job = books.accept(3_000);
        assertPossibleDuplicate(job);
        var proposed = (ResolutionResult.AwaitingApproval) books.resolutions.propose(
                store.proposal(job, Resolution.CONFIRM_NOTHING_MOVED, Details.NONE), Resolutions.DecisionMode.SINGLE);
        failDashboardRefund();
        assertThat(turn(job)).isEqualTo("manual_review");

        // New evidence ends any review, so only the gate stands between this refund and its send.
        store.rows.execute("UPDATE refund_jobs SET state = 'ready', review_reason = NULL, next_action = 'send',"
                + " next_run_at = UTC_TIMESTAMP(6), waits_for = 'provider' WHERE id = " + job);
        assertThat(turn(job)).isEqualTo("manual_review");
        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(ReviewReason.DECISION_UNAPPROVED);
        assertThat(paid()).containsExactly(0L);

        books.resolutions.approve(proposed.id(), "release 30.00 EUR", "bob", Resolutions.DecisionMode.SINGLE);
        assertThat(turn(job)).isEqualTo("manual_review");

        apply(job, Resolution.SEND_AGAIN);

        assertThat(turn(job)).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(0L, 3_000L);
    }

    @ParameterizedTest
    @CsvSource({"1500, [paid_twice]", "1499, []"})
    void dashboard_refund_after_ours_opens_a_case_from_half(long minor, String cases) {
        turn(books.accept(3_000));

        books.tell(provider.event(provider.make(null, minor), DashboardProvider.Form.FULL));
        books.lookUp();

        assertThat(books.cases()).hasToString(cases);
    }

    @Test
    void payment_has_one_paid_twice_case() {
        turn(books.accept(1_500));
        turn(books.accept(1_500));

        refundInDashboard();
        assertThat(books.cases()).containsExactly("paid_twice");

        acceptCases();
        refundInDashboard();
        assertThat(books.cases()).as("after further money").containsExactly("paid_twice");
    }

    @Test
    void dashboard_refund_after_the_desks_replacement_opens_a_case() {
        failed();
        rejection = null;
        assertThat(turn(books.askAsOperator(2_500))).isEqualTo("succeeded");

        refundInDashboard();

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    /** Returns the refund's id. A request at the desk is approved. */
    private long requestHavingSeen(Requester requester, long minor, long seenRefundableMinor) {
        ValidRefundRequest plain = StoreFixture.request(provider.name, minor);
        var request = new ValidRefundRequest(
                plain.key(), plain.paymentId(), plain.amount(), plain.extras(), null, false, seenRefundableMinor);
        var accepted = (IntakeResult.Accepted) store.acceptances.accept(request, requester);
        if (requester instanceof Requester.Operator) {
            var approver = new Approver(store.transactions);
            assertThat(approver.approve(approver.look(request.key()), "bob")).isEqualTo("applied");
        }
        return accepted.refund().jobId();
    }

    /** A refund that operators have closed because of a dashboard refund of 30.00. */
    private long alreadyPaid(long minor) {
        refundInDashboard();
        long job = books.accept(minor);
        assertPossibleDuplicate(job);
        apply(job, Resolution.ALREADY_PAID);
        return job;
    }

    private void failDashboardRefund() {
        DashboardProvider.Refund refund = provider.refunds.getFirst();
        refund.status = Status.FAILED;
        books.tell(provider.event(refund, DashboardProvider.Form.FULL));
        books.lookUp();
    }

    private void assertPossibleDuplicate(long job) {
        assertThat(turn(job)).isEqualTo("manual_review");
        assertThat(store.rows.job(job).getReviewReason()).isEqualTo(ReviewReason.POSSIBLE_DUPLICATE);
        assertThat(provider.withKey(store.rows.job(job).getProviderKey())).isNull();
    }

    private void apply(long job, Resolution resolution) {
        assertThat(books.resolve(job, resolution, Details.NONE)).isInstanceOf(ResolutionResult.Applied.class);
    }

    private List<Long> paid() {
        return provider.refunds.stream().map(DashboardProvider.Refund::gone).toList();
    }
}
