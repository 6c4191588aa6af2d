package dev.refundfence.app.desk;

import static dev.refundfence.app.support.DeskScene.decide;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The desk's pages and decisions in a real browser, by keyboard only. Bob's browser has no JavaScript. */
@EndToEndTest
@Tag("slow")
class DeskIT {

    private static final Money AMOUNT = new Money(1500, "EUR");
    private static final String SAVE = "Save";
    private static final String SCRIPT = "\"><img src=x onerror=alert(1)><script>alert([[${7*7}]])</script>";

    private static DeskScene scene;
    private static DeskBrowser ann;
    private static DeskBrowser bob;

    @BeforeAll
    static void start() {
        DeskBrowser.assumeInstalled();
        scene = new DeskScene("desk-shop");
        ann = scene.ann();
        bob = scene.bob();
    }

    @AfterAll
    static void stop() {
        if (scene != null) {
            assertThat(scene.shop.differences()).isEmpty();
            ann.close();
            bob.close();
            scene.close();
        }
    }

    @Test
    void a_booking_that_contradicts_the_provider_is_rejected_and_text_from_outside_stays_text() {
        scene.wrongAmount("desk-paid", AMOUNT, SCRIPT);
        pageWith(ann, "desk-paid").assertAccessible().follow("desk-paid");
        assertThat(ann.text())
                .contains("€15.00", "Provider reports another amount", "€15.01", SCRIPT)
                .doesNotContain("has not been paid yet");

        ann.choose("It was paid")
                .type("Provider’s refund id", "re_desk")
                .type("Amount paid", "1,500")
                .type("Evidence", SCRIPT)
                .type("Reason", SCRIPT)
                .press(SAVE)
                .assertAccessible();
        assertThat(ann.text()).contains("Nothing was saved. The amount must be more than zero and look like 1500.00");
        assertThat(ann.page.getByLabel("Evidence").inputValue()).isEqualTo(SCRIPT);
        ann.type("Amount paid", "15").press(SAVE).assertAccessible();
        assertThat(ann.text()).contains("Nothing happens until a second person").doesNotContain("Approve:");
        assertThat(ann.page.locator("main img, main script").count()).isZero();
        assertThat(pageWith(ann, "desk-paid").text())
                .containsPattern("Wait Decision waits for approval Order pay-desk-paid [^€]* yours");
        assertThat(pageWith(bob, "desk-paid").text())
                .contains("Approve Decision waits for approval Order pay-desk-paid");
        assertThat(bob.follow("desk-paid").text())
                .contains("Book €15.00", "Stripe said €15.01", "does not agree with this decision");
        assertThat(bob.open("/desk/many?cause=proposed").text()).contains("Open it to approve it");
        assertThat(bob.page.getByLabel("desk-paid").count()).isZero();

        assertThat(bob.open(scene.page("refund", "desk-paid"))
                        .type("Why you reject it", "Stripe names another refund")
                        .press("Reject")
                        .text())
                .contains("The decision is rejected", "which was rejected");
        scene.rightAmount("desk-paid");
        decide(bob, "Ask the provider again", SAVE);
        scene.shop.awaitState("desk-paid", "succeeded");
        assertThat(scene.shop.booked("desk-paid")).isEqualTo("1500, reserved 0");
    }

