package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal.Details;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ProviderOutcome.Declined;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SettlementLine;
import dev.refundfence.refund.RefundState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Money that moves while a report about it is lost, repeated or vague. */
@Tag("service")
@Tag("slow")
class MissedProviderReportsTest extends ReadablePayment {

    @Test
    void false_report_of_a_returned_refund_does_not_hide_a_later_true_report() {
        long job = books.accept(3_000);
        turn(job);
        var paid = provider.refunds.getFirst();
        var line = new SettlementLine(1, null, paid.id, THIRTY, SettlementLine.Status.RETURNED);
        books.inbox.store(StoreFixture.LEDGER, provider.name, line);
        books.lookUp();
        assertThat(books.lookUp()).as("the false line is refuted").isFalse();

        paid.status = Status.FAILED;
        books.inbox.store(StoreFixture.LEDGER, provider.name, line);
        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
    }

    @Test
    void payment_is_polled_until_known_refunds_add_up_to_its_refunded_total() {
        hint(3_000);
        confirm(OutflowKind.UNEXPLAINED);
        answer = new PaymentRead.NoResponse(new ProviderOutcome.NotSent("busy"));
        books.lookUp();
        assertThat(books.balance().externalMinor()).isEqualTo(3_000);

        provider.make(null, 3_000).status = Status.FAILED;
        provider.make(null, 2_000);
        answer = shown("EUR", PaymentRead.RefundCoverage.EXPLAINED);
        books.lookUp();

        assertThat(books.balance().externalMinor()).isEqualTo(2_000);
        assertThat(books.lookUp()).isFalse();
        assertThat(decide(Resolution.CONFIRM_OUTFLOW, OutflowKind.UNEXPLAINED))
                .isInstanceOf(ResolutionResult.Rejected.class);
    }

    @Test
    void dashboard_refund_reduces_the_balance_even_if_the_provider_first_denied_it() {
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
    void dashboard_refund_confirmed_by_operators_is_still_verified_with_provider() {
        var pending = provider.make(null, 3_000);
        books.tell(provider.event(pending, DashboardProvider.Form.FULL));
        confirm(OutflowKind.REFUND);
        pending.status = Status.FAILED;

        books.lookUp();

        assertThat(books.entries()).containsExactly("reversed 0");
    }

    @Test
    void one_unanswered_refund_lookup_does_not_block_other_lookups() {
        for (int i = 0; i < 25; i++) {
            var refund = provider.make(null, 100);
            books.tell(provider.event(refund, DashboardProvider.Form.FULL));
            unanswered = refund.id;
        }
        unlisted = 25;

        books.lookupDue();

        assertThat(books.entries()).filteredOn("confirmed 100"::equals).hasSize(24);
    }

    @Test
    void drop_in_the_refunded_total_reveals_that_the_bank_returned_a_refund() {
        long job = books.accept(3_000);
        turn(job);
        provider.refunds.getFirst().status = Status.FAILED;
        provider.make(null, 1_000);

        hint(1_000);
        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
        assertThat(books.balance().refundableMinor()).isEqualTo(9_000);
    }

    @Test
    void declined_refund_is_not_resent_after_a_full_chargeback() {
        rejection = new Declined("balance_insufficient", ReviewReason.FIX_AND_RESEND, false);
        long job = books.accept(3_000);
        assertThat(turn(job)).isEqualTo("manual_review");
        store.rows.backdateSends(job, "2 HOUR");
        store.disputes.reportLoss(StoreFixture.SHOP, provider.name, "cb-1", OnePayment.CAPTURED, false);

        books.resolve(job, Resolution.SEND_AGAIN, Details.NONE);

        assertThat(turn(job)).isEqualTo("paid_another_way");
        assertThat(store.rows.job(job).getFailureCode()).isEqualTo("dispute_lost");
    }

    @Test
    void failure_webhook_is_verified_even_after_operators_confirm_refund_succeeded() {
        long job = books.accept(3_000);
        turn(job);
        provider.refunds.getFirst().status = Status.FAILED;
        books.tell(provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL));
        confirm(OutflowKind.REFUND);

        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
    }

