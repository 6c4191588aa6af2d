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
    void decision_is_validated_and_then_waits_for_a_second_operator() {
        scene.wrongAmount("desk-paid", AMOUNT, SCRIPT);
        pageWith(ann, "desk-paid").assertAccessible().follow("desk-paid");
        assertThat(ann.text())
                .contains("€15.00", "Provider reports a different amount", "€15.01", SCRIPT)
                .doesNotContain("has not been refunded");

        ann.choose("Mark as refunded")
                .type("Provider refund ID", "re_desk")
                .type("Amount refunded", "1,500")
                .type("Evidence", SCRIPT)
                .type("Reason", SCRIPT)
                .press(SAVE)
                .assertAccessible();
        assertThat(ann.text()).contains("Nothing was saved. Enter an amount greater than zero, such as 1500.00");
        assertThat(ann.page.getByLabel("Evidence").inputValue()).isEqualTo(SCRIPT);
        ann.type("Amount refunded", "15").press(SAVE).assertAccessible();
        assertThat(ann.text())
                .contains("It takes effect when someone else approves it")
                .doesNotContain("Approve:");
        assertThat(ann.page.locator("main img, main script").count()).isZero();
        assertThat(pageWith(ann, "desk-paid").text())
                .containsPattern("Wait Decision awaiting approval Order pay-desk-paid [^€]* proposed by you");
        assertThat(pageWith(bob, "desk-paid").text())
                .contains("Approve Decision awaiting approval Order pay-desk-paid");
        assertThat(bob.follow("desk-paid").text())
                .contains(
                        "Mark €15.00 as refunded",
                        "Reported by Stripe €15.01",
                        "This decision conflicts with the provider’s latest report");
        assertThat(bob.open("/desk/many?cause=proposed").text()).contains("Open this decision to approve it");
        assertThat(bob.page.getByLabel("desk-paid").count()).isZero();

        assertThat(bob.open(scene.page("refund", "desk-paid"))
                        .type("Reason for rejecting", "Stripe names another refund")
                        .press("Reject")
                        .text())
                .contains("Decision rejected", "rejected “Mark as refunded”. Stripe names another refund");
        scene.rightAmount("desk-paid");
        decide(bob, "Check with the provider again", SAVE);
        scene.shop.awaitState("desk-paid", "succeeded");
        assertThat(scene.shop.booked("desk-paid")).isEqualTo("1500, reserved 0");
    }

    @Test
    void decision_is_not_saved_if_another_operator_decided_first() {
        scene.lowBalance("desk-both", AMOUNT);
        ann.open(scene.page("refund", "desk-both"));
        assertThat(ann.text()).contains("Sends €15.00 to the customer", "€15.00 can be refunded again");
        decide(bob.open(scene.page("refund", "desk-both")), "Mark as failed", SAVE);

        assertThat(decide(ann, "Send the refund again", SAVE))
                .contains(
                        "Nothing was saved. The refund or payment changed",
                        "What changed",
                        "second-operator has already proposed");
        assertThat(ann.page.locator(".callout .timeline").innerText())
                .contains("second-operator proposed “Mark as failed")
                .doesNotContain("We sent");
        assertThat(ann.page.getByLabel("Evidence").inputValue()).isEqualTo("ticket 4711");

        ann.open(scene.page("refund", "desk-both")).press("Approve: record €15.00 as not refunded");
        assertThat(scene.shop.state("desk-both")).isEqualTo("failed");
        assertThat(scene.moved("desk-both")).isEmpty();

        scene.shop.refunds().request(new NewRefund("desk-anew", "pay-desk-both", new Money(800, "EUR")));
        scene.shop.awaitState("desk-anew", "succeeded");
        assertThat(ann.open(scene.page("refund", "desk-both"))
                        .unfold("Decide")
                        .unfold("Unavailable options")
                        .assertAccessible()
                        .text())
                .contains(
                        "Possibly refunded already",
                        "for the refund desk-anew €8.00",
                        "Unavailable options Refund by manual payout");
        decide(ann, "Still owed", SAVE);
        bob.open(scene.page("refund", "desk-both")).press("Approve: confirm that €15.00 is still owed");
        ann.open(scene.page("refund", "desk-both")).unfold("Record a manual payout");
        decide(ann, "Refund by manual payout", SAVE);
        assertThat(bob.open(scene.page("refund", "desk-both"))
                        .press("Approve: mark €15.00 as refunded another way")
                        .text())
                .contains("Refunded another way", "was refunded to you another way")
                .doesNotContain("Create a new refund");
    }

    @Test
    void approving_an_outdated_decision_has_no_effect() {
        scene.lowBalance("desk-stale", AMOUNT);
        decide(bob.open(scene.page("refund", "desk-stale")), "Mark as failed", SAVE);
        ann.open(scene.page("refund", "desk-stale"));
        decide(bob.unfold("Propose a different decision"), "Send the refund again", SAVE);

        assertThat(ann.press("Approve: record €15.00 as not refunded").text())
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
    void bulk_decision_skips_refund_that_changed_after_page_loaded() {
        List.of("desk-many-1", "desk-many-2").forEach(key -> scene.rejectedForNow(key, AMOUNT));
        bob.open("/desk")
                .follow("Review in bulk for “Fix a problem, then resend")
                .press("Select none")
                .toggle("desk-many-1")
                .toggle("desk-many-2");
        decide(ann.open(scene.page("refund", "desk-many-2")), "Mark as failed", SAVE);

        assertThat(decide(bob, "Send the refund again", "Apply to selected"))
                .contains("1 of 2 decisions saved", "desk-many-2 Not saved The refund or payment changed");

        ann.open("/desk/many?cause=proposed").press("Select none").assertAccessible();
        assertThat(ann.page.getByLabel("desk-many-2").count())
                .as("her own proposal")
                .isZero();
        assertThat(ann.toggle("desk-many-1").press("Approve selected").text()).contains("1 of 1 decisions saved");
        scene.shop.awaitState("desk-many-1", "succeeded");
        assertThat(ann.press("Refresh").assertAccessible().text()).contains("Refunded 1", "desk-many-1 Refunded");
        assertThat(bob.page.reload().text()).as("a second click").contains("1 of 2 decisions saved");
        assertThat(scene.moved("desk-many-1")).containsExactly(1500L);
        assertThat(scene.moved("desk-many-2")).isEmpty();
    }

    @Test
    void bulk_approval_form_does_not_preselect_possible_duplicate_refund() {
        scene.refunded("desk-first", AMOUNT, "damaged");
        scene.stripe.rejectNext(DeskScene.atStripe("desk-first"), "\"code\":\"balance_insufficient\"");
        scene.shop.refunds().request(new NewRefund("desk-second", "pay-desk-first", new Money(1500, "EUR")));
        scene.shop.awaitState("desk-second", "manual_review");

        assertThat(decide(
                        bob.open(scene.page("refund", "desk-second")), "Send the refund again", "and request approval"))
                .contains("Check first", "already received €15.00 back from this payment", "for the refund desk-first");
        assertThat(ann.open("/desk/many?cause=proposed").text()).contains("Check first: the payment has other refunds");
        assertThat(ann.page.getByLabel("desk-second").isChecked()).isFalse();
    }

    @Test
    void operator_can_refund_the_rest_after_a_partial_dashboard_refund() {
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
                        .choose("Already refunded another way")
                        .assertAccessible()
                        .text())
                .contains("already received €30.00 back from this payment", "do not cover €4.90 of this refund");
        decide(ann, "Already refunded another way", SAVE);
        bob.open(page).press("Approve: mark €34.90 as refunded another way");

        ann.open(page)
                .assertAccessible()
                .follow("Refund the difference")
                .press("Refund this payment")
                .assertAccessible();
        String key = ann.type("Reason", "shipping")
                .press("Request approval")
                .page
                .url()
                .replaceAll(".*key=", "");
        bob.open(scene.page("approval", key)).press("Approve and send €4.90");

        scene.shop.awaitState(key, "succeeded");
        assertThat(scene.moved("jacket")).containsExactlyInAnyOrder(3000L, 490L);
    }

    @Test
    void operators_are_alerted_if_a_dashboard_refund_that_replaced_our_refund_fails() {
        scene.refundedByHand("return-40212", AMOUNT);
        assertThat(ann.open(scene.page("refund", "return-40212"))
                        .assertAccessible()
                        .text())
                .contains("Possibly refunded already", "€15.00 Confirmed");

        ann.choose("Already refunded another way");
        decide(ann.assertAccessible(), "Already refunded another way", SAVE);
        assertThat(bob.open(scene.page("refund", "return-40212"))
                        .press("Approve: mark €15.00 as refunded another way")
                        .text())
                .contains("payouts for the same purchase covered it");
        assertThat(scene.moved("return-40212")).containsExactly(1500L);

        scene.stripe.setStatusOfAllRefunds(DeskScene.atStripe("return-40212"), "failed");
        scene.tell("return-40212", "");
        scene.shop.await(
                "a case",
                "return-40212",
                () -> ann.open("/desk?cause=not_paid_after_all").text().contains("return-40212"));
        assertThat(ann.follow("return-40212").text()).contains("Not refunded after all", "decide again below");
        assertThat(ann.follow("View the payment").assertAccessible().text())
                .contains("Recorded as refunded, but possibly unpaid: €15.00", "Not subtracted from balance");
    }

    @Test
    void desk_shows_alert_and_reason_when_provider_is_paused() {
        try {
            bob.open("/desk")
                    .follow("Providers")
                    .type("Reason to pause Stripe", "their outage")
                    .press("Pause Stripe");
            scene.ask("desk-paused", AMOUNT, "too small");
            assertThat(bob.open(scene.page("refund", "desk-paused")).text())
                    .contains("has not been refunded to you yet", "We have temporarily paused refunds");

            ann.open("/desk").follow("Refunds to Stripe are paused").assertAccessible();
            assertThat(ann.text())
                    .contains("second-operator", "their outage")
                    .containsPattern("Stripe Paused.* Scheduled, pending or on hold [1-9]");
            bob.open("/desk/providers").type("Reason to resume Stripe", "me too");
            assertThat(ann.type("Reason to resume Stripe", "it is over")
                            .press("Resume Stripe")
                            .text())
                    .contains("has resumed");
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
    void refund_page_explains_that_a_dispute_is_holding_the_refund() {
        scene.shop.allowSendsTo("stripe", false);
        try {
            scene.ask("desk-held", AMOUNT, "never came");
            scene.dispute("desk-held", true);
        } finally {
            scene.shop.allowSendsTo("stripe", true);
        }

        assertThat(pageWith(bob, "desk-held").follow("desk-held").text())
                .contains("€15.00 Payment disputed", "so the refund is on hold")
                .doesNotContain("What do you want to do?");

        scene.dispute("desk-held", false);
        scene.shop.awaitState("desk-held", "succeeded");
    }

    @Test
    void form_submitted_after_session_expiry_is_not_saved() {
        scene.wrongAmount("desk-ended", AMOUNT, "late");
        bob.open(scene.page("refund", "desk-ended"));
        scene.sql()
                .sql(
                        "UPDATE SPRING_SESSION SET LAST_ACCESS_TIME = LAST_ACCESS_TIME - 61 * 60000 WHERE PRINCIPAL_NAME = 'second-operator'")
                .update();

        assertThat(decide(bob, "Check with the provider again", SAVE))
                .contains("Your session expired, so nothing was saved");
        assertThat(scene.shop.state("desk-ended")).isEqualTo("manual_review");

        scene.rightAmount("desk-ended");
        assertThat(decide(bob.enter(scene.stack.operators().second()), "Check with the provider again", SAVE))
                .contains("Your decision has been applied");
        scene.shop.awaitState("desk-ended", "succeeded");
    }

    @Test
    void read_only_user_cannot_submit_forms() {
        scene.lowBalance("desk-viewed", AMOUNT);
        try (DeskBrowser viewer = DeskBrowser.withoutJavaScript(scene.stack.applicationUrl())) {
            viewer.logIn(SharedStack.VIEWER).open(scene.page("refund", "desk-viewed"));
            assertThat(viewer.text())
                    .contains("Our provider balance is too low", "has not been refunded to you yet")
                    .doesNotContain("What do you want to do?");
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
            assertThat(viewer.open(scene.page("refund", "guessed")).text()).contains("Refund not found");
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