    @Test
    void of_two_operators_on_one_refund_the_later_is_shown_what_changed() {
        scene.lowBalance("desk-both", AMOUNT);
        ann.open(scene.page("refund", "desk-both"));
        assertThat(ann.text()).contains("Sends €15.00 to the customer", "Frees €15.00");
        decide(bob.open(scene.page("refund", "desk-both")), "It was not paid", SAVE);

        assertThat(decide(ann, "Send it again", SAVE))
                .contains(
                        "Nothing was saved. The facts changed",
                        "What changed",
                        "Your decision replaces what second-operator proposed");
        assertThat(ann.page.locator(".callout .timeline").innerText())
                .contains("second-operator proposed “It was not paid")
                .doesNotContain("We sent");
        assertThat(ann.page.getByLabel("Evidence").inputValue()).isEqualTo("ticket 4711");

        ann.open(scene.page("refund", "desk-both")).press("Approve: release €15.00");
        assertThat(scene.shop.state("desk-both")).isEqualTo("failed");
        assertThat(scene.moved("desk-both")).isEmpty();

        scene.shop.refunds().request(new NewRefund("desk-anew", "pay-desk-both", new Money(800, "EUR")));
        scene.shop.awaitState("desk-anew", "succeeded");
        assertThat(ann.open(scene.page("refund", "desk-both"))
                        .unfold("Decide")
                        .unfold("Not possible now")
                        .assertAccessible()
                        .text())
                .contains("Possibly paid already", "for desk-anew €8.00", "Not possible now Pay it another way");
        decide(ann, "Both are owed", SAVE);
        bob.open(scene.page("refund", "desk-both")).press("Approve: owe €15.00");
        ann.open(scene.page("refund", "desk-both")).unfold("Record a payment by another way");
        decide(ann, "Pay it another way", SAVE);
        assertThat(bob.open(scene.page("refund", "desk-both"))
                        .press("Approve: close €15.00")
                        .text())
                .contains("Paid another way", "was paid in another way")
                .doesNotContain("Ask for a new refund");
    }

    @Test
    void an_approval_from_a_stale_tab_approves_nothing() {
        scene.lowBalance("desk-stale", AMOUNT);
        decide(bob.open(scene.page("refund", "desk-stale")), "It was not paid", SAVE);
        ann.open(scene.page("refund", "desk-stale"));
        decide(bob.unfold("Propose something else"), "Send it again", SAVE);

        assertThat(ann.press("Approve: release").text())
                .contains("Nothing was approved", "What changed", "Approve: send €15.00");
        assertThat(scene.shop.state("desk-stale")).isEqualTo("manual_review");

        Object form =
                ann.page.evaluate("new URLSearchParams(new FormData(document.querySelector('main form'))).toString()");
        ann.press("Approve: send");
        assertThat(ann.page
                        .request()
                        .post(
                                scene.stack.applicationUrl() + "/desk/approve",
                                RequestOptions.create()
                                        .setHeader("Content-Type", "application/x-www-form-urlencoded")
                                        .setData("" + form))
                        .text())
                .as("a second click")
                .contains("approved and applied");
        scene.shop.awaitState("desk-stale", "succeeded");
        assertThat(scene.moved("desk-stale")).containsExactly(1500L);
    }

    @Test
    void many_are_decided_together_and_one_that_changed_is_left_alone() {
        List.of("desk-many-1", "desk-many-2").forEach(key -> scene.rejectedForNow(key, AMOUNT));
        bob.open("/desk")
                .follow("Decide together for “Needs a fix and a resend")
                .follow("none")
                .toggle("desk-many-1")
                .toggle("desk-many-2");
        decide(ann.open(scene.page("refund", "desk-many-2")), "It was not paid", SAVE);

        assertThat(decide(bob, "Send it again", "Decide the selected"))
                .contains("1 of 2 saved", "desk-many-2 Not saved The facts changed");

        ann.open("/desk/many?cause=proposed&all=false").assertAccessible();
        assertThat(ann.page.getByLabel("desk-many-2").count())
                .as("her own proposal")
                .isZero();
        assertThat(ann.toggle("desk-many-1").press("Approve the selected").text())
                .contains("1 of 1 saved");
        scene.shop.awaitState("desk-many-1", "succeeded");
        assertThat(ann.press("Look again").assertAccessible().text()).contains("Refunded 1", "desk-many-1 Refunded");
        assertThat(bob.page.reload().text()).as("a second click").contains("1 of 2 saved");
        assertThat(scene.moved("desk-many-1")).containsExactly(1500L);
        assertThat(scene.moved("desk-many-2")).isEmpty();
    }

