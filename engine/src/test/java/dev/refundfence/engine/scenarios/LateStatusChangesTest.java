package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.Reports;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.DatabaseClock;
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
    void failed_refund_succeeding_after_retry_is_flagged_paid_twice() {
        long first = failed();
        rejection = null;
        assertThat(turn(books.accept(3_000))).isEqualTo("succeeded");

        provider.make(store.rows.job(first).getProviderKey(), 3_000);
        change(1, Status.SUCCEEDED);

        assertThat(books.cases()).containsExactlyInAnyOrder("succeeded_after_failed", "paid_twice");
    }

    @Test
    void dismissed_refund_counts_again_after_new_success_report() {
        refundInDashboard();
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.REFUND);

        change(0, Status.SUCCEEDED);

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void dismissed_dispute_counts_again_after_newer_loss_event() {
        Instant now = Instant.now();
        books.inbox.store(books.source(), new Dispute("dp", List.of(provider.name), Dispute.Status.LOST, THIRTY, now));
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.DISPUTE);

        books.inbox.store(
                books.source(),
                new Dispute("dp", List.of(provider.name), Dispute.Status.LOST, THIRTY, now.plusSeconds(60)));

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @Test
    void second_dashboard_refund_reveals_return_of_first() {
        refundInDashboard();
        provider.refunds.getFirst().status = Status.FAILED;

        refundInDashboard();
        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000", "reversed 0");
    }

    @Test
    void matching_refunded_total_during_send_triggers_read() {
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
    void failure_listed_before_slow_success_is_rechecked() {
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
    void accepted_over_refund_case_reopens_when_refund_arrives() {
        turn(books.accept(10_000));
        change(0, Status.PENDING);
        provider.make(null, 10_000);
        change(1, Status.SUCCEEDED);
        acceptCases();

        change(0, Status.SUCCEEDED);

        assertThat(books.cases()).containsExactly("exceeds_captured");
    }

    @Test
    void linking_previously_dismissed_refund_needs_second_operator() {
        long job = books.accept(3_000);
        turn(job);
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.REFUND);
        change(0, Status.SUCCEEDED);

        var booking = Details.forConfirmSucceeded(provider.refunds.getFirst().id, null);
        books.resolutions.propose(
                store.proposal(job, Resolution.CONFIRM_SUCCEEDED, booking), Resolutions.DecisionMode.SINGLE);

        assertThat(books.cases()).containsExactly("succeeded_after_failed");
    }

    @Test
    void trusted_webhook_restores_dismissed_refund() {
        refundInDashboard();
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.REFUND);

        books.inbox.store(
                Reports.webhooks(StoreFixture.LEDGER, provider.name, true),
                provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL));

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    @Test
    void second_return_frees_balance_after_lookup_confirmed_success() {
        confirmAfterReturn();
        provider.refunds.getFirst().status = Status.SUCCEEDED;
        books.lookUp();

        change(0, Status.FAILED);

        assertThat(books.entries()).containsExactly("reversed 0");
        assertThat(books.cases()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"FULL, false", "FULL, true", "THIN, false"})
    void possibly_stale_failure_keeps_balance_and_alerts_once(DashboardProvider.Form form, boolean isProof) {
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
    void persistent_failure_after_operator_confirmation_alerts_once() {
        confirmAfterReturn();

        store.rows.backdateHints(provider.name, "2 HOUR");
        books.lookUp();
        assertThat(books.entries()).containsExactly("confirmed 3000");
        assertThat(books.cases()).containsExactly("report_unconfirmed");

        confirm(OutflowKind.REFUND);
        books.lookUp();
        assertThat(books.entries()).containsExactly("confirmed 3000");
        assertThat(books.cases()).isEmpty();
    }

    @Test
    void late_reports_of_old_return_do_not_free_balance() {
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
    void dismissed_dispute_is_still_polled() {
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
    @CsvSource({"event, true", "file, true", "file, false"})
    void dispute_win_flags_caller_reported_loss_in_any_order(String source, boolean winFirst) {
        Runnable win = source.equals("event")
                ? () -> books.inbox.store(books.source(), dispute(Dispute.Status.WON))
                : () -> books.importChargeback(new ReportedRefund("dp", List.of(provider.name), THIRTY, Status.FAILED));
        Runnable loss = () -> store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", 3_000L, false);
        (winFirst ? List.of(win, loss) : List.of(loss, win)).forEach(Runnable::run);

        books.aDayPasses();
        books.lookUp();

        assertThat(books.cases()).containsExactly("report_unconfirmed");
    }

    @Test
    void case_for_unpaid_customer_stays_open() {
        shortfall();

        proposeToAcceptCases();

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void reopened_dismissed_dispute_counts_when_lost_again() {
        for (Dispute.Status status : List.of(Dispute.Status.LOST, Dispute.Status.OPEN)) {
            books.show(dispute(status));
        }
        overrule(Resolution.DISMISS_OUTFLOW, OutflowKind.DISPUTE);

        books.show(dispute(Dispute.Status.LOST));

        assertThat(books.entries()).contains("confirmed 3000");
    }

    @Test
    void second_loss_event_restores_dismissed_dispute() {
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
    void return_under_different_id_is_found_by_idempotency_key() {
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
    void dismissed_refund_stops_send_if_provider_lists_it() {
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
