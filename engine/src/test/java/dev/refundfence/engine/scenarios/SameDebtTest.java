package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.review.ProposalDetails;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionAnswer;
import dev.refundfence.engine.review.rules.ResolutionAnswer.Obstacle;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One debt that a refund, a transfer and money outside may each be about to pay. */
@Tag("service")
@Tag("slow")
class SameDebtTest extends ReadablePayment {

    @Test
    void a_transfer_that_is_proposed_again_is_checked_again_until_two_operators_have_confirmed_it() {
        long job = failed();
        assertThat(proposeTransfer(job)).isInstanceOf(ResolutionAnswer.AwaitingApproval.class);

        books.inbox.store(books.source(), dispute(Dispute.Status.OPEN));
        assertTransferIsRefused(job, Obstacle.PAYMENT_DISPUTED);
        books.inbox.store(books.source(), dispute(Dispute.Status.WON));
        refundInDashboard();
        assertTransferIsRefused(job, Obstacle.MAY_BE_PAID);

        confirm(OutflowKind.TRANSFER);
        assertThat(books.resolve(job, Resolution.PAID_ANOTHER_WAY, Details.NONE))
                .isInstanceOf(ResolutionAnswer.Applied.class);
    }

    @Test
    void a_transfer_is_stopped_by_a_refund_that_only_its_read_shows() {
        long job = failed();
        provider.make(null, 2_000);

        assertTransferIsRefused(job, Obstacle.REVIEW_CHANGED);
        assertTransferIsRefused(job, Obstacle.MAY_BE_PAID);
        assertThat(books.entries()).containsExactly("confirmed 2000");
    }

    @Test
    void the_approval_of_a_transfer_reads_the_payment_again() {
        long job = failed();
        var proposed = (ResolutionAnswer.AwaitingApproval) proposeTransfer(job);
        disputes = List.of(dispute(Dispute.Status.OPEN));

        assertThat(books.resolutions.approve(proposed.id(), "close 30.00 EUR", "bob", Resolutions.DecisionMode.SINGLE))
                .isInstanceOf(ResolutionAnswer.Refused.class);
        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("card_gone");
    }

    @Test
    void no_transfer_is_accepted_without_a_read_that_accounts_for_the_payment() {
        long job = failed();

        for (PaymentRead useless : List.of(
                new PaymentRead.NoAnswer(new ProviderOutcome.NotSent("busy")),
                new PaymentRead.Described(new Money(0, "EUR"), null, false, PaymentRead.RefundCoverage.EXPLAINED),
                shown("USD", PaymentRead.RefundCoverage.EXPLAINED),
                shown("EUR", PaymentRead.RefundCoverage.UNEXPLAINED))) {
            answer = useless;
            assertTransferIsRefused(job, Obstacle.PAYMENT_UNREAD);
        }
        assertThat(books.entries()).isEmpty();
    }

    @Test
    void a_recorded_transfer_counts_before_any_read_and_stays_a_case_while_the_provider_denies_the_id_or_is_silent() {
        answer = new PaymentRead.Described(new Money(0, "EUR"), null, false, PaymentRead.RefundCoverage.EXPLAINED);
        var proposed = (ResolutionAnswer.AwaitingApproval)
                books.resolutions.propose(transferOf(3_000), Resolutions.DecisionMode.SINGLE);
        assertThat(lastQuery).isNull();
        books.resolutions.approve(proposed.id(), "record 30.00 EUR", "bob", Resolutions.DecisionMode.SINGLE);

        answer = new PaymentRead.NoAnswer(new ProviderOutcome.NotSent("busy"));
        books.resolutions.approve(proposed.id(), "record 30.00 EUR", "bob", Resolutions.DecisionMode.SINGLE);

        assertThat(books.cases()).containsExactly("transfer_unapproved");
        assertThat(books.entries()).containsExactly("reported 3000");
    }

    @Test
    void already_paid_is_refused_if_its_read_shows_that_the_suspect_has_come_back() {
        long job = failed();
        refundInDashboard();
        provider.refunds.getFirst().status = Status.FAILED;
        long suspect = store.standing(job).external().outflows().getFirst().id();

        assertThat(books.resolutions.propose(
                        store.proposal(job, Resolution.ALREADY_PAID, ProposalDetails.ofOutflow(suspect)),
                        Resolutions.DecisionMode.SINGLE))
                .isInstanceOf(ResolutionAnswer.Refused.class);
        books.lookUp();

        assertThat(books.entries()).containsExactly("reversed 0");
    }

