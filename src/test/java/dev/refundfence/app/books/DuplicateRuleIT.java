package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorClient;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.review.Reviews;
import dev.refundfence.http.webhook.Receiver;
import dev.refundfence.services.StackOperators.Operator;
import dev.refundfence.services.Waits;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/**
 * The rules of docs/explanation/duplicates.md in the running application, at Stripe and at Adyen. Each scenario checks the provider's
 * count, what the shop is told, and the operators' inbox. Payments are of 100.00 EUR unless a test says otherwise.
 */
@EndToEndTest
@Tag("slow")
class DuplicateRuleIT {

    private static final String REFUND = "return";
    private static final OperatorProbe OPERATORS = new OperatorProbe(SharedStack.STACK);
    private static final Operator SUPPORT = SharedStack.STACK.operators().first();
    private static final Operator APPROVER = SharedStack.STACK.operators().second();
    private static DeskClient desk;

    @AutoClose
    private static final Shop SHOP = Shop.at(SharedStack.STACK, Purchase.CALLER);

    @Autowired
    private WorkList workList;

    @BeforeAll
    static void logIn() {
        desk = DeskClient.of(SharedStack.STACK, SUPPORT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "adyen"})
    void refund_needs_review_after_a_dashboard_refund_of_a_similar_amount(String provider) {
        Purchase purchase = Purchase.at(provider);
        refundInDashboard(purchase, 3_000);
        purchase.rows().age(Duration.ofDays(2));

        purchase.ask(REFUND, 3_490);

        assertPossibleDuplicate(purchase);
        assertThat(paid(purchase)).containsExactly(3_000L);

        Purchase.approve(purchase.propose(REFUND, "already_paid", ""));
        assertThat(inbox(purchase)).containsExactly("unpaid");
        refundAtDesk(purchase, 490);

        assertShopIsTold(purchase, "paid_another_way");
        assertThat(paid(purchase)).containsExactly(3_000L, 490L);
        assertThat(inbox(purchase)).as("until it is marked as handled").containsExactly("unpaid");
    }

    @ParameterizedTest
    @CsvSource({"stripe, needs_response, lost", "adyen, CHARGEBACK, SECOND_CHARGEBACK"})
    void losing_a_small_dispute_does_not_prevent_a_much_larger_refund(String provider, String open, String lost) {
        Purchase purchase = Purchase.at(provider, 20_000);
        purchase.fake().limitDisputeTo(purchase.id(), 2_000);
        purchase.reportDispute(open);
        purchase.ask(REFUND, 15_000);
        assertHeld(purchase);
        purchase.rows().age(Duration.ofDays(30));

        purchase.reportDispute(lost);
        awaitPayout(purchase, purchase.key(REFUND), 15_000);

        assertShopIsTold(purchase, "succeeded");
        assertThat(paid(purchase)).containsExactly(15_000L);
        assertThat(purchase.payment().text("refundable_minor")).isEqualTo("3000");
        assertThat(inbox(purchase)).isEmpty();
    }