    @Test
    void a_resend_is_not_approved_in_passing_if_its_payment_has_an_equal_refund() {
        scene.refunded("desk-first", AMOUNT, "damaged");
        scene.stripe.rejectNext(DeskScene.atStripe("desk-first"), "\"code\":\"balance_insufficient\"");
        scene.shop.refunds().request(new NewRefund("desk-second", "pay-desk-first", new Money(1500, "EUR")));
        scene.shop.awaitState("desk-second", "manual_review");

        assertThat(decide(bob.open(scene.page("refund", "desk-second")), "Send it again", "and ask for approval"))
                .contains("Check first", "€15.00 of this payment has already gone back", "for desk-first");
        assertThat(ann.open("/desk/many?cause=proposed").text()).contains("Check first: its payment has other refunds");
        assertThat(ann.page.getByLabel("desk-second").isChecked()).isFalse();
    }

    @Test
    void difference_is_refunded_after_already_paid() {
        scene.shop.allowSendsTo("stripe", false);
        try {
            scene.ask("jacket", new Money(3490, "EUR"), "Too small");
            scene.stripe.refundInDashboard(DeskScene.atStripe("jacket"), 3000);
        } finally {
            scene.shop.allowSendsTo("stripe", true);
        }
        scene.shop.awaitState("jacket", "manual_review");
        String page = scene.page("refund", "jacket");
        ann.open("/desk/many?cause=possible_duplicate").assertAccessible();
        assertThat(ann.open(page)
                        .unfold("Cancel this refund")
                        .choose("Already paid")
                        .assertAccessible()
                        .text())
                .contains("€30.00 of this payment has already gone back", "€4.90 less than this refund");
        decide(ann, "Already paid", SAVE);
        bob.open(page).press("Approve: close €34.90");

        ann.open(page)
                .assertAccessible()
                .follow("Refund the difference")
                .press("Refund this payment")
                .assertAccessible();
        String key = ann.type("Reason", "shipping")
                .press("Ask for approval")
                .page
                .url()
                .replaceAll(".*key=", "");
        bob.open(scene.page("approval", key)).press("Approve and send €4.90");

        scene.shop.awaitState(key, "succeeded");
        assertThat(scene.moved("jacket")).containsExactlyInAnyOrder(3000L, 490L);
    }

    @Test
    void other_money_pays_a_refund_and_its_return_is_a_case_of_the_payment() {
        scene.refundedByHand("return-40212", AMOUNT);
        assertThat(ann.open(scene.page("refund", "return-40212"))
                        .assertAccessible()
                        .text())
                .contains("Possibly paid already", "€15.00 Confirmed");

        ann.choose("Already paid");
        decide(ann.assertAccessible(), "Already paid", SAVE);
        assertThat(bob.open(scene.page("refund", "return-40212"))
                        .press("Approve: close €15.00")
                        .text())
                .contains("other money from the same payment has paid it");
        assertThat(scene.moved("return-40212")).containsExactly(1500L);

        scene.stripe.setStatusOfAllRefunds(DeskScene.atStripe("return-40212"), "failed");
        scene.tell("return-40212", "");
        scene.shop.await(
                "a case",
                "return-40212",
                () -> ann.open("/desk?cause=not_paid_after_all").text().contains("return-40212"));
        assertThat(ann.follow("return-40212")
                        .follow("Clear it up")
                        .assertAccessible()
                        .text())
                .contains("Booked as paid, but now in doubt: €15.00", "Does not count");
    }

