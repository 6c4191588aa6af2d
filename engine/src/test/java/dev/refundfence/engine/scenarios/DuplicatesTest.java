package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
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
    void refund_needs_review_if_dashboard_refund_paid_at_least_half_its_amount(long minor, String state) {
        refundInDashboard();

        assertThat(turn(books.accept(minor))).isEqualTo(state);
        assertThat(provider.refunds).hasSize(state.equals("succeeded") ? 2 : 1);
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void refund_is_sent_if_caller_knew_about_earlier_dashboard_refund() {
        refundInDashboard();

        turn(requestHavingSeen(Requester.SHOP, 3_000, 7_000));

        assertThat(paid()).containsExactly(3_000L, 3_000L);
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void operator_can_knowingly_refund_an_equal_amount_a_second_time() {
        turn(books.accept(3_000));

        turn(requestHavingSeen(DESK, 3_000, 7_000));

        assertThat(paid()).containsExactly(3_000L, 3_000L);
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void approved_refund_still_needs_review_if_it_may_be_duplicate() {
        assertPossibleDuplicate(books.askAsOperator(3_000, () -> turn(books.accept(3_000))));
    }

    @Test
    void refund_needs_review_if_an_operator_already_refunded_a_similar_amount() {
        turn(books.askAsOperator(3_000));

        assertPossibleDuplicate(books.accept(3_490));
    }

    @Test
    void operator_can_refund_the_rest_if_a_dashboard_refund_paid_too_little() {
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
    void refund_is_listed_as_unpaid_if_a_dashboard_refund_covered_only_part_of_it(long minor, long difference) {
        refundInDashboard();
        long job = requestHavingSeen(Requester.SHOP, minor, 7_000);
        refundInDashboard();
        assertPossibleDuplicate(job);

        apply(job, Resolution.ALREADY_PAID);

        assertThat(store.reviewState(job).shortfallMinor()).isEqualTo(difference);
        assertThat(store.rows.job(job).getWaitsFor()).isEqualTo(difference == 0 ? null : WaitsFor.Simple.UNPAID);
    }

    @Test
    void alerts_if_the_bank_returns_a_dashboard_refund_that_replaced_our_refund() {
        alreadyPaid(3_490);
        turn(requestHavingSeen(DESK, 490, 7_000));

        // No webhook reports this, so only polling can find it.
        provider.refunds.getFirst().status = Status.FAILED;
        books.lookUp();

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void unrelated_refund_does_not_hide_that_a_customer_was_left_unpaid() {
        alreadyPaid(3_000);
        assertThat(turn(requestHavingSeen(DESK, 4_000, 7_000))).isEqualTo("succeeded");

        failDashboardRefund();

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void refund_can_be_marked_as_already_paid_once_a_failed_dashboard_refund_is_redone() {
        long job = alreadyPaid(3_000);
        failDashboardRefund();
        refundInDashboard();

        apply(job, Resolution.ALREADY_PAID);

        assertThat(books.cases()).isEmpty();
    }

    @Test
    void cancelled_refund_does_not_hide_a_possible_duplicate() {
        long shop = books.accept(3_000);
        long desk = requestHavingSeen(DESK, 3_000, 7_000);
        store.cancel(store.rows.key(shop));

        refundInDashboard();

        assertPossibleDuplicate(desk);
    }

    @Test
    void refund_cannot_be_marked_already_paid_if_dashboard_refund_has_failed() {
        long job = failed();
        refundInDashboard();
        provider.refunds.getFirst().status = Status.FAILED;

        ResolutionResult result = books.resolutions.propose(
                Scope.ALL, store.proposal(job, Resolution.ALREADY_PAID, Details.NONE), Resolutions.DecisionMode.SINGLE);
        books.lookUp();

        assertThat(result).isInstanceOf(ResolutionResult.Rejected.class);
        assertThat(books.entries()).containsExactly("reversed 0");
    }

    @ParameterizedTest
    @EnumSource(names = {"SINGLE", "BULK"})
    void possible_duplicate_is_sent_after_operators_confirm_that_both_refunds_are_owed(Resolutions.DecisionMode mode) {
        refundInDashboard();
        long job = books.accept(3_000);
        assertPossibleDuplicate(job);

        var proposed = (ResolutionResult.AwaitingApproval)
                books.resolutions.propose(Scope.ALL, store.proposal(job, Resolution.BOTH_OWED, Details.NONE), mode);
        books.resolutions.approve(Scope.ALL, proposed.id(), "send 30.00 EUR", "bob", mode);

        assertThat(turn(job)).isEqualTo("succeeded");
        assertThat(paid()).containsExactly(3_000L, 3_000L);
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void payment_has_at_most_one_open_double_refund_alert() {
        turn(books.accept(1_500));
        turn(books.accept(1_500));

        refundInDashboard();
        assertThat(books.cases()).containsExactly("paid_twice");

        acceptCases();
        refundInDashboard();
        assertThat(books.cases()).as("after further money").containsExactly("paid_twice");
    }

    /** Returns the refund's id. A request at the desk is approved. */
    private long requestHavingSeen(Requester requester, long minor, long seenRefundableMinor) {
        ValidRefundRequest plain = StoreFixture.request(provider.name, minor);
        var request = new ValidRefundRequest(
                plain.key(), plain.paymentId(), plain.amount(), plain.extras(), null, false, seenRefundableMinor);
        var accepted = (IntakeResult.Accepted) store.refundIntake.accept(request, requester);
        if (requester instanceof Requester.Operator) {
            var approver = new Approver(store.engine);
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
