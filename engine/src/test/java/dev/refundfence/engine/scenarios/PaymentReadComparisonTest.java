package dev.refundfence.engine.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.review.rules.ResolutionResult.Obstacle;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.refund.RefundState;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A read of a payment is compared with our books, and counts only if no report has overtaken it. */
@Tag("service")
@Tag("slow")
class PaymentReadComparisonTest extends ReadablePayment {

    @Test
    void new_refund_needs_review_if_a_failed_refund_turns_out_to_have_succeeded() {
        var first = returned();
        first.status = Status.SUCCEEDED;
        long again = books.accept(3_000);

        assertThat(turn(again)).isEqualTo("ready");
        books.lookUp();

        assertThat(turn(again)).isEqualTo("manual_review");
        assertThat(books.cases()).containsExactly("succeeded_after_failed");
        assertThat(provider.refunds).hasSize(1);
    }

    @Test
    void operator_is_alerted_if_a_webhook_cannot_be_verified_for_a_day() {
        var first = returned();
        unanswered = first.id;
        books.tell(provider.event("late", first, Status.SUCCEEDED, DashboardProvider.Form.FULL));
        books.aDayPasses();
        books.lookUp();

        assertThat(books.cases()).containsExactly("report_unconfirmed");
    }

    @Test
    void dashboard_refund_is_rechecked_if_a_webhook_and_the_provider_api_disagree() {
        provider.make(null, 100);
        var doubted = provider.make(null, 200);
        books.tell(provider.event("failed", doubted, Status.FAILED, DashboardProvider.Form.FULL));

        turn(books.accept(3_000));

        assertThat(books.entries()).containsExactlyInAnyOrder("confirmed 100", "reported 200");
        assertThat(store.rows.dueOutflows(StoreFixture.LEDGER, provider.name)).hasSize(1);
    }

    @Test
    void webhook_about_a_finished_refund_does_not_delay_the_next_refund() {
        turn(books.accept(1_000));
        turn(books.accept(1_000));
        duringRead = () -> hint(1_000);

        assertThat(turn(books.accept(1_000))).isEqualTo("succeeded");
        assertThat(store.rows.dueReads(StoreFixture.LEDGER, provider.name)).hasSize(1);
    }

    @Test
    void nothing_is_paid_after_a_webhook_until_the_payment_is_fetched_again() {
        long job = failed();
        hint(0);
        duringRead = () -> hint(0);
        books.outflowCalls.readPaymentIfDueAndGetPause(StoreFixture.LEDGER, StoreFixture.SHOP.value(), provider.name);

        assertTransferIsRejected(job, Obstacle.MAY_BE_PAID);
        rejection = null;
        long again = books.accept(3_000);
        assertThat(turn(again)).isEqualTo("ready");
        assertThat(books.entries()).isEmpty();

        books.lookupDue();
        assertThat(turn(again)).isEqualTo("succeeded");
    }

    /** A refund of 30.00 whose failure the provider has proven. */
    private DashboardProvider.Refund returned() {
        long job = books.accept(3_000);
        turn(job);
        var refund = provider.refunds.getFirst();
        refund.status = Status.FAILED;
        books.tell(provider.event(refund, DashboardProvider.Form.FULL));
        books.lookUp();
        assertThat(store.rows.job(job).getState()).isEqualTo(RefundState.RETURNED);
        return refund;
    }

    /** As at PayPal for a capture without an order: every read is too short, so a request for a read would never end. */
    @Test
    void incomplete_refund_list_from_the_provider_does_not_by_itself_block_a_refund() {
        var query = new PaymentQuery(books.source().provider(), provider.name, provider.name, THIRTY, null, null);

        books.inbox.followUpIncompleteList(
                books.source(), query, List.of(), new PaymentHint(List.of(provider.name), new Money(0, "EUR")));

        assertThat(turn(books.accept(3_000))).isEqualTo("succeeded");
    }
}
