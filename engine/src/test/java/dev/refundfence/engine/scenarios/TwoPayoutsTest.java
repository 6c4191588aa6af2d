package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.engine.intake.PaymentIntake;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.review.rules.ResolutionAnswer.Obstacle;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.Reply;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two payouts of one payment are a case, unless one of a few reasons says that they are two debts. */
@Tag("service")
@Tag("slow")
class TwoPayoutsTest extends ReadablePayment {

    @Test
    void booking_one_of_the_two_for_a_refund_does_not_end_the_case() {
        refundInDashboard();
        lose(3_500);
        long job = books.accept(3_000);
        assertThat(turn(job)).isEqualTo("manual_review");

        apply(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(provider.refunds.getFirst().id, null));

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @ParameterizedTest
    @CsvSource({"3000, [paid_twice]", "500, []"})
    void a_later_refund_in_the_dashboard_is_a_case_if_it_has_the_amount_of_ours(long minor, String cases) {
        turn(books.accept(3_000));

        books.tell(provider.event(provider.make(null, minor), DashboardProvider.Form.FULL));
        books.lookUp();

        assertThat(books.cases()).hasToString(cases);
    }

    @Test
    void a_refund_in_the_dashboard_may_repeat_retries_of_any_amount() {
        long first = failed();
        refusal = null;
        turn(books.accept(1_500));
        turn(books.accept(1_500));

        refundInDashboard();
        assertThat(books.cases()).containsExactly("paid_twice");

        apply(first, Resolution.ALREADY_PAID, moneyOutside(first));
        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void but_not_a_refund_that_was_paid_before_any_request_failed() {
        turn(books.accept(2_000));
        long second = failed();

        refundInDashboard();
        apply(second, Resolution.ALREADY_PAID, moneyOutside(second));

        assertThat(books.cases()).isEmpty();
    }

    @Test
    void nor_does_a_transfer_for_the_later_request() {
        turn(books.accept(2_000));

        apply(failed(), Resolution.PAID_ANOTHER_WAY, Details.NONE);

        assertThat(books.cases()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void money_of_another_amount_that_a_send_has_seen_is_a_case_once_it_ends_an_earlier_request(boolean booked) {
        refundInDashboard();
        long first = books.accept(3_000);
        assertThat(turn(first)).isEqualTo("manual_review");
        assertThat(turn(books.accept(2_500))).isEqualTo("succeeded");
        assertThat(books.cases()).isEmpty();

        if (booked) {
            apply(
                    first,
                    Resolution.CONFIRM_SUCCEEDED,
                    Details.forConfirmSucceeded(provider.refunds.getFirst().id, null));
        } else {
            apply(first, Resolution.ALREADY_PAID, moneyOutside(first));
        }

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void and_once_a_request_that_was_open_when_it_left_ends_unpaid() {
        long first = books.accept(3_000);
        refundInDashboard();
        assertThat(turn(first)).isEqualTo("manual_review");
        assertThat(turn(books.accept(3_100))).isEqualTo("succeeded");

        apply(first, Resolution.CONFIRM_NOTHING_MOVED, Details.NONE);

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void a_refund_in_the_dashboard_is_a_case_if_only_a_webhook_said_that_ours_was_pending_again() {
        turn(books.accept(2_900));
        var ours = provider.refunds.getFirst();
        books.tell(provider.event("late", ours, Status.PENDING, DashboardProvider.Form.FULL));

        refundInDashboard();

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void both_owed_covers_no_more_than_the_refunds_request() {
        long first = failed();
        refusal = null;
        turn(books.accept(2_000));
        apply(first, Resolution.BOTH_OWED, Details.NONE);

        var both = provider.make(store.rows.job(first).getProviderKey(), 5_000);
        books.tell(provider.event(both, DashboardProvider.Form.FULL));
        books.lookUp();

        assertThat(books.cases()).contains("paid_twice");
    }

    @Test
    void a_lost_dispute_of_another_amount_stops_a_send_until_both_are_owed() {
        lose(2_900);
        long job = books.accept(3_000);
        assertThat(turn(job)).isEqualTo("manual_review");

        apply(job, Resolution.BOTH_OWED, Details.NONE);

        assertThat(turn(job)).isEqualTo("succeeded");
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void every_other_refund_is_a_suspect_of_the_transfer_for_an_operators_refund() {
        long shops = books.accept(3_000);
        long operators = books.askAsOperator(3_000);
        assertThat(turn(shops)).isEqualTo("succeeded");
        refusal = new Declined("card_gone");
        assertThat(turn(operators)).isEqualTo("failed");
        store.rows.sendsWereBegun(operators, "2 HOUR");

        assertTransferIsRefused(operators, Obstacle.MAY_BE_PAID);

        apply(operators, Resolution.BOTH_OWED, Details.NONE);
        apply(operators, Resolution.PAID_ANOTHER_WAY, Details.NONE);
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void a_surplus_that_has_closed_another_refund_does_not_also_pay_its_own() {
        long own = books.accept(3_000);
        turn(own);
        long other = failed();
        var surplus = provider.make(store.rows.job(own).getProviderKey(), 3_000);
        books.tell(provider.event(surplus, DashboardProvider.Form.FULL));
        books.lookUp();
        apply(other, Resolution.ALREADY_PAID, suspect(other, surplus.id));
        comesBack(provider.refunds.getFirst());

        apply(own, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(surplus.id, null));

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void nor_does_a_transfer_that_was_set_off_against_a_second_debt() {
        apply(failed(), Resolution.PAID_ANOTHER_WAY, Details.NONE);
        refundInDashboard();
        long second = books.accept(3_000);
        turn(second);
        apply(
                second,
                Resolution.ALREADY_PAID,
                suspect(second, entry -> entry.outflow().kind() == OutflowKind.TRANSFER));

        comesBack(provider.refunds.getFirst());

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void a_request_that_is_closed_with_our_send_brings_its_suspect_along() {
        long first = books.accept(3_000);
        refundInDashboard();
        assertThat(turn(first)).isEqualTo("manual_review");
        assertThat(turn(books.accept(3_100))).isEqualTo("succeeded");

        apply(first, Resolution.ALREADY_PAID, suspect(first, provider.refunds.getLast().id));

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void and_so_does_one_that_the_dashboard_shows_as_failed() {
        turn(books.accept(3_100));
        refusal = new Declined("card_gone");
        long operators = books.askAsOperator(3_100);
        turn(operators);
        store.rows.sendsWereBegun(operators, "2 HOUR");
        apply(operators, Resolution.ALREADY_PAID, suspect(operators, provider.refunds.getFirst().id));
        assertThat(books.cases()).isEmpty();

        refundInDashboard();

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void a_second_refund_under_our_key_is_a_suspect_also_after_the_first_has_come_back() {
        long own = books.accept(3_000);
        turn(own);
        books.tell(provider.event(
                provider.make(store.rows.job(own).getProviderKey(), 3_000), DashboardProvider.Form.FULL));
        books.lookUp();

        comesBack(provider.refunds.getFirst());

        assertThat(turn(books.accept(3_000))).isEqualTo("manual_review");
    }

    @Test
    void an_id_that_operators_booked_moves_to_the_payment_that_the_provider_names_without_a_look_up() {
        refundInDashboard();
        long job = books.accept(3_000);
        turn(job);
        String other = "other-" + provider.name;
        new PaymentIntake(books.transactions)
                .register(new Payment(
                        StoreFixture.SHOP,
                        other,
                        new Payment.ProviderRef(StoreFixture.LEDGER, provider.name, other),
                        THIRTY));
        apply(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(other, null));

        var told = new ReportedRefund(other, List.of(other), new Money(2_000, "EUR"), Status.SUCCEEDED);
        books.tell(new ProviderEvent(
                other,
                new ProviderEvent.RefundRef(null, other),
                send -> told.outcome(),
                new Reply("succeeded", told.amount(), "{}"),
                told));

        assertThat(store.payments.find(StoreFixture.SHOP, other).orElseThrow().outsideMinor())
                .isEqualTo(2_000);
        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void a_refund_is_not_closed_with_money_that_is_reported_to_have_come_back() {
        refundInDashboard();
        long job = books.accept(3_000);
        turn(job);
        DashboardProvider.Refund byHand = provider.refunds.getFirst();
        byHand.status = Status.FAILED;
        books.tell(provider.event(byHand, DashboardProvider.Form.FULL));

        assertThat(books.resolve(job, Resolution.ALREADY_PAID, moneyOutside(job)))
                .isInstanceOfSatisfying(
                        ResolutionAnswer.Refused.class,
                        refused -> assertThat(refused.obstacle()).isEqualTo(ResolutionAnswer.Obstacle.MAY_BE_PAID));
    }

    private void comesBack(DashboardProvider.Refund refund) {
        refund.status = Status.FAILED;
        books.tell(provider.event(refund, DashboardProvider.Form.FULL));
        books.lookUp();
    }

    private void lose(long minor) {
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", minor, false);
    }

    private void apply(long job, Resolution resolution, Details details) {
        assertThat(books.resolve(job, resolution, details)).isInstanceOf(ResolutionAnswer.Applied.class);
    }

    private Details moneyOutside(long job) {
        return suspect(
                job,
                provider.refunds.stream()
                        .filter(refund -> refund.key == null)
                        .findAny()
                        .orElseThrow()
                        .id);
    }

    private Details suspect(long job, String reference) {
        return suspect(job, entry -> entry.outflow().reference().equals(reference));
    }

    private Details suspect(long job, Predicate<PaymentBooks.OutflowEntry> which) {
        return ProposalDetails.ofOutflow(store.standing(job).external().outflows().stream()
                .filter(which)
                .mapToLong(PaymentBooks.OutflowEntry::id)
                .findAny()
                .orElseThrow());
    }
}
