package dev.refundfence.app.desk.payment;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.fake.FakeStripe;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The desk and a shop's past: payments that were never registered, and refunds that another system has made. */
@EndToEndTest
@Tag("slow")
class DeskLookupIT {

    private static final String CALLER = "antiques";
    private static final String ID = "Provider payment ID";
    private static final String ORDER = "The shop’s order number (optional)";

    private static DeskScene scene;
    private static DeskBrowser ann;

    @BeforeAll
    static void logIn() {
        DeskBrowser.assumeInstalled();
        scene = new DeskScene(CALLER);
        ann = scene.ann();
    }

    @AfterAll
    static void close() {
        if (ann != null) {
            ann.close();
            scene.close();
        }
    }

    @Test
    void looking_up_a_payment_at_stripe_shows_its_existing_refunds() {
        String payment = "pi_neverregistered";
        String charge = FakeStripe.chargeOf(payment);
        scene.stripe.captureFirstPart(payment, 4_000, 10_000, "eur");
        scene.stripe.refundByOtherSystem(payment, 3_000, Instant.now().minus(Duration.ofDays(200)), false);

        ann.open("/desk/find?q=" + charge).follow("Look up a payment at the provider");
        assertThat(ann.assertAccessible().text()).contains("We cannot look up payments at Adyen");
        assertThat(ann.page.inputValue("#caller"))
                .as("no caller is chosen in advance")
                .isEmpty();
        assertThat(submit(CALLER, "lamp-1"))
                .contains(
                        "now registered for the shop antiques",
                        "Payment lamp-1",
                        "External refunds €30.00 Refundable balance €10.00",
                        "was created on or before");

        scene.stripe.captureMore(payment, 6_000);
        assertThat(ann.press("Update from Stripe").assertAccessible().text())
                .contains("Captured €100.00", "Refundable balance €70.00");
        assertThat(lookUp(charge, "gallery", "vase-1"))
                .contains("already registered for the shop antiques", "Payment lamp-1");

        ann.type("Amount to refund, in EUR", "20").press("Refund this payment").type("Reason", "ticket 7");
        String key = ann.press("Request approval").page.url().replaceAll(".*key=", "");
        try (DeskBrowser bob = scene.bob()) {
            assertThat(bob.open(scene.page("approval", key)).text())
                    .contains("already received €30.00 of this payment", "Shop antiques");
            bob.press("Approve and send €20.00");
        }
        scene.shop.awaitState(key, "succeeded");
        assertThat(scene.stripe.paidOrPendingAmounts(payment)).containsExactly(3_000L, 2_000L);
        assertThat(ann.open("/desk/audit?action=register_payment").text())
                .containsOnlyOnce("antiques, stripe " + charge + " Payment lamp-1 €40.00");
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void payment_is_registered_only_when_lookup_at_provider_succeeds() {
        scene.stripe.capture("pi_lookuptaken", 5_000, "eur");
        scene.stripe.capture("pi_lookuplost", 5_000, "eur");
        scene.stripe.dispute("pi_lookuplost", "lost");
        lookUp("pi_lookuptaken", CALLER, "lamp-2");

        assertThat(lookUp("pi_lookupnone", CALLER, "")).contains("has no captured payment with this ID");
        assertThat(lookUp("pi_lookuplost", CALLER, "lamp-2")).contains("another payment with this order number");
        FormData form = FormData.create().set("provider", "stripe").set("id", "pi_lookuplost");
        assertThat(post(form.set("caller", CALLER))).contains("This form has expired");
        form = FormData.create()
                .set("provider", "stripe")
                .set("id", "pi_lookuplost")
                .set("caller", "nobody");
        assertThat(post(form.set(
                        "_csrf", ann.page.locator("[name=_csrf]").first().inputValue())))
                .contains("Select a provider and a shop");

        ann.open("/desk/new-refund/provider").type(ID, "pi_lookuplost");
        assertThat(submit(CALLER, "")).contains("now registered", "Payment pi_lookuplost", "Chargebacks €50.00");
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void imported_refund_is_shown_as_paid_by_another_system() {
        register("lamp-4", """
                {"provider":"adyen","provider_payment_id":"%s","captured_minor":10000,"currency":"EUR","earlier_refunds":[
                 {"amount_minor":3000,"operation_key":"old-1","provider_refund_id":"unknown","refunded_at":"2020-03-04T05:00:00Z"},
                 {"amount_minor":1000,"operation_key":"old-2","paid_another_way":true},
                 {"amount_minor":500,"provider_refund_id":"unknown"}]}""".formatted(SharedStack.OTHERS.get("adyen").paymentId(7_500_002)));

        assertThat(ann.open(scene.page("refund", "old-1")).text())
                .contains(
                        "so we did not send it",
                        "€30.00 was refunded to you earlier",
                        "The refund was made on 4 Mar 2020",
                        "reported an earlier refund")
                .doesNotContain("We sent", "requested a refund", "Requested by", "Temporal", "local:");
        assertThat(ann.open(scene.page("refund", "old-2")).text()).contains("€10.00 was refunded to you earlier");
        assertThat(ann.follow("lamp-4").text())
                .contains(
                        "Refunded €0.00",
                        "External refunds €45.00 Refundable balance €55.00",
                        "cannot load this payment from Adyen")
                .doesNotContain("Update from", "local:");
        assertThat(ann.open("/desk/find?q=lamp-4&caller=antiques").text())
                .contains("these refunds in EUR €0.00", "Refunded earlier by another system (not included) €40.00");
        assertThat(ann.open("/desk/find?caller=antiques&when=given_back").text())
                .doesNotContain("old-1", "old-2");
    }

    private static String lookUp(String id, String shop, String order) {
        ann.open("/desk/new-refund/provider").type(ID, id);
        return submit(shop, order);
    }

    private static String submit(String shop, String order) {
        return ann.select("Provider", "Stripe")
                .select("Shop", shop)
                .type(ORDER, order)
                .press("Look up and register")
                .text();
    }

    private static String post(FormData form) {
        return ann.page
                .request()
                .post(
                        scene.stack.applicationUrl() + "/desk/new-refund/provider",
                        RequestOptions.create().setForm(form))
                .text();
    }

    private static void register(String payment, String body) {
        var response = IntakeClient.of(scene.stack, CALLER).put("/v1/payments/" + payment, body);
        assertThat(response.status()).as("%s", response).isEqualTo(201);
    }
}
