package dev.refundfence.app.desk.review;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Metrics;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Support finds the customers whom the shop has not paid, and refunds them, in a real browser. Money is counted at Stripe. */
@EndToEndTest
@Tag("slow")
class UnpaidCustomersIT {

    private static final String CALLER = "returns";
    private static final Money CAPTURED = new Money(10_000, "EUR");

    private static DeskScene scene;
    private static DeskBrowser ann;
    private static IntakeClient http;

    @BeforeAll
    static void start() {
        DeskBrowser.assumeInstalled();
        scene = new DeskScene(CALLER);
        ann = scene.ann();
        http = IntakeClient.of(scene.stack, CALLER);
    }

    @AfterAll
    static void stop() {
        if (scene != null) {
            ann.close();
            scene.close();
        }
    }

    @Test
    void shops_declined_refund_is_in_the_inbox_and_its_gauge_until_support_refunds_it() {
        scene.stripe.rejectNext(DeskScene.atStripe("rma-901"), "\"code\":\"expired_card\"");
        scene.ask("rma-901", new Money(3_000, "EUR"), "too small");
        scene.shop.awaitState("rma-901", "failed");
        scene.shop.await(
                "the gauge", "rma-901", () -> Metrics.of(scene.stack).sum("refund_inbox_items{kind=\"unpaid\"}") > 0);

        assertThat(ann.open("/desk?cause=unpaid").text()).contains("Customer not fully refunded", "rma-901");
        ann.open(scene.page("refund", "rma-901")).assertAccessible().follow("Create a new refund");
        String form = ann.page.url().substring(scene.stack.applicationUrl().length());
        assertThat(ann.type("Amount to refund, in EUR", "10").press("Refund").text())
                .contains("stays in the inbox");
        assertThat(ann.follow("Back").press("Refund").assertAccessible().text())
                .contains("Refund €30.00?", "The item rma-901 leaves the inbox");
        confirmAndApprove();

        assertThat(scene.moved("rma-901")).containsExactly(3_000L);
        assertThat(ann.open("/desk?cause=unpaid").text()).doesNotContain("rma-901");
        assertThat(ann.open(form).text()).contains("is no longer in the inbox");
    }

