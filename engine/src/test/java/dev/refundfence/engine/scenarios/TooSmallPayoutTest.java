package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderOutcome;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A refund of 30.00 EUR is closed with 20.00 EUR that were refunded in the dashboard. */
@Tag("service")
@Tag("slow")
class TooSmallPayoutTest extends ReadablePayment {

    @BeforeEach
    void closeWithTooLittle() {
        long job = books.accept(3_000);
        books.tell(provider.event(provider.make(null, 2_000), DashboardProvider.Form.FULL));
        books.lookUp();
        turn(job);
        books.resolve(
                job,
                Resolution.ALREADY_PAID,
                ProposalDetails.ofOutflow(
                        store.standing(job).external().outflows().getLast().id()));
        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void the_shortfall_cannot_be_accepted_while_the_rest_is_only_reported() {
        hint(3_000);

        proposeToAcceptCases();

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void the_shortfall_can_be_accepted_only_once_the_books_have_all_of_the_rest() {
        recordTransfer(900);
        proposeToAcceptCases();
        assertThat(books.cases()).contains("not_paid_after_all");

        recordTransfer(100);

        acceptCases();
    }

    @Test
    void the_accepted_shortfall_opens_again_when_the_refund_of_the_rest_closes_another_debt() {
        refusal = new ProviderOutcome.Declined("card_gone");
        long other = books.accept(1_000);
        sendAsAlsoOwed(other);
        store.rows.sendsWereBegun(other, "2 HOUR");
        refusal = null;
        sendAsAlsoOwed(books.accept(1_000));
        acceptCases();

        long rest = store.standing(other).external().outflows().getLast().id();
        assertThat(books.resolve(other, Resolution.ALREADY_PAID, ProposalDetails.ofOutflow(rest)))
                .isInstanceOf(ResolutionAnswer.Applied.class);

        assertThat(books.cases()).contains("not_paid_after_all");
    }

    @Test
    void the_accepted_shortfall_opens_again_when_the_rest_that_operators_booked_is_smaller() {
        long other = books.accept(1_000);
        assertThat(turn(other)).isEqualTo("manual_review");
        books.resolve(
                other, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(provider.make(null, 100).id, null));
        acceptCases();

        books.lookUp();

        assertThat(books.cases()).contains("not_paid_after_all");
    }

    @Test
    void the_accepted_shortfall_opens_again_when_the_rest_is_booked_for_another_refund() {
        long other = books.accept(1_000);
        assertThat(turn(other)).isEqualTo("manual_review");
        var rest = provider.make(null, 1_000);
        books.tell(provider.event(rest, DashboardProvider.Form.FULL));
        books.lookUp();
        acceptCases();

        books.resolve(other, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(rest.id, null));

        assertThat(books.cases()).contains("not_paid_after_all");
    }

    private void sendAsAlsoOwed(long job) {
        assertThat(turn(job)).isEqualTo("manual_review");
        books.resolve(job, Resolution.BOTH_OWED, Details.NONE);
        turn(job);
    }
}
