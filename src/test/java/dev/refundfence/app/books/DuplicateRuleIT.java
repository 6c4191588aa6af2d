package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.services.Waits;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** The rule of docs/explanation/duplicates.md in the running application, at Stripe and at Adyen. Payments are of 100.00 EUR. */
@EndToEndTest
@Tag("slow")
class DuplicateRuleIT {

    private static final String REFUND = "return";

    @AutoClose
    private static final Shop SHOP = Shop.at(SharedStack.STACK, Purchase.CALLER);

    @Autowired
    private WorkList workList;

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "adyen"})
    void refund_already_paid_in_provider_dashboard_is_not_reported_as_failed(String provider) {
        Purchase purchase = Purchase.at(provider);
        refundInDashboard(purchase, 3_000);
        purchase.ask(REFUND, 3_000);
        assertPossibleDuplicate(purchase);

        Purchase.approve(purchase.propose(REFUND, "already_paid", ""));

        assertShopIsTold(purchase, "paid_another_way");
        assertThat(purchase.refund(REFUND).text("failure_code")).isEqualTo("already_paid");
        Waits.await()
                .untilAsserted(() -> assertThat(deliveredEvents(purchase))
                        .containsOnly("refund.accepted", "refund.manual_review", "refund.paid_another_way"));
        assertThat(purchase.request(REFUND, 3_000).brief()).isEqualTo("200 paid_another_way");
        assertThat(paid(purchase)).containsExactly(3_000L);
        assertThat(inbox(purchase)).isEmpty();
    }

    private static void refundInDashboard(Purchase purchase, long minor) {
        purchase.fake().refundInDashboard(purchase.id(), minor);
        purchase.deliverLastEvent();
    }

    private void assertPossibleDuplicate(Purchase purchase) {
        purchase.awaitDecision(REFUND);
        assertShopIsTold(purchase, "manual_review");
        assertThat(purchase.refund(REFUND).text("review_reason")).isEqualTo("possible_duplicate");
        assertThat(inbox(purchase)).containsExactly("possible_duplicate");
    }

    /** The shop reads this state, and the refund's newest event says the same. */
    private static void assertShopIsTold(Purchase purchase, String state) {
        assertThat(purchase.state(REFUND)).as(purchase.summary()).isEqualTo(state);
        assertThat(SHOP.events(purchase.key(REFUND))).endsWith("refund." + state);
    }

    /** The provider's count: each refund that it has paid or is paying, whoever made it. */
    private static List<Long> paid(Purchase purchase) {
        return purchase.fake().paidOrPendingAmounts(purchase.id());
    }

    private static List<String> deliveredEvents(Purchase purchase) {
        return SharedStack.RECEIVER.arrivals.stream()
                .filter(arrival -> arrival.body().contains('"' + purchase.key(REFUND) + '"'))
                .map(Receiver.Arrival::json)
                .map(event -> event.path("type").asString())
                .toList();
    }

    /** The reason of each entry that the desk's inbox lists for this payment. */
    private List<String> inbox(Purchase purchase) {
        return workList.page(Scope.ALL, null, WorkList.SortOrder.AGE, 0, Reviews.MAX_PAGE_SIZE).stream()
                .filter(entry -> entry.paymentId().equals(purchase.id()))
                .map(entry -> entry.reason())
                .toList();
    }
}