    @Test
    void shop_cannot_retry_a_refund_request_that_an_operator_dismissed() {
        var request = new NewRefund("rma-8841", "pay-rma-8841", new Money(3_000, "EUR"));
        assertThat(scene.shop.refunds().request(request)).isInstanceOf(Acceptance.Deferred.class);

        assertThat(ann.open("/desk").text()).contains("1 rejected request: Unknown payment", "rma-8841");
        ann.assertAccessible().search("pay-rma-8841");
        assertThat(ann.assertAccessible().text())
                .contains("rma-8841", "€30.00", "Unknown payment")
                .doesNotContain("No orders or refunds match");

        ann.follow("rma-8841").assertAccessible();
        ann.toggle("rma-8841").type("Reason", "took a voucher").doubleClick("Dismiss");
        assertThat(ann.text()).contains("1 request was dismissed");
        assertThat(ann.page.reload().text()).doesNotContain("was dismissed", "already been dismissed");
        assertThat(ann.open("/desk").text()).doesNotContain("rma-8841");
        assertThat(ann.open("/desk/audit?action=dismiss_request").text()).contains("rma-8841", "took a voucher");
        assertThat(scene.shop.refunds().request(request))
                .isInstanceOfSatisfying(
                        Acceptance.Rejected.class,
                        rejected -> assertThat(rejected.code()).isEqualTo("operation_key_cancelled"));
        scene.capture("rma-8841", CAPTURED);
        scene.shop.refunds().request(request);
        assertThat(scene.shop.state("rma-8841")).isEqualTo("cancelled");
        assertThat(scene.moved("rma-8841")).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void requests_that_reuse_a_key_are_in_the_inbox_and_never_change_its_refund() {
        Set.of("rma-902", "rma-903", "rma-904").forEach(order -> scene.capture(order, CAPTURED));
        scene.shop.refunds().request(new NewRefund("T-8", "pay-rma-902", new Money(1_000, "EUR")));

        assertThat(scene.shop.refunds().request(new NewRefund("T-8", "pay-rma-903", new Money(4_000, "EUR"))))
                .isInstanceOf(Acceptance.Conflict.class);
        assertThat(http.refund("T-8", "pay-rma-904", 2_000, "EUR").brief()).endsWith("operation_key_conflict");

        assertThat(ann.open("/desk").text()).contains("Check first: 2 requests with the ID of another refund");
        assertThat(ann.search("T-8").assertAccessible().text()).contains("pay-rma-903", "€40.00", "pay-rma-904");
        ann.search("pay-rma-903").follow("Create a new refund").press("Refund");
        confirmAndApprove();
        // Other tests' callers have such items too.
        String conflicts = "/desk/rejected?caller=" + CALLER + "&code=operation_key_conflict";
        assertThat(ann.open(conflicts).assertAccessible().text())
                .contains("pay-rma-904")
                .doesNotContain("pay-rma-903");
        assertThat(ann.text()).contains("is not changed or cancelled").doesNotContain("cancels it permanently");
        assertThat(ann.toggle("T-8")
                        .type("Reason", "a test order")
                        .press("Dismiss")
                        .text())
                .contains("1 request was dismissed");

        assertThat(ann.open(conflicts).text()).doesNotContain("pay-rma-904");
        scene.shop.awaitState("T-8", "succeeded");
        assertThat(scene.moved("rma-902")).containsExactly(1_000L);
        assertThat(scene.moved("rma-903")).containsExactly(4_000L);
        assertThat(scene.moved("rma-904")).isEmpty();
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void double_click_says_check_first_and_is_marked_as_possibly_settled() {
        scene.capture("rma-905", CAPTURED);
        String body = """
                {"payment_id":"pay-rma-905","amount_minor":2500,"currency":"EUR","seen_refundable_minor":10000}""";
        http.post("/v1/refunds", "click-1", body);
        assertThat(http.post("/v1/refunds", "click-2", body).brief()).endsWith("balance_changed");
        scene.shop.awaitState("click-1", "succeeded");

        assertThat(ann.open("/desk?cause=balance_changed").assertAccessible().text())
                .contains("Check first: the balance had changed", "Possibly settled", "click-2");
        assertThat(ann.open(scene.page("refund", "click-2")).assertAccessible().text())
                .contains("A double click causes this too", "customer may have this money already");
        ann.follow("Mark as handled").type("Reason", "double click").doubleClick("Mark as handled");
        assertThat(ann.text()).contains("1 selected item was handled.");
        assertThat(ann.page.reload().text()).doesNotContain("was handled", "already been dealt with");

        assertThat(ann.open("/desk?cause=balance_changed").text()).doesNotContain("click-2");
        assertThat(scene.moved("rma-905")).containsExactly(2_500L);
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void request_that_waits_for_the_provider_is_not_called_rejected_and_leaves_when_it_is_accepted() {
        scene.capture("rma-906", CAPTURED);
        String body = """
                {"payment_id":"pay-rma-906","all":true,"currency":"EUR"}""";
        scene.stripe.failAtGateway(request -> request.path().contains(DeskScene.atStripe("rma-906")));
        try {
            assertThat(http.post("/v1/refunds", "rma-906", body).brief()).endsWith("provider_unavailable");
        } finally {
            scene.stripe.failAtGateway(_ -> false);
        }

        assertThat(ann.open("/desk")
                        .assertAccessible()
                        .follow("1 request is not accepted yet")
                        .assertAccessible()
                        .text())
                .contains("Waiting for the provider", "No money has been sent yet", "rma-906")
                .doesNotContainIgnoringCase("rejected");

        http.post("/v1/refunds", "rma-906", body);
        scene.shop.awaitState("rma-906", "succeeded");
        assertThat(ann.open("/desk").text()).doesNotContain("rma-906");
    }

    /** The conflict's key has no refund yet, because the key's first request waits for the provider. */
    @Test
    @Tag("long")
    @Tag("desk")
    void conflict_is_shown_and_dismissing_it_leaves_the_waiting_request_alone() {
        scene.capture("rma-951", CAPTURED);
        scene.capture("rma-952", CAPTURED);
        scene.stripe.failAtGateway(request -> request.path().contains(DeskScene.atStripe("rma-951")));
        try {
            assertThat(scene.shop.refunds().request(NewRefund.remainingBalance("W-8", "pay-rma-951", "EUR")))
                    .isInstanceOf(Acceptance.Deferred.class);
            assertThat(scene.shop.refunds().request(new NewRefund("W-8", "pay-rma-952", new Money(4_000, "EUR"))))
                    .isInstanceOf(Acceptance.Conflict.class);

            assertThat(ann.search("W-8").text()).contains("pay-rma-951", "pay-rma-952", "€40.00");
            assertThat(ann.open("/desk")
                            .follow("Check first: 1 request with")
                            .unfold("Error message")
                            .text())
                    .contains("pay-rma-952", "which is waiting for the provider");
            assertThat(ann.toggle("W-8")
                            .type("Reason", "a test order")
                            .press("Dismiss")
                            .text())
                    .contains("1 request was dismissed");
        } finally {
            scene.stripe.failAtGateway(_ -> false);
        }

        scene.shop.await("the refund", "W-8", () -> !scene.moved("rma-951").isEmpty());
        scene.shop.awaitState("W-8", "succeeded");
        assertThat(scene.moved("rma-951")).containsExactly(10_000L);
        assertThat(scene.moved("rma-952")).isEmpty();
    }

    private static void confirmAndApprove() {
        ann.type("Reason", "ticket 4711").press("Request approval");
        String key = ann.page.url().replaceFirst(".*key=(desk-[0-9a-f]+).*", "$1");
        try (DeskBrowser bob = scene.bob()) {
            bob.open(scene.page("approval", key)).press("Approve");
        }
        scene.shop.awaitState(key, "succeeded");
    }
}