    @Test
    void a_paused_provider_is_an_alert_and_its_refunds_say_why_they_wait() {
        try {
            bob.open("/desk")
                    .follow("Providers")
                    .type("Reason to pause Stripe", "their outage")
                    .press("Pause Stripe");
            scene.ask("desk-paused", AMOUNT, "too small");
            assertThat(bob.open(scene.page("refund", "desk-paused")).text())
                    .contains("has not been paid yet", "We have paused sending");

            ann.open("/desk").follow("Sends to Stripe are paused").assertAccessible();
            assertThat(ann.text())
                    .contains("second-operator", "their outage")
                    .containsPattern("Stripe Paused.* On their way or held [1-9]");
            bob.open("/desk/providers").type("Reason to resume Stripe", "me too");
            assertThat(ann.type("Reason to resume Stripe", "it is over")
                            .press("Resume Stripe")
                            .text())
                    .contains("have resumed");
            scene.shop.awaitState("desk-paused", "succeeded");

            ann.type("Reason to pause Stripe", "again").press("Pause Stripe");
            assertThat(bob.press("Resume Stripe").text())
                    .as("a stale tab")
                    .contains("Nothing was changed", "Stripe Paused");
        } finally {
            scene.shop.allowSendsTo("stripe", true);
        }
    }

    @Test
    void a_refund_that_a_dispute_holds_is_listed_and_says_so() {
        scene.shop.allowSendsTo("stripe", false);
        try {
            scene.ask("desk-held", AMOUNT, "never came");
            scene.dispute("desk-held", true);
        } finally {
            scene.shop.allowSendsTo("stripe", true);
        }

        assertThat(pageWith(bob, "desk-held").follow("desk-held").text())
                .contains("€15.00 Payment disputed", "so we hold the refund")
                .doesNotContain("What should happen?");

        scene.dispute("desk-held", false);
        scene.shop.awaitState("desk-held", "succeeded");
    }

    @Test
    void a_form_of_a_session_that_ended_saves_nothing_and_the_login_leads_back() {
        scene.wrongAmount("desk-ended", AMOUNT, "late");
        bob.open(scene.page("refund", "desk-ended"));
        scene.sql()
                .sql(
                        "UPDATE SPRING_SESSION SET LAST_ACCESS_TIME = LAST_ACCESS_TIME - 61 * 60000 WHERE PRINCIPAL_NAME = 'second-operator'")
                .update();

        assertThat(decide(bob, "Ask the provider again", SAVE))
                .contains("Your session had ended, so nothing was saved");
        assertThat(scene.shop.state("desk-ended")).isEqualTo("manual_review");

        scene.rightAmount("desk-ended");
        assertThat(decide(bob.enter(scene.stack.operators().second()), "Ask the provider again", SAVE))
                .contains("Your decision is applied");
        scene.shop.awaitState("desk-ended", "succeeded");
    }

    @Test
    void a_viewer_sees_no_button_and_a_forged_form_is_rejected() {
        scene.lowBalance("desk-viewed", AMOUNT);
        try (DeskBrowser viewer = DeskBrowser.withoutJavaScript(scene.stack.applicationUrl())) {
            viewer.logIn(SharedStack.VIEWER).open(scene.page("refund", "desk-viewed"));
            assertThat(viewer.text())
                    .contains("Our balance is too low", "has not been paid yet")
                    .doesNotContain("What should happen?");
            String token = viewer.page.locator("[name=_csrf]").first().inputValue();

            for (String form : List.of(
                    "decide",
                    "approve",
                    "reject",
                    "payment/decide",
                    "providers/topped-up",
                    "many/decide",
                    "many/approve",
                    "many/clear/returned",
                    "providers/pause",
                    "providers/resume")) {
                APIResponse answer = viewer.page
                        .request()
                        .post(
                                scene.stack.applicationUrl() + "/desk/" + form,
                                RequestOptions.create()
                                        .setForm(FormData.create().set("_csrf", token)));
                assertThat(answer.status() + answer.text())
                        .as(form)
                        .startsWith("403")
                        .contains("Your role does not allow this");
            }
            assertThat(viewer.open(scene.page("refund", "guessed")).text()).contains("There is no such refund");
        }
    }

    /** Opens the page of the list that has this entry. Other tests on the shared stack leave older ones. */
    private static DeskBrowser pageWith(DeskBrowser browser, String entry) {
        for (int from = 0; from < 500; from += 50) {
            if (browser.open("/desk?from=" + from).text().contains(entry)) {
                return browser;
            }
        }
        throw new AssertionError("the list has no entry " + entry);
    }
}
