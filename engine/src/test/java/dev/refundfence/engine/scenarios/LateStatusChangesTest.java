package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.RefundState;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Money that arrives or comes back after a decision or a proof. */
@Tag("service")
@Tag("slow")
class LateStatusChangesTest extends ReadablePayment {

    @Test
    void refund_returned_by_the_bank_is_detected_even_if_the_refunded_total_is_unchanged() {
        long first = books.accept(3_000);
        turn(first);
        duringSend = () -> {
            provider.refunds.getFirst().status = Status.FAILED;
            hint(3_000);
        };

        turn(books.accept(3_000));
        books.lookUp();
        books.lookUp();

        assertThat(store.rows.job(first).getState()).isEqualTo(RefundState.RETURNED);
    }

    @Test
    void outdated_success_response_does_not_hide_that_a_refund_failed() {
        duringSend = () -> {
            provider.refunds.getFirst().status = Status.FAILED;
            hint(3_000);
            books.lookUp();
        };
        long job = books.accept(3_000);

        turn(job);
        books.lookUp();

        assertThat(turn(job)).isIn("returned", "failed");
    }

    @Test
    void overpayment_alert_reopens_when_a_pending_refund_succeeds() {
        turn(books.accept(10_000));
        change(0, Status.PENDING);
        provider.make(null, 10_000);
        change(1, Status.SUCCEEDED);
        acceptCases();

        change(0, Status.SUCCEEDED);

        assertThat(books.cases()).containsExactly("exceeds_captured");
    }

    @Test
    void restoring_a_dismissed_refund_needs_a_second_operator() {
        long job = books.accept(3_000);
        turn(job);
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.REFUND);
        change(0, Status.SUCCEEDED);

        var booking = Details.forConfirmSucceeded(provider.refunds.getFirst().id, null);
        books.resolutions.propose(
                Scope.ALL, store.proposal(job, Resolution.CONFIRM_SUCCEEDED, booking), Resolutions.DecisionMode.SINGLE);

        assertThat(books.cases()).containsExactly("succeeded_after_failed");
    }

    @Test
    void trusted_webhook_restores_dashboard_refund_that_operators_dismissed() {
        refundInDashboard();
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.REFUND);

        books.inbox.store(
                Reports.webhooks(StoreFixture.LEDGER, provider.name, true),
                provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL));

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @ParameterizedTest
    @CsvSource({"FULL, false", "FULL, true", "THIN, false"})
    void failure_webhook_does_not_undo_a_refund_that_operators_confirmed(DashboardProvider.Form form, boolean isProof) {
        confirmAfterReturn();

        books.inbox.store(
                Reports.webhooks(StoreFixture.LEDGER, provider.name, isProof),
                provider.event(provider.refunds.getFirst(), form));
        books.lookUp();
        assertThat(books.entries()).containsExactly("confirmed 3000");
        assertThat(books.cases()).containsExactly("report_unconfirmed");

        confirm(OutflowKind.REFUND);
        books.lookUp();
        assertThat(books.entries()).containsExactly("confirmed 3000");
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void outdated_failure_webhook_does_not_make_paid_amount_refundable_again() {
        confirmAfterReturn();
        var refund = provider.refunds.getFirst();
        var oldFailure = provider.event(refund, DashboardProvider.Form.FULL);
        var stalled = books.lookups
                .claim(store.rows.outflow(refund.id).getId(), provider.contract())
                .orElseThrow();
        refund.status = Status.SUCCEEDED;
        books.lookUp();

        books.lookups.storeFoundRefund(stalled, oldFailure);
        books.tell(oldFailure);
        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    private void confirmAfterReturn() {
        refundInDashboard();
        change(0, Status.FAILED);
        confirm(OutflowKind.REFUND);
    }

    @Test
    void dispute_dismissed_by_operators_is_still_checked_with_provider() {
        disputes = List.of(dispute(Dispute.Status.LOST));
        hint(0);
        books.lookUp();
        disputes = List.of(dispute(Dispute.Status.WON));
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.DISPUTE);
        books.lookUp();

        disputes = List.of(dispute(Dispute.Status.LOST));
        turn(books.accept(3_000));

        assertThat(provider.refunds).isEmpty();
        assertThat(books.entries()).contains("confirmed 3000");
    }

    @ParameterizedTest
    @CsvSource({"event, true", "event, false", "file, true", "file, false"})
    void operator_is_alerted_if_caller_reports_chargeback_for_won_dispute(String source, boolean winFirst) {
        Runnable win = source.equals("event")
                ? () -> books.inbox.store(books.source(), dispute(Dispute.Status.WON))
                : () -> books.importChargeback(new ReportedRefund("dp", List.of(provider.name), THIRTY, Status.FAILED));
        Runnable loss =
                () -> store.disputes.reportSeparateLoss(StoreFixture.SHOP, provider.name, "cb-1", 3_000L, false);
        (winFirst ? List.of(win, loss) : List.of(loss, win)).forEach(Runnable::run);

        books.aDayPasses();
        books.lookUp();

        assertThat(books.cases()).containsExactly("report_unconfirmed");
    }

    @Test
    void operators_cannot_dismiss_alert_while_customer_is_unpaid() {
        shortfall();

        proposeToAcceptCases();

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void lost_dispute_reduces_the_balance_even_if_operators_had_dismissed_it() {
        for (Dispute.Status status : List.of(Dispute.Status.LOST, Dispute.Status.OPEN)) {
            books.show(dispute(status));
        }
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.DISPUTE);

        books.show(dispute(Dispute.Status.LOST));

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @Test
    void dismissed_chargeback_is_restored_by_new_webhook_but_not_by_polling() {
        books.show(dispute(Dispute.Status.LOST));
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.DISPUTE);
        Instant lostAgain = books.transactions.read(DatabaseClock::read);
        books.show(dispute(Dispute.Status.LOST));
        assertThat(books.entries()).containsExactly("reversed 0");

        books.inbox.store(
                books.source(), new Dispute("dp", List.of(provider.name), Dispute.Status.LOST, THIRTY, lostAgain));

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void row_in_a_settlement_file_is_matched_to_our_refund_by_idempotency_key() {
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
    void dismissed_dashboard_refund_still_blocks_sending_if_the_provider_lists_it() {
        provider.make(null, 3_000);
        long job = books.accept(3_000);
        PaymentRead whole = answer;
        // The list of a read that breaks off is only a hint.
        answer = new PaymentRead.NoResponse(new ProviderOutcome.NotSent("broke off"));
        turn(job);
        answer = whole;
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.REFUND);

        assertThat(turn(job)).isEqualTo("ready");
        assertThat(books.entries()).containsExactly("reported 3000");
    }

    /** A refund is closed with one made in the dashboard, which then comes back. */
    private void shortfall() {
        refundInDashboard();
        closeAsAlreadyPaid(books.accept(3_000));
        change(0, Status.FAILED);
    }

    private void change(int refund, Status status) {
        provider.refunds.get(refund).status = status;
        books.tell(provider.event(provider.refunds.get(refund), DashboardProvider.Form.FULL));
        books.lookUp();
        books.lookUp();
    }

    private void closeAsAlreadyPaid(long job) {
        assertThat(turn(job)).isEqualTo("manual_review");

        assertThat(books.resolve(job, Resolution.ALREADY_PAID, Details.NONE))
                .isInstanceOf(ResolutionResult.Applied.class);
    }
}
