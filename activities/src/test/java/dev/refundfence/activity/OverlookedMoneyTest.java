package dev.refundfence.activity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.refund.Dispute;
import dev.refundfence.refund.Money;
import dev.refundfence.refund.Outflow;
import dev.refundfence.refund.PaymentRead;
import dev.refundfence.refund.ProviderOutcome;
import dev.refundfence.refund.ProviderOutcome.Declined;
import dev.refundfence.refund.ReportedRefund.Status;
import dev.refundfence.refund.ReviewReason;
import dev.refundfence.refund.SettlementLine;
import dev.refundfence.store.StoreFixture;
import dev.refundfence.store.review.Proposal.Details;
import dev.refundfence.store.review.Resolution;
import dev.refundfence.store.review.ResolutionAnswer;
import dev.refundfence.store.review.ResolutionAnswer.Obstacle;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Money that moves while a report about it is lost, repeated or vague. */
@Tag("service")
class OverlookedMoneyTest extends ReadablePayment {

    @Test
    void a_return_in_a_file_is_looked_up_although_the_same_line_was_refuted_before() {
        long job = books.accept(3_000);
        turn(job);
        var paid = provider.refunds.getFirst();
        var line = new SettlementLine(1, null, paid.id, THIRTY, SettlementLine.Status.RETURNED);
        books.inbox.store(books.source(), line);
        books.lookUp();
        assertThat(books.lookUp()).as("the false line is refuted").isFalse();

        paid.status = Status.FAILED;
        books.inbox.store(books.source(), line);
        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo("returned");
    }

    @Test
    void a_total_that_operators_have_confirmed_is_read_until_the_provider_names_its_money() {
        hint(3_000);
        confirm(Outflow.Kind.UNEXPLAINED);
        answer = new PaymentRead.NoAnswer(new ProviderOutcome.NotSent("busy"));
        books.lookUp();
        assertThat(books.balance().outsideMinor()).isEqualTo(3_000);

        provider.make(null, 3_000).status = Status.FAILED;
        provider.make(null, 2_000);
        answer = shown("EUR", PaymentRead.Refunds.EXPLAINED);
        books.lookUp();

        assertThat(books.balance().outsideMinor()).isEqualTo(2_000);
        assertThat(books.lookUp()).isFalse();
        assertThat(decide(Resolution.CONFIRM_OUTFLOW, Outflow.Kind.UNEXPLAINED))
                .isInstanceOf(ResolutionAnswer.Refused.class);
    }

