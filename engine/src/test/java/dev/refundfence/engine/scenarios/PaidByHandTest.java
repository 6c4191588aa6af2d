package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.RefundState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Support pays one of our refunds by hand, so that no rule of a send has judged it. */
@Tag("service")
@Tag("slow")
class PaidByHandTest extends ReadablePayment {

    @Test
    void a_suspect_that_stopped_the_send_is_a_case_when_the_refund_is_paid_by_hand() {
        failed();
        refundInDashboard();
        long retry = books.accept(3_000);
        assertThat(turn(retry)).isEqualTo("manual_review");

        payByHand(retry, 3_000);

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void and_when_the_refund_is_closed_with_other_money() {
        failed();
        refundInDashboard();
        long retry = books.accept(3_000);
        turn(retry);
        refundInDashboard();

        closeWithNewestSuspect(retry);

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_refund_whose_sends_were_all_turned_away_is_not_ours(boolean declined) {
        refusal = declined
                ? new ProviderOutcome.Declined("no_funds", ReviewReason.INSUFFICIENT_BALANCE, false)
                : new ProviderOutcome.NotSent(StopReason.UNREACHABLE);
        long job = books.accept(3_000);
        turn(job);
        refusal = null;
        payByHand(job, 3_000);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);

        assertThat(turn(books.accept(3_000))).isEqualTo("manual_review");
    }

    @Test
    void a_review_for_the_shops_refund_is_not_ended_without_a_case_by_a_refund_by_hand() {
        failed();
        refusal = null;
        turn(books.accept(3_000));
        long operators = books.askAsOperator(3_000);
        assertThat(turn(operators)).isEqualTo("manual_review");
        refundInDashboard();

        closeWithNewestSuspect(operators);

        assertThat(books.cases()).contains("paid_twice");
    }

    @Test
    void two_refunds_by_hand_for_a_refund_and_its_retry_stay_a_case() {
        long first = failed();
        refundInDashboard();
        long retry = books.accept(3_000);
        turn(retry);
        closeWithNewestSuspect(first);
        refundInDashboard();

        closeWithNewestSuspect(retry);

        assertThat(books.cases()).contains("paid_twice");
    }

    @Test
    void a_refund_by_hand_beside_a_transfer_is_a_case_also_under_our_key() {
        recordTransfer(3_500);

        payByHand(books.accept(3_000), 3_000);

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void the_read_before_a_resend_books_a_refund_by_hand_under_the_key_of_a_declined_send() {
        refusal = new ProviderOutcome.Declined("no_funds", ReviewReason.INSUFFICIENT_BALANCE, false);
        long job = books.accept(3_000);
        assertThat(turn(job)).isEqualTo("manual_review");
        provider.make(store.rows.job(job).getProviderKey(), 3_000);
        store.rows.sendsWereBegun(job, "2 HOUR");
        assertThat(books.resolve(job, Resolution.SEND_AGAIN, Details.NONE))
                .isInstanceOf(ResolutionAnswer.Applied.class);

        turn(job);
        books.lookUp();

        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void a_read_finds_a_second_refund_under_the_key_of_a_pending_one() {
        pends = true;
        long job = books.accept(3_000);
        turn(job);
        provider.make(store.rows.job(job).getProviderKey(), 3_000);

        hint(6_000);
        books.lookUp();

        assertThat(books.balance().outsideMinor()).isEqualTo(3_000);
    }

    @Test
    void money_that_closes_a_smaller_debt_stays_a_case_for_the_rest() {
        long first = failed();
        long second = books.accept(2_000);
        turn(second);
        store.rows.sendsWereBegun(second, "2 HOUR");
        refundInDashboard();
        closeWithNewestSuspect(first);
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 5_000L, false);

        closeWithNewestSuspect(second);

        assertThat(books.cases()).contains("paid_twice");
    }

    @Test
    void booking_another_amount_under_our_key_waits_for_an_unanswered_send() {
        refusal = new ProviderOutcome.Unknown("timed out");
        long job = books.accept(3_000);
        turn(job);
        var byHand = provider.make(store.rows.job(job).getProviderKey(), 2_000);
        books.tell(provider.event(byHand, DashboardProvider.Form.FULL));
        books.lookUp();
        store.rows.execute(
                "UPDATE refund_jobs SET state = 'manual_review', review_reason = 'amount_mismatch', next_run_at = NULL WHERE id = "
                        + job);

        assertThat(books.resolve(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(byHand.id, 2_000L)))
                .isInstanceOfSatisfying(
                        ResolutionAnswer.Refused.class,
                        refused -> assertThat(refused.obstacle()).isEqualTo(ResolutionAnswer.Obstacle.TOO_EARLY));
    }

    @Test
    void an_equal_total_causes_a_read_while_our_refund_is_pending() {
        pends = true;
        turn(books.accept(3_000));
        provider.refunds.getFirst().status = Status.FAILED;
        provider.make(null, 3_000);

        hint(3_000);
        books.lookUp();

        assertThat(books.balance().outsideMinor()).isEqualTo(3_000);
    }

    @Test
    void one_refund_by_hand_must_cover_its_own_request_and_the_debt_that_it_closes() {
        long first = failed();
        long second = books.accept(2_000);
        putInReview(second);
        books.resolve(
                second,
                Resolution.CONFIRM_SUCCEEDED,
                Details.forConfirmSucceeded(provider.make(null, 4_000).id, 4_000L));
        books.lookUp();

        books.resolve(
                first,
                Resolution.ALREADY_PAID,
                ProposalDetails.ofOutflow(
                        store.standing(first).external().outflows().getFirst().id()));

        assertThat(books.cases()).contains("not_paid_after_all");
    }

    @Test
    void a_refund_by_hand_is_a_case_while_an_earlier_success_is_pending_again() {
        turn(books.accept(3_000));
        provider.refunds.getFirst().status = Status.PENDING;
        hint(0);
        books.lookUp();

        payByHand(books.accept(2_000), 2_000);

        assertThat(books.cases()).contains("paid_twice");
    }

    @Test
    void a_late_webhook_shows_that_it_was_made_before_another_refund_succeeded() {
        long paid = books.accept(3_000);
        turn(paid);
        var byHand = payByHand(books.accept(2_000), 2_000);
        assertThat(books.cases()).isEmpty();

        byHand.madeBy = store.rows.job(paid).getCreatedAt();
        books.tell(provider.event(byHand, DashboardProvider.Form.FULL));

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void an_acceptance_for_one_refund_does_not_cover_another_that_is_paid_later() {
        long slow = books.accept(3_000);
        turn(books.accept(2_000));
        pends = true;
        turn(slow);
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 3_000L, false);
        acceptCases();

        provider.refunds.getLast().status = Status.SUCCEEDED;
        books.tell(provider.event(provider.refunds.getLast(), DashboardProvider.Form.FULL));
        books.lookUp();

        assertThat(turn(slow)).isEqualTo("succeeded");
        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void the_return_of_a_refund_by_hand_causes_a_read_that_finds_its_replacement() {
        refundInDashboard();
        provider.refunds.getFirst().status = Status.FAILED;
        provider.make(null, 3_000);

        books.tell(provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL));
        books.lookUp();

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @Test
    void a_refund_in_the_dashboard_that_we_hear_of_afterwards_may_be_the_older_one() {
        payByHand(books.accept(3_000), 3_000);
        assertThat(books.cases()).isEmpty();

        refundInDashboard();

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void a_suspect_is_also_found_by_the_amount_that_was_paid_instead_of_the_request() {
        refundInDashboard();
        long job = books.accept(3_500);
        putInReview(job);

        books.resolve(
                job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(provider.make(null, 3_000).id, 3_000L));

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void a_refund_in_the_dashboard_and_a_lost_dispute_are_a_case() {
        refundInDashboard();
        assertThat(books.cases()).isEmpty();

        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 3_000L, false);

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void two_refunds_in_the_dashboard_are_a_case_once_a_request_is_unpaid(boolean refused) {
        refundInDashboard();
        refundInDashboard();
        assertThat(books.cases()).isEmpty();

        if (refused) {
            books.accept(9_000);
        } else {
            refusal = new ProviderOutcome.Declined("card_gone");
            turn(books.accept(2_000));
        }

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void an_operators_request_that_nobody_approved_is_checked_against_the_shops_paid_refund() {
        turn(books.accept(3_000));
        var asked = (AcceptAnswer.Accepted)
                store.acceptances.accept(StoreFixture.request(provider.name, 3_000), new Requester.Operator("ann"));
        long job = asked.refund().jobId();
        putInReview(job);

        assertTransferIsRefused(job, ResolutionAnswer.Obstacle.MAY_BE_PAID);
    }

    @Test
    void an_operators_request_that_is_being_paid_by_hand_stops_the_shops_of_any_amount() {
        var asked = (AcceptAnswer.Accepted)
                store.acceptances.accept(StoreFixture.request(provider.name, 3_000), new Requester.Operator("ann"));
        var byHand = provider.make(asked.providerKey(), 3_000);
        byHand.status = Status.PENDING;
        books.tell(provider.event(byHand, DashboardProvider.Form.FULL));
        books.lookUp();

        assertThat(turn(books.accept(2_999))).isEqualTo("manual_review");
    }

    @Test
    void a_refund_in_the_dashboard_after_an_operators_replacement_is_a_case() {
        failed();
        refusal = null;
        assertThat(turn(books.askAsOperator(2_500))).isEqualTo("succeeded");

        refundInDashboard();

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void money_that_closed_a_refund_as_outside_and_turns_out_to_be_our_send_is_a_case() {
        long closed = failed();
        refusal = new ProviderOutcome.Unknown("timed out");
        long sent = books.accept(3_000);
        turn(sent);
        var made = provider.make(store.rows.job(sent).getProviderKey(), 3_000);
        books.importLine(new ReportedRefund(made.id, List.of(provider.name), THIRTY, Status.SUCCEEDED));
        confirm(OutflowKind.REFUND);
        closeWithNewestSuspect(closed);

        books.tell(provider.event(made, DashboardProvider.Form.FULL));
        books.lookUp();

        assertThat(turn(sent)).isEqualTo("succeeded");
        assertThat(books.cases()).contains("not_paid_after_all");
    }

    private void closeWithNewestSuspect(long job) {
        books.resolve(
                job,
                Resolution.ALREADY_PAID,
                ProposalDetails.ofOutflow(store.standing(job).external().outflows().stream()
                        .mapToLong(PaymentBooks.OutflowEntry::id)
                        .max()
                        .orElseThrow()));
    }

    private DashboardProvider.Refund payByHand(long job, long minor) {
        var made = provider.make(store.rows.job(job).getProviderKey(), minor);
        books.tell(provider.event(made, DashboardProvider.Form.FULL));
        books.lookUp();
        turn(job);
        return made;
    }
}
