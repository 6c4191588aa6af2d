package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.refund.RefundState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A manual payout passes the gate, after a fresh read of the payment. */
@Tag("service")
@Tag("slow")
class ManualPayoutTest extends ReadablePayment {

    @Test
    void retry_by_the_caller_needs_review_after_a_manual_payout() {
        long job = failed();
        rejection = null;

        var proposed = (ResolutionResult.AwaitingApproval) proposeTransfer(job);
        books.resolutions.approve(Scope.ALL, proposed.id(), "close 30.00 EUR", "bob", Resolutions.DecisionMode.SINGLE);

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.PAID_ANOTHER_WAY);
        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("manual_payout");
        assertThat(turn(books.accept(3_000))).isEqualTo("manual_review");
        assertThat(provider.refunds).isEmpty();
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void operator_can_propose_manual_payout_right_after_refund_is_returned() {
        long job = books.accept(3_000);
        turn(job);
        DashboardProvider.Refund paid = provider.refunds.getFirst();
        paid.status = ReportedRefund.Status.FAILED;
        books.tell(provider.event(paid, DashboardProvider.Form.FULL));
        books.lookUp();

        assertThat(proposeTransfer(job)).isInstanceOf(ResolutionResult.AwaitingApproval.class);
    }

    @Test
    void new_dispute_or_dashboard_refund_blocks_already_proposed_manual_payout() {
        long job = failed();
        assertThat(proposeTransfer(job)).isInstanceOf(ResolutionResult.AwaitingApproval.class);

        books.inbox.store(books.source(), dispute(Dispute.Status.OPEN));
        assertTransferIsRejected(job, Obstacle.PAYMENT_DISPUTED);
        books.inbox.store(books.source(), dispute(Dispute.Status.WON));
        refundInDashboard();
        assertTransferIsRejected(job, Obstacle.MAY_BE_PAID);

        confirm(OutflowKind.TRANSFER);
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.PAID_ANOTHER_WAY);
    }

    @Test
    void approval_of_manual_payout_fails_if_provider_shows_new_dispute() {
        long job = failed();
        var proposed = (ResolutionResult.AwaitingApproval) proposeTransfer(job);
        disputes = List.of(dispute(Dispute.Status.OPEN));

        assertThat(books.resolutions.approve(
                        Scope.ALL, proposed.id(), "close 30.00 EUR", "bob", Resolutions.DecisionMode.SINGLE))
                .isInstanceOf(ResolutionResult.Rejected.class);
        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("card_gone");
    }

    @Test
    void manual_payout_is_rejected_if_the_payment_cannot_be_checked_with_the_provider() {
        long job = failed();

        for (PaymentRead useless : List.of(
                new PaymentRead.NoResponse(new ProviderOutcome.NotSent("busy")),
                new PaymentRead.Described(new Money(0, "EUR"), null, false, PaymentRead.RefundCoverage.EXPLAINED),
                shown("USD", PaymentRead.RefundCoverage.EXPLAINED),
                shown("EUR", PaymentRead.RefundCoverage.UNEXPLAINED))) {
            answer = useless;
            assertTransferIsRejected(job, Obstacle.PAYMENT_UNREAD);
        }
        assertThat(books.entries()).isEmpty();
    }

    @Test
    void manual_payout_raises_no_duplicate_alert_if_operators_confirmed_that_it_is_owed() {
        long job = failed();
        refundInDashboard();
        books.resolve(job, Resolution.BOTH_OWED, Details.NONE);

        books.resolve(job, Resolution.PAID_ANOTHER_WAY, Details.NONE);

        assertThat(books.entries()).containsExactly("confirmed 3000", "confirmed 3000");
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void manual_payout_reduces_the_balance_even_if_the_provider_is_unavailable() {
        answer = new PaymentRead.Described(new Money(0, "EUR"), null, false, PaymentRead.RefundCoverage.EXPLAINED);
        var proposed = (ResolutionResult.AwaitingApproval)
                books.resolutions.propose(Scope.ALL, transferOf(3_000), Resolutions.DecisionMode.SINGLE);
        assertThat(lastQuery).isNull();
        books.resolutions.approve(Scope.ALL, proposed.id(), "record 30.00 EUR", "bob", Resolutions.DecisionMode.SINGLE);

        answer = new PaymentRead.NoResponse(new ProviderOutcome.NotSent("busy"));
        books.resolutions.approve(Scope.ALL, proposed.id(), "record 30.00 EUR", "bob", Resolutions.DecisionMode.SINGLE);

        assertThat(books.cases()).containsExactly("transfer_unapproved");
        assertThat(books.entries()).containsExactly("reported 3000");
    }

    @Test
    void operator_is_alerted_if_dashboard_refund_duplicates_unapproved_manual_payout() {
        long job = failed();
        proposeTransfer(job);
        refundInDashboard();

        confirm(OutflowKind.TRANSFER);
        books.resolve(job, Resolution.PAID_ANOTHER_WAY, Details.NONE);

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bounced_payout_alerts_operator_that_customer_is_unpaid(boolean hasOtherMoney) {
        long job = failed();
        if (hasOtherMoney) {
            refundInDashboard();
            books.resolve(job, Resolution.BOTH_OWED, Details.NONE);
        }
        books.resolve(job, Resolution.PAID_ANOTHER_WAY, Details.NONE);

        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.TRANSFER);

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void operator_is_alerted_if_dashboard_refund_duplicates_manual_payout() {
        books.resolve(failed(), Resolution.PAID_ANOTHER_WAY, Details.NONE);

        refundInDashboard();

        assertThat(books.cases()).containsExactly("paid_twice");
    }
}