    @Test
    void any_money_that_leaves_after_a_transfer_is_a_case() {
        books.resolve(failed(), Resolution.PAID_ANOTHER_WAY, Details.NONE);

        books.tell(provider.event(provider.make(null, 500), DashboardProvider.Form.FULL));
        books.lookUp();
        books.inbox.store(books.source(), dispute(Dispute.Status.LOST));

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void so_is_a_dispute_that_is_lost_after_a_transfer_that_closed_no_refund() {
        recordTransfer(3_000);
        assertThat(books.cases()).isEmpty();

        books.inbox.store(books.source(), dispute(Dispute.Status.LOST));

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void both_owed_does_not_cover_a_suspect_whose_amount_has_changed() {
        long job = failed();
        Instant start = Instant.parse("2026-01-01T00:00:00Z");
        books.inbox.store(
                books.source(),
                new Dispute("dp", List.of(provider.name), Dispute.Status.LOST, new Money(100, "EUR"), start));
        books.resolve(job, Resolution.BOTH_OWED, Details.NONE);

        books.inbox.store(
                books.source(),
                new Dispute("dp", List.of(provider.name), Dispute.Status.LOST, THIRTY, start.plusSeconds(1)));

        assertTransferIsRefused(job, Obstacle.MAY_BE_PAID);
    }

    @Test
    void money_in_another_currency_is_not_known_to_cover_a_refund() {
        long job = failed();
        books.inbox.store(
                books.source(),
                new Dispute("dp", List.of(provider.name), Dispute.Status.LOST, new Money(500, "USD"), null));

        books.resolve(
                job,
                Resolution.ALREADY_PAID,
                ProposalDetails.ofOutflow(
                        store.standing(job).external().outflows().getFirst().id()));

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void booking_a_late_success_does_not_close_the_case_that_other_money_has_paid_it_too() {
        long job = failed();
        refundInDashboard();
        books.resolve(
                job,
                Resolution.ALREADY_PAID,
                ProposalDetails.ofOutflow(
                        store.standing(job).external().outflows().getFirst().id()));
        var late = provider.make(store.rows.job(job).getProviderKey(), 3_000);
        books.tell(provider.event(late, DashboardProvider.Form.FULL));
        books.lookUp();

        books.resolve(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(late.id, null));

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.SUCCEEDED);
        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void money_after_a_confirmed_transfer_is_a_case_although_the_transfer_has_not_closed_its_refund() {
        proposeTransfer(failed());
        confirm(OutflowKind.TRANSFER);

        refundInDashboard();

        assertThat(books.cases()).containsExactlyInAnyOrder("succeeded_after_failed", "paid_twice");
    }

    @Test
    void closing_a_refund_with_other_money_is_a_case_if_its_retry_was_paid_too() {
        long job = failed();
        refusal = null;
        assertThat(turn(books.accept(3_000))).isEqualTo("succeeded");
        refundInDashboard();

        long byHand = store.standing(job).external().outflows().stream()
                .filter(entry -> entry.operationKey() == null)
                .findAny()
                .orElseThrow()
                .id();
        books.resolve(job, Resolution.ALREADY_PAID, ProposalDetails.ofOutflow(byHand));

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void one_payout_that_closes_a_refund_and_its_retry_can_be_accepted() {
        List<Long> jobs = List.of(failed(), failed());
        refundInDashboard();
        long payout =
                store.standing(jobs.getFirst()).external().outflows().getFirst().id();
        jobs.forEach(job -> books.resolve(job, Resolution.ALREADY_PAID, ProposalDetails.ofOutflow(payout)));
        assertThat(books.cases()).containsExactly("not_paid_after_all", "not_paid_after_all");

        acceptCases();
    }

    @Test
    void a_booking_of_more_than_was_paid_cannot_be_accepted() {
        long job = books.accept(3_000);
        var small = provider.make(null, 2_000);
        store.rows.execute(
                "UPDATE refund_jobs SET state = 'manual_review', review_reason = 'outcome_unknown', next_run_at = NULL WHERE id = "
                        + job);
        books.resolve(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(small.id, null));
        books.lookUp();

        proposeToAcceptCases();

        assertThat(books.cases()).containsExactly("booking_differs");
    }

    @Test
    void a_return_that_a_file_lists_under_an_id_of_its_own_is_found_by_our_key() {
        long job = books.accept(3_000);
        turn(job);
        provider.refunds.getFirst().status = Status.FAILED;

        String key = store.rows.job(job).getProviderKey();
        books.inbox.store(
                StoreFixture.LEDGER,
                provider.name,
                new SettlementLine(1, key, "own", THIRTY, SettlementLine.Status.RETURNED));
        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
    }

    @Test
    void a_transfer_after_both_owed_opens_no_case() {
        long job = failed();
        refundInDashboard();
        books.resolve(job, Resolution.BOTH_OWED, Details.NONE);

        books.resolve(job, Resolution.PAID_ANOTHER_WAY, Details.NONE);

        assertThat(books.entries()).containsExactly("confirmed 3000", "confirmed 3000");
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void a_dismissed_refund_is_a_suspect_while_the_provider_shows_it_as_pending() {
        var pending = provider.make(null, 3_000);
        pending.status = Status.PENDING;
        books.tell(provider.event(pending, DashboardProvider.Form.FULL));
        books.lookUp();
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.REFUND);

        long job = books.accept(3_000);

        assertThat(turn(job)).isEqualTo("manual_review");
        books.resolve(job, Resolution.BOTH_OWED, Details.NONE);
        assertThat(turn(job)).isEqualTo("succeeded");

        pending.status = Status.SUCCEEDED;
        pending.madeBy = store.rows.job(job).getCreatedAt();
        books.lookUp();
        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void money_that_was_known_before_a_refusal_is_no_suspect_of_the_request_for_the_rest() {
        refundInDashboard();
        assertThat(books.accept(10_000)).as("refused").isZero();

        assertThat(turn(books.accept(7_000))).isEqualTo("succeeded");
    }

    @Test
    void a_transfer_is_refused_if_the_read_shows_a_won_dispute_as_open_again() {
        long job = failed();
        books.inbox.store(books.source(), dispute(Dispute.Status.WON));
        answer = new PaymentRead.Described(
                new Money(OnePayment.CAPTURED, "EUR"), null, true, PaymentRead.RefundCoverage.EXPLAINED);

        assertTransferIsRefused(job, Obstacle.PAYMENT_DISPUTED);
    }

    @Test
    void an_outflow_that_has_closed_one_refund_and_is_booked_as_another_is_a_case() {
        long first = books.accept(3_000);
        long second = books.accept(3_000);
        refundInDashboard();
        assertThat(List.of(turn(first), turn(second))).containsOnly("manual_review");
        long outflow = store.standing(first).external().outflows().getFirst().id();

        books.resolve(first, Resolution.ALREADY_PAID, ProposalDetails.ofOutflow(outflow));
        books.resolve(
                second,
                Resolution.CONFIRM_SUCCEEDED,
                Details.forConfirmSucceeded(provider.refunds.getFirst().id, null));

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void one_operator_cannot_book_an_outflow_that_only_a_file_has_tied_to_the_refund() {
        refusal = new Declined("balance_insufficient", ReviewReason.FIX_AND_RESEND, false);
        long job = books.accept(3_000);
        turn(job);
        String key = store.rows.job(job).getProviderKey();
        books.inbox.store(
                StoreFixture.LEDGER,
                provider.name,
                new SettlementLine(1, key, "other", THIRTY, SettlementLine.Status.SUCCEEDED));
        confirm(OutflowKind.REFUND);
        store.rows.execute(
                "UPDATE refund_jobs SET state = 'manual_review', review_reason = 'outcome_unknown', next_run_at = NULL WHERE id = "
                        + job);

        assertThat(books.resolutions.propose(
                        store.proposal(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("other", null)),
                        Resolutions.DecisionMode.SINGLE))
                .isInstanceOf(ResolutionAnswer.AwaitingApproval.class);
    }

    @Test
    void a_refund_that_operators_have_dismissed_without_a_proof_stops_a_send_whose_read_lists_it() {
        provider.make(null, 3_000);
        long job = books.accept(3_000);
        PaymentRead whole = answer;
        // The list of a read that breaks off is only a hint.
        answer = new PaymentRead.NoAnswer(new ProviderOutcome.NotSent("broke off"));
        turn(job);
        answer = whole;
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.REFUND);

        assertThat(turn(job)).isEqualTo("ready");
        assertThat(books.entries()).containsExactly("reported 3000");
    }

    @ParameterizedTest
    @CsvSource({"ALREADY_PAID, failed, [not_paid_after_all]", "CONFIRM_SUCCEEDED, returned, []"})
    void an_outflow_that_operators_have_closed_a_refund_with_is_polled(
            Resolution resolution, String state, String cases) {
        refundInDashboard();
        long job = books.accept(3_000);
        turn(job);
        var suspect = store.standing(job).external().outflows().getFirst();
        books.resolve(
                job,
                resolution,
                resolution == Resolution.ALREADY_PAID
                        ? ProposalDetails.ofOutflow(suspect.id())
                        : Details.forConfirmSucceeded(suspect.outflow().reference(), null));
        provider.refunds.getFirst().status = Status.FAILED;

        books.lookUp();

        assertThat(store.rows.job(job).getState().word()).isEqualTo(state);
        assertThat(books.cases()).hasToString(cases);
    }

    @Test
    void a_send_waits_if_its_read_says_something_new_about_a_dismissed_refund() {
        refundInDashboard();
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.REFUND);
        long job = books.accept(3_000);
        turn(job);
        books.resolve(job, Resolution.BOTH_OWED, Details.NONE);
        provider.refunds.getFirst().status = Status.PENDING;

        assertThat(turn(job)).isEqualTo("ready");
    }

    @Test
    void payouts_beside_one_refund_are_one_case_which_a_further_payout_reopens() {
        turn(books.accept(2_000));
        for (int payouts = 1; payouts <= 3; payouts++) {
            books.tell(provider.event(provider.make(null, 2_000), DashboardProvider.Form.FULL));
            books.lookUp();

            assertThat(books.cases()).containsExactly("paid_twice");
            acceptCases();
        }
    }

    @Test
    void a_false_line_about_another_refund_reopens_no_accepted_case() {
        long other = books.accept(1_000);
        turn(other);
        turn(books.accept(3_000));
        refundInDashboard();
        books.lookUp();
        acceptCases();

        String key = store.rows.job(other).getProviderKey();
        books.inbox.store(
                StoreFixture.LEDGER,
                provider.name,
                new SettlementLine(1, key, "false", THIRTY, SettlementLine.Status.SUCCEEDED));

        assertThat(books.cases()).isEmpty();
    }
}
