package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderEvent;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.RefundState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Support pays one of our refunds in the dashboard, so the gate has not seen it. */
@Tag("service")
@Tag("slow")
class RefundedInDashboardTest extends ReadablePayment {

    @Test
    void declined_refund_is_marked_succeeded_if_the_provider_turns_out_to_have_paid_it() {
        rejection = new ProviderOutcome.Declined("no_funds", ReviewReason.INSUFFICIENT_BALANCE, false);
        long job = books.accept(3_000);
        assertThat(turn(job)).isEqualTo("manual_review");
        provider.make(store.rows.job(job).getProviderKey(), 3_000);
        store.rows.backdateSends(job, "2 HOUR");
        assertThat(books.resolve(job, Resolution.SEND_AGAIN, Details.NONE))
                .isInstanceOf(ResolutionResult.Applied.class);

        turn(job);
        books.lookUp();

        assertThat(turn(job)).isEqualTo("succeeded");
    }

    @Test
    void detects_a_duplicate_of_our_pending_refund_at_the_provider() {
        pends = true;
        long job = books.accept(3_000);
        turn(job);
        provider.make(store.rows.job(job).getProviderKey(), 3_000);

        hint(6_000);
        books.lookUp();

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    @Test
    void operator_cannot_mark_a_refund_as_paid_while_its_request_may_still_be_in_flight() {
        rejection = new ProviderOutcome.Unknown("timed out");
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
                        ResolutionResult.Rejected.class,
                        rejected -> assertThat(rejected.obstacle()).isEqualTo(ResolutionResult.Obstacle.TOO_EARLY));
    }

    @Test
    void detects_a_dashboard_refund_made_after_our_refund_failed() {
        pends = true;
        turn(books.accept(3_000));
        provider.refunds.getFirst().status = Status.FAILED;
        provider.make(null, 3_000);

        hint(3_000);
        books.lookUp();

        assertThat(books.balance().externalMinor()).isEqualTo(3_000);
    }

    @Test
    void detects_a_new_dashboard_refund_that_replaces_a_failed_one() {
        refundInDashboard();
        provider.refunds.getFirst().status = Status.FAILED;
        provider.make(null, 3_000);

        books.tell(provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL));
        books.lookUp();

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @Test
    void operators_cannot_dismiss_alert_when_provider_paid_less_than_recorded() {
        long job = books.accept(3_000);
        var small = provider.make(null, 2_000);
        store.rows.execute(
                "UPDATE refund_jobs SET state = 'manual_review', review_reason = 'outcome_unknown', next_run_at = NULL WHERE id = "
                        + job);
        books.resolve(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(small.id, null));
        books.lookUp();

        proposeToAcceptCases();

        assertThat(books.cases()).containsExactly("recorded_refund_mismatch");
    }

    @Test
    void marking_a_refund_as_paid_needs_approval_even_if_a_settlement_file_lists_it() {
        rejection = new Declined("balance_insufficient", ReviewReason.FIX_AND_RESEND, false);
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
                        Scope.ALL,
                        store.proposal(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("other", null)),
                        Resolutions.DecisionMode.SINGLE))
                .isInstanceOf(ResolutionResult.AwaitingApproval.class);
    }

    @Test
    void operator_is_alerted_if_a_webhook_shows_that_they_entered_a_wrong_refund_id() {
        refundInDashboard();
        long job = books.accept(3_000);
        turn(job);
        String other = "other-" + provider.name;
        books.engine.paymentIntake.register(new Payment(
                StoreFixture.SHOP, other, new Payment.ProviderRef(StoreFixture.LEDGER, provider.name, other), THIRTY));
        books.resolve(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(other, null));

        var told = new ReportedRefund(other, List.of(other), new Money(2_000, "EUR"), Status.SUCCEEDED);
        books.tell(new ProviderEvent(
                other,
                new ProviderEvent.RefundRef(null, other),
                send -> told.outcome(),
                new Response("succeeded", told.amount(), "{}"),
                told));

        assertThat(store.payments.find(StoreFixture.SHOP, other).orElseThrow().externalMinor())
                .isEqualTo(2_000);
        assertThat(books.cases()).contains("not_paid_after_all");
    }

    @Test
    void refund_no_longer_counts_as_paid_if_the_dashboard_refund_that_paid_it_fails() {
        refundInDashboard();
        long job = books.accept(3_000);
        turn(job);
        books.resolve(
                job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded(provider.refunds.getFirst().id, null));

        provider.refunds.getFirst().status = Status.FAILED;
        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
    }
}
