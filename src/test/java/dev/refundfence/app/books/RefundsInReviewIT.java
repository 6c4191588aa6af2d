package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.TestSql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** News about a payment of 100.00 ends the reviews of its refunds without an operator. */
@EndToEndTest
@Tag("slow")
class RefundsInReviewIT {

    @Test
    void refund_blocked_by_a_dashboard_refund_is_sent_when_the_dashboard_refund_fails() {
        Purchase purchase = inReviewBesideDashboardRefund();

        purchase.fake().failAllRefunds(purchase.id());
        purchase.deliverLastEvent();
        purchase.await("the return", () -> outflows(purchase, "state <> 'reversed'") == 0);

        assertThat(purchase.state("waits")).isNotEqualTo("manual_review");
        purchase.await("the send", () -> purchase.paid() > 0);
        purchase.assertPaidOnce(5_000);
    }

    @Test
    void unsent_refund_in_review_can_be_cancelled() {
        Purchase purchase = inReviewBesideDashboardRefund();

        var answer = purchase.cancel("waits");

        assertThat(purchase.state("waits")).as("%s", answer.body()).isEqualTo("cancelled");
        purchase.assertPaidOnce(7_000);
    }

    private static Purchase inReviewBesideDashboardRefund() {
        Purchase purchase = Purchase.at("stripe");
        purchase.fake().refundInDashboard(purchase.id(), 7_000);
        purchase.ask("waits", 5_000);
        purchase.awaitDecision("waits");
        assertThat(purchase.refund("waits").text("review_reason")).isEqualTo("exceeds_refundable");
        return purchase;
    }

    private static int outflows(Purchase purchase, String condition) {
        return TestSql.owner(SharedStack.STACK)
                .sql("SELECT COUNT(*) FROM outflows WHERE payment_id = ? AND " + condition)
                .param(purchase.id())
                .query(Integer.class)
                .single();
    }
}