    @Test
    void refund_is_not_sent_if_webhook_arrives_while_fetching_payment() {
        long job = books.accept(3_000);
        duringRead = () -> {
            provider.make(null, 3_000);
            hint(0);
        };

        assertThat(turn(job)).isEqualTo("ready");
        assertThat(provider.refunds).hasSize(1);
    }

    @Test
    void operator_is_alerted_if_succeeded_refund_reverts_to_pending() {
        turn(books.accept(3_000));
        var paid = provider.refunds.getFirst();
        paid.status = Status.PENDING;
        books.tell(provider.event(paid, DashboardProvider.Form.FULL));
        books.lookUp();
        assertThat(books.cases()).containsExactly("not_paid_after_all");

        paid.status = Status.SUCCEEDED;
        books.lookUp();

        assertThat(books.cases()).isEmpty();
    }

    @Test
    void double_refund_alert_stays_open_when_pending_refund_succeeds() {
        long job = books.accept(3_000);
        turn(job);
        change(provider.refunds.getFirst(), Status.PENDING);
        assertThat(books.resolutions.propose(
                        Scope.ALL,
                        store.proposal(
                                job,
                                Resolution.CONFIRM_SUCCEEDED,
                                Details.forConfirmSucceeded(provider.refunds.getFirst().id, null)),
                        Resolutions.DecisionMode.SINGLE))
                .as("booking it again would change nothing")
                .isInstanceOf(ResolutionResult.Rejected.class);
        refundInDashboard();

        change(provider.refunds.getFirst(), Status.SUCCEEDED);

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void refund_confirmed_by_operators_is_polled_until_provider_responds() {
        var refund = provider.make(null, 3_000);
        books.tell(provider.event(refund, DashboardProvider.Form.FULL));
        confirm(OutflowKind.REFUND);
        books.lookUp();
        store.rows.execute("UPDATE outflows SET counted_at = counted_at - INTERVAL 8 DAY WHERE payment_id = '"
                + provider.name + "'");

        unanswered = refund.id;
        assertThat(books.lookUp()).isTrue();
        unanswered = null;
        assertThat(List.of(books.lookUp(), books.lookUp())).containsExactly(true, false);
    }

    @Test
    void alerts_if_a_refund_reported_as_successful_is_actually_pending() {
        long job = books.accept(3_000);
        duringSend = () -> change(provider.refunds.getFirst(), Status.PENDING);
        assertThat(turn(job)).isEqualTo("succeeded");

        books.lookUp();

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void mistyped_refund_id_is_detected_after_long_provider_outage() {
        rejection = new Declined("balance_insufficient", ReviewReason.FIX_AND_RESEND, false);
        long job = books.accept(3_000);
        turn(job);
        unanswered = "mistyped";
        books.resolve(job, Resolution.CONFIRM_SUCCEEDED, Details.forConfirmSucceeded("mistyped", null));
        books.aDayPasses();
        books.lookUp();

        unanswered = null;
        books.lookUp();

        assertThat(books.cases()).containsExactly("report_unconfirmed");
    }

    @Test
    void alerts_if_refund_from_settlement_file_turns_out_to_duplicate_ours() {
        var outside = new DashboardProvider.Refund("re-unlisted", null, 3_000);
        books.importLine(new ReportedRefund(outside.id, List.of(), THIRTY, Status.SUCCEEDED));
        assertThat(turn(books.accept(3_000))).isEqualTo("succeeded");

        provider.refunds.add(outside);
        books.lookUp();

        assertThat(books.cases()).containsExactly("paid_twice");
    }

    @Test
    void refund_in_a_settlement_file_is_matched_to_its_payment_once_the_provider_responds() {
        var outside = provider.make(null, 3_000);
        unanswered = outside.id;
        books.importLine(new ReportedRefund(outside.id, List.of(), THIRTY, Status.SUCCEEDED));
        books.aDayPasses();
        books.lookUp();

        unanswered = null;
        books.lookUp();

        assertThat(books.entries()).containsExactly("confirmed 3000");
    }

    private void change(DashboardProvider.Refund refund, Status status) {
        refund.status = status;
        books.tell(provider.event(refund, DashboardProvider.Form.FULL));
        books.lookUp();
    }
}