    /** Stripe documents {@code charge_disputed} for a charge that was charged back, and does not say whether a part is enough. */
    @Test
    void refund_that_stripe_declines_after_partial_chargeback_needs_review() {
        Purchase purchase = Purchase.at("stripe", 20_000);
        SharedStack.STRIPE.rejectAlways(purchase.id(), "\"code\":\"charge_disputed\"");
        purchase.fake().limitDisputeTo(purchase.id(), 2_000);
        purchase.reportDispute("needs_response");
        purchase.ask(REFUND, 15_000);

        purchase.reportDispute("lost");
        purchase.awaitDecision(REFUND, Duration.ofMinutes(1));

        assertShopIsTold(purchase, "manual_review");
        assertThat(inbox(purchase)).containsExactly("payment_disputed");
        assertThat(paid(purchase)).isEmpty();

        purchase.await("the end of all lookups", () -> OPERATORS.inProgress(Purchase.CALLER, purchase.id()) == 0);
        Purchase.approve(purchase.propose(REFUND, "confirm_nothing_moved", ""));
        Purchase.approve(purchase.propose(REFUND, "paid_another_way", ""));

        assertShopIsTold(purchase, "paid_another_way");
        assertThat(purchase.payment().text("refundable_minor")).isEqualTo("3000");
        assertThat(inbox(purchase)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "adyen"})
    void refund_can_be_cancelled_even_before_its_request_arrives(String provider) {
        Purchase purchase = Purchase.at(provider);

        assertThat(purchase.cancel(REFUND).brief()).isEqualTo("200 cancelled");
        assertThat(purchase.request(REFUND, 3_000).brief()).isEqualTo("200 cancelled");

        assertShopIsTold(purchase, "cancelled");
        purchase.rows().awaitNothingScheduled();
        assertThat(paid(purchase)).isEmpty();
        assertThat(purchase.payment().text("refundable_minor")).isEqualTo("10000");
        assertThat(inbox(purchase)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"stripe, dashboard", "stripe, desk", "adyen, dashboard", "adyen, desk"})
    void refund_waiting_for_funds_is_not_resent_if_customer_was_refunded_meanwhile(String provider, String replacedAt) {
        Purchase purchase = Purchase.at(provider);
        purchase.fake().simulateLowBalance(purchase.id());
        purchase.ask(REFUND, 3_000);
        if (provider.equals("adyen")) {
            // Adyen accepts every request, and declines it by webhook.
            purchase.await(
                    "the send", () -> !purchase.fake().refundIds(purchase.id()).isEmpty());
            purchase.deliverLastEvent();
        }
        purchase.awaitDecision(REFUND);
        assertThat(purchase.refund(REFUND).text("review_reason")).isEqualTo("insufficient_balance");

        purchase.fake().topUp(purchase.id());
        if (replacedAt.equals("desk")) {
            refundAtDesk(purchase, 3_000);
        } else {
            refundInDashboard(purchase, 3_000);
        }
        Response toppedUp =
                OPERATORS.post(APPROVER, "/low-balances/" + provider + "/topped-up", "{\"reason\":\"transfer 7\"}");
        assertThat(toppedUp.status()).as("%s", toppedUp.body()).isEqualTo(200);

        purchase.await(
                "the end of the wait for funds",
                () -> !purchase.refund(REFUND).text("review_reason").equals("insufficient_balance"));
        assertPossibleDuplicate(purchase);
        assertThat(paid(purchase)).containsExactly(3_000L);

        Purchase.approve(purchase.propose(REFUND, "already_paid", ""));

        assertShopIsTold(purchase, "paid_another_way");
        assertThat(inbox(purchase)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"stripe, needs_response, won", "adyen, CHARGEBACK, ISSUER_RESPONSE_TIMEFRAME_EXPIRED"})
    void operator_can_cancel_refund_waiting_for_dispute_to_end(String provider, String open, String won) {
        Purchase purchase = Purchase.at(provider);
        purchase.reportDispute(open);
        purchase.ask(REFUND, 3_000);
        assertHeld(purchase);

        // Support has given the customer a voucher instead.
        Response cancel =
                OPERATORS.post(SUPPORT, "/refunds/" + Purchase.CALLER + "/" + purchase.key(REFUND) + "/cancel", "");
        assertThat(cancel.status()).as("%s", cancel.body()).isEqualTo(200);
        purchase.rows().age(Duration.ofDays(30));
        purchase.reportDispute(won);

        assertShopIsTold(purchase, "cancelled");
        purchase.rows().awaitNothingScheduled();
        assertThat(purchase.payment().text("disputed")).isEqualTo("false");
        assertThat(paid(purchase)).isEmpty();
        assertThat(inbox(purchase)).isEmpty();
    }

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

    /** One operator fills in the desk's refund dialog and another approves. Returns when the refund has succeeded. */
    private static void refundAtDesk(Purchase purchase, long minor) {
        String key = "desk-" + UUID.randomUUID().toString().replace("-", "").substring(0, 16);
        String dialog = "/desk/payment/refund?caller=%s&id=%s&key=%s&amount=%s"
                .formatted(Purchase.CALLER, purchase.id(), key, Purchase.amount(minor));
        assertThat(desk.open(dialog)
                        .send("/desk/payment/refund", "reason", "ticket 7")
                        .text())
                .contains("Refund created");

        Response approval = OperatorClient.of(SharedStack.STACK, APPROVER)
                .approveAsShown("/operator/v1/refunds/" + Purchase.CALLER + "/" + key);
        assertThat(approval.status()).as("%s", approval.body()).isEqualTo(200);
        awaitPayout(purchase, key, minor);
    }

    /** Waits until the provider has paid this amount, delivers its webhook, and waits until the refund has succeeded. */
    private static void awaitPayout(Purchase purchase, String key, long minor) {
        purchase.await("the send", () -> paid(purchase).contains(minor));
        purchase.deliverLastEvent();
        purchase.await(
                "the success",
                () -> Purchase.SHOP.get("/v1/refunds/" + key).text("state").equals("succeeded"));
    }

    private void assertPossibleDuplicate(Purchase purchase) {
        purchase.awaitDecision(REFUND);
        assertShopIsTold(purchase, "manual_review");
        assertThat(purchase.refund(REFUND).text("review_reason")).isEqualTo("possible_duplicate");
        assertThat(inbox(purchase)).containsExactly("possible_duplicate");
    }

    private void assertHeld(Purchase purchase) {
        assertThat(purchase.refund(REFUND).text("pending_reason")).startsWith("held: the payment is disputed");
        assertThat(inbox(purchase)).containsExactly("held_disputed");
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
