package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.evidence.OutflowLookups;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.refund.RefundState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Changes that an equal total, an earlier report or an accepted case could hide. */
@Tag("service")
@Tag("slow")
class HiddenChangesTest extends ReadablePayment {
    @Test
    void alerts_if_a_successful_refund_becomes_pending_again_during_a_lookup() {
        pends = true;
        long job = books.accept(3_000);
        turn(job);
        var refund = provider.refunds.getFirst();
        refund.status = Status.SUCCEEDED;
        duringLookup = () -> refund.status = Status.PENDING;

        assertThat(turn(job)).isEqualTo("succeeded");
        books.lookUp();

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void outdated_success_webhook_does_not_hide_that_a_refund_is_pending_again() {
        duringSend = () -> {
            var refund = provider.refunds.getFirst();
            var older = provider.event(refund, DashboardProvider.Form.FULL);
            refund.status = Status.PENDING;
            books.tell(provider.event(refund, DashboardProvider.Form.FULL));
            books.tell(older);
        };

        assertThat(turn(books.accept(3_000))).isEqualTo("succeeded");
        books.lookUp();

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void successful_refund_is_rechecked_if_a_slow_lookup_says_it_is_pending() {
        List<OutflowLookups.Claim> slow = new ArrayList<>();
        duringSend = () -> {
            books.tell(provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL));
            // The lookup would otherwise wait for the end of the sender's lease.
            store.rows.execute(
                    "UPDATE refund_jobs SET lease_until = UTC_TIMESTAMP(6) WHERE payment_id = '" + provider.name + "'");
            store.rows.execute(
                    "UPDATE outflows SET next_lookup_at = UTC_TIMESTAMP(6) WHERE payment_id = '" + provider.name + "'");
            long due =
                    store.rows.dueOutflows(StoreFixture.LEDGER, provider.name).getFirst();
            slow.add(books.lookups.claim(due, provider.contract()).orElseThrow());
        };
        assertThat(turn(books.accept(3_000))).isEqualTo("succeeded");
        var refund = provider.refunds.getFirst();
        refund.status = Status.PENDING;

        books.lookups.storeFoundRefund(slow.getFirst(), provider.event(refund, DashboardProvider.Form.FULL));
        books.lookUp();

        assertThat(books.cases()).containsExactly("not_paid_after_all");
    }

    @Test
    void refund_returned_by_the_bank_is_detected_while_looking_up_a_dashboard_refund() {
        long job = books.accept(3_000);
        turn(job);
        provider.refunds.getFirst().status = Status.FAILED;

        refundInDashboard();

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
    }

    @Test
    void expected_refund_total_excludes_a_refund_that_a_webhook_reported_as_failed() {
        turn(books.accept(3_000));
        provider.refunds.getFirst().status = Status.FAILED;
        books.tell(provider.event(provider.refunds.getFirst(), DashboardProvider.Form.FULL));

        turn(books.accept(3_000));

        assertThat(lastQuery.knownRefundedMinor()).isZero();
    }

    @Test
    void dismissing_an_alert_does_not_stop_the_polling_of_a_payment() {
        long job = books.accept(3_000);
        turn(job);
        provider.refunds.getFirst().status = Status.FAILED;
        hint(0);
        PaymentRead answered = answer;
        answer = new PaymentRead.NoResponse(new ProviderOutcome.NotSent("busy"));
        unlisted = 1;
        books.aDayPasses();
        books.lookUp();
        assertThat(books.cases()).containsExactly("payment_unread");
        acceptCases();
        answer = answered;
        unlisted = 0;
        readsAfter(7);

        books.lookUp();

        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
        assertThat(books.lookUp()).isFalse();
    }

    @Test
    void operator_is_alerted_each_time_succeeded_refund_reverts_to_pending() {
        turn(books.accept(3_000));

        for (Status status : List.of(Status.PENDING, Status.SUCCEEDED, Status.PENDING)) {
            provider.refunds.getFirst().status = status;
            hint(0);
            books.lookUp();

            assertThat(books.cases()).hasSize(status == Status.PENDING ? 1 : 0);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"PENDING", "FAILED"})
    void new_refund_waits_while_the_outcome_of_the_previous_refund_is_in_doubt(ReportedRefund.Status reported) {
        turn(books.accept(3_000));
        var first = provider.refunds.getFirst();
        books.tell(provider.event("late", first, reported, DashboardProvider.Form.FULL));
        long second = books.accept(3_000);

        assertThat(turn(second)).isEqualTo("ready");
        first.status = reported;
        books.lookUp();
        assertThat(turn(second)).isEqualTo("succeeded");
    }
}
