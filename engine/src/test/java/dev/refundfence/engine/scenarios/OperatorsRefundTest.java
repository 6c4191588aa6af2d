package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.intake.Cancellations;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionAnswer.Obstacle;
import dev.refundfence.engine.types.Requester;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One debt that an operator and the shop have both asked for. */
@Tag("service")
@Tag("slow")
class OperatorsRefundTest extends ReadablePayment {
    @Test
    void the_shops_second_request_waits_for_an_operators_refund_and_then_finds_it_as_a_suspect() {
        failed();
        refusal = null;
        long operators = books.askAsOperator(3_000);
        long shops = books.accept(3_000);

        assertThat(List.of(turn(shops), turn(operators), turn(shops)))
                .containsExactly("ready", "succeeded", "manual_review");
        assertThat(provider.refunds).hasSize(1);
    }

    @Test
    void an_operators_failed_refund_is_not_paid_by_a_transfer_after_the_shops_earlier_request_was_paid() {
        failed();
        long shops = books.accept(3_000);
        long operators = books.askAsOperator(3_000);
        assertThat(turn(operators)).isEqualTo("failed");
        store.rows.sendsWereBegun(operators, "2 HOUR");
        refusal = null;
        assertThat(turn(shops)).isEqualTo("succeeded");

        assertTransferIsRefused(operators, Obstacle.MAY_BE_PAID);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_request_that_was_told_to_come_again_and_an_operators_refund_are_not_both_sent(boolean operatorFirst) {
        var line = new ReportedRefund("re-false", List.of(provider.name), new Money(9_000, "EUR"), Status.SUCCEEDED);
        books.importLine(line);
        assertThat(books.accept(3_000)).as("balance_undecided").isZero();
        books.lookUp();
        assertThat(turn(operatorFirst ? books.askAsOperator(3_000) : books.accept(3_000)))
                .isEqualTo("succeeded");

        assertThat(turn(operatorFirst ? books.accept(2_500) : books.askAsOperator(3_000)))
                .isEqualTo("manual_review");
    }

    @Test
    void the_shops_request_under_the_key_of_an_operators_is_unpaid_when_that_is_cancelled() {
        ValidRefundRequest shared = StoreFixture.request(provider.name, 3_000);
        store.acceptances.accept(shared, new Requester.Operator("ann"));
        store.acceptances.accept(shared);
        new Cancellations(store.transactions).cancel(shared.key());
        assertThat(turn(books.askAsOperator(5_000))).isEqualTo("succeeded");

        assertThat(turn(books.accept(3_000))).isEqualTo("manual_review");
    }

    @Test
    void a_request_that_is_dated_before_the_approval_but_was_not_shown_stops_the_operators_refund() {
        long operators = books.askAsOperator(3_000);
        long shops = books.accept(3_000);
        store.asOwner("UPDATE refund_jobs SET created_at = created_at - INTERVAL 1 MINUTE WHERE id = " + shops);

        assertThat(List.of(turn(shops), turn(operators))).containsExactly("succeeded", "manual_review");
    }

    @Test
    void a_request_of_another_amount_goes_to_review_while_an_operators_refund_is_under_way() {
        pends = true;
        turn(books.askAsOperator(3_500));

        assertThat(turn(books.accept(3_000))).isEqualTo("manual_review");
    }

    @Test
    void so_does_the_repeat_of_a_request_that_was_refused_while_it_was_under_way() {
        pends = true;
        long operators = books.askAsOperator(2_900);
        turn(operators);
        assertThat(books.accept(1_000_000)).as("refused").isZero();
        provider.refunds.getLast().status = ReportedRefund.Status.SUCCEEDED;
        pends = false;
        assertThat(turn(operators)).isEqualTo("succeeded");
        books.lookUp();

        assertThat(turn(books.accept(3_000))).isEqualTo("manual_review");
    }

    @Test
    void an_operators_refund_after_a_refusal_at_acceptance_is_a_suspect_of_the_shops_second_request() {
        books.inbox.store(books.source(), dispute(Dispute.Status.OPEN));
        assertThat(books.accept(1_000_000)).as("refused").isZero();
        books.inbox.store(books.source(), dispute(Dispute.Status.WON));
        turn(books.askAsOperator(3_000));

        assertThat(turn(books.accept(2_500))).isEqualTo("manual_review");
    }

    @Test
    void an_operators_refund_goes_to_review_if_the_shops_second_request_was_paid_before_it() {
        failed();
        refusal = null;
        turn(books.accept(2_500));
        long operators = books.askAsOperator(3_000);
        assertThat(turn(operators)).isEqualTo("manual_review");

        books.resolve(operators, Resolution.BOTH_OWED, Details.NONE);

        assertThat(turn(operators)).isEqualTo("succeeded");
    }

    @Test
    void an_operators_refund_is_a_suspect_although_it_was_asked_for_before_the_shops_refund_failed() {
        long operators = books.askAsOperator(3_000);
        failed();
        refusal = null;
        assertThat(turn(operators)).isEqualTo("succeeded");

        assertThat(turn(books.accept(3_000))).isEqualTo("manual_review");
    }

    @Test
    void an_operators_earlier_refund_stops_only_a_refund_of_the_same_amount() {
        turn(books.askAsOperator(3_000));
        assertThat(turn(books.accept(2_000))).isEqualTo("succeeded");

        long job = books.accept(3_000);

        assertThat(turn(job)).isEqualTo("manual_review");
        books.resolve(job, Resolution.BOTH_OWED, Details.NONE);
        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void a_refund_is_not_sent_after_one_that_an_operator_asked_for_while_it_waited() {
        long shops = books.accept(2_500);
        assertThat(turn(books.askAsOperator(3_000))).isEqualTo("succeeded");

        assertThat(turn(shops)).isEqualTo("manual_review");
    }

    @Test
    void an_approved_refund_is_stopped_by_one_that_its_approver_has_not_seen() {
        long operators = books.askAsOperator(3_000);
        long shops = books.accept(2_500);

        assertThat(List.of(turn(operators), turn(shops))).containsExactly("manual_review", "succeeded");
    }

    @Test
    void but_not_by_one_that_the_approver_has_seen() {
        long operators = books.askAsOperator(3_000, () -> turn(books.accept(3_000)));

        assertThat(turn(operators)).isEqualTo("succeeded");
    }
}
