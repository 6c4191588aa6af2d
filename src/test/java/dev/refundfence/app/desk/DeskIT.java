package dev.refundfence.app.desk;

import static dev.refundfence.app.support.DeskScene.decide;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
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