    @Test
    void an_entry_that_was_taken_for_no_refund_counts_when_it_turns_out_to_be_one() {
        var entry = provider.make(null, 3_000);
        showsNoRefund = true;
        books.tell(provider.event(entry, DashboardProvider.Form.FULL));
        books.lookUp();
        assertThat(books.entries()).containsExactly("reversed 0");

        showsNoRefund = false;
        long job = books.accept(3_000);
        turn(job);
        books.lookUp();

        assertThat(turn(job)).isEqualTo("manual_review");
        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void a_dispute_that_is_lost_won_and_lost_again_counts_with_its_newest_amount() {
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        List<String> payment = List.of(provider.name);
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.LOST, THIRTY, start));
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.WON, THIRTY, start.plusSeconds(1)));
        assertThat(books.balance().outsideMinor()).isZero();

        Money less = new Money(2_000, "EUR");
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.LOST, less, start.plusSeconds(2)));
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.LOST, THIRTY, start));

        assertThat(books.balance().outsideMinor()).isEqualTo(2_000);
    }

    @Test
    void a_win_that_is_not_dated_after_the_loss_causes_a_read_which_decides() {
        Instant second = Instant.parse("2026-01-01T00:00:00Z");
        List<String> payment = List.of(provider.name);
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.LOST, THIRTY, second));
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.WON, THIRTY, second));
        assertThat(books.balance().outsideMinor()).isEqualTo(3_000);

        disputes = List.of(new Dispute("dp", payment, Dispute.Status.WON, THIRTY, second.plusSeconds(5)));
        books.lookUp();

        assertThat(books.balance().outsideMinor()).isZero();
    }

    @Test
    void a_refund_that_only_operators_have_confirmed_is_still_looked_up() {
        var pending = provider.make(null, 3_000);
        books.tell(provider.event(pending, DashboardProvider.Form.FULL));
        confirm(Outflow.Kind.REFUND);
        pending.status = Status.FAILED;

        books.lookUp();

        assertThat(books.entries()).containsExactly("reversed 0");
    }

    @Test
    void a_look_up_that_gets_no_answer_holds_up_no_other() {
        for (int i = 0; i < 25; i++) {
            var refund = provider.make(null, 100);
            books.tell(provider.event(refund, DashboardProvider.Form.FULL));
            unanswered = refund.id;
        }

        books.outflowCalls.lookUpDue(StoreFixture.LEDGER);

        assertThat(books.entries()).filteredOn("confirmed 100"::equals).hasSize(24);
    }

    @Test
    void a_total_of_zero_is_read_and_a_transfer_waits_for_that() {
        long job = failed();
        provider.make(null, 3_000);

        hint(0);
        assertTransferIsRefused(job, Obstacle.MAY_BE_PAID);
        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void a_total_below_the_books_is_read_and_shows_a_return() {
        long job = books.accept(3_000);
        turn(job);
        provider.refunds.getFirst().status = Status.FAILED;
        provider.make(null, 1_000);

        hint(1_000);
        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo("returned");
        assertThat(books.balance().refundableMinor()).isEqualTo(9_000);
    }

    @Test
    void after_a_lost_dispute_a_refund_whose_sends_were_all_refused_fails_instead_of_waiting() {
        refusal = new Declined("balance_insufficient", ReviewReason.REFUSED_FOR_NOW, false);
        long job = books.accept(3_000);
        assertThat(turn(job)).isEqualTo("manual_review");
        store.rows.sendsWereBegun(job, "2 HOUR");
        books.inbox.store(books.source(), dispute(Dispute.Status.LOST));
        books.resolve(job, Resolution.BOTH_OWED, Details.NONE);
        books.resolve(job, Resolution.SEND_AGAIN, Details.NONE);

        assertThat(turn(job)).isEqualTo("failed");
        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("dispute_lost");
    }

    @Test
    void an_open_dispute_is_read_once_in_each_interval_until_it_ends() {
        long job = books.accept(3_000);
        disputes = List.of(dispute(Dispute.Status.OPEN));
        books.inbox.store(books.source(), disputes.getFirst());

        assertThat(List.of(readsAfter(5), readsAfter(2), readsAfter(5))).containsExactly(0, 1, 1);
        assertThat(store.rows.job(job).getHold()).isEqualTo("disputed");

        disputes = List.of(dispute(Dispute.Status.WON));
        assertThat(List.of(readsAfter(2), readsAfter(7))).containsExactly(2, 2);
        assertThat(turn(job)).isEqualTo("succeeded");
        assertThat(books.entries()).isEmpty();
    }

    @Test
    void a_reported_return_that_operators_have_overruled_is_still_looked_up() {
        long job = books.accept(3_000);
        turn(job);
        provider.refunds.getFirst().status = Status.FAILED;
        books.tell(provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL));
        confirm(Outflow.Kind.REFUND);

        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo("returned");
    }

    @Test
    void a_loss_that_undoes_a_win_causes_a_read_because_it_may_be_from_a_slow_one() {
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        List<String> payment = List.of(provider.name);
        books.inbox.store(books.source(), new Dispute("dp", payment, Dispute.Status.WON, THIRTY, start));
        books.inbox.store(
                books.source(), new Dispute("dp", payment, Dispute.Status.LOST, THIRTY, start.plusSeconds(1)));
        disputes = List.of(new Dispute("dp", payment, Dispute.Status.WON, THIRTY, start.plusSeconds(5)));

        books.lookUp();

        assertThat(books.balance().outsideMinor()).isZero();
        assertThat(books.lookUp()).isFalse();
    }

    @Test
    void a_total_that_came_while_our_refund_was_pending_is_a_case_although_it_is_named_after_the_booking() {
        pends = true;
        long job = books.accept(3_000);
        turn(job);
        provider.refunds.getFirst().status = Status.SUCCEEDED;
        provider.make(null, 3_000);
        hint(6_000);
        assertThat(turn(job)).isEqualTo("succeeded");

        books.lookUp();

        assertThat(books.cases()).containsExactly("paid_twice");
    }
}
