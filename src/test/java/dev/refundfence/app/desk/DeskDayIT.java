package dev.refundfence.app.desk;

import static dev.refundfence.app.support.DeskScene.decide;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.ColorScheme;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import com.microsoft.playwright.options.SelectOption;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.services.Instance;
import dev.refundfence.services.StackOperators.Operator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** A day at the desk, from an empty list to an empty list. It takes the pictures of docs/how-to/desk.md. */
@EndToEndTest
@Tag("long")
@Tag("desk")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DeskDayIT {

    private static final Money AMOUNT = new Money(8990, "EUR");

    private static DeskScene scene;
    private static DeskBrowser ann;
    private static DeskBrowser bob;

    @BeforeAll
    static void start() {
        DeskBrowser.assumeInstalled();
        scene = new DeskScene("web-shop");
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
    @Order(1)
    void an_open_page_is_told_of_a_change_and_does_not_move() {
        ann.page.clock().install();
        assertThat(ann.open("/desk").assertAccessible().text()).contains("Nothing waits for you");
        scene.wrongAmount("return-20418", new Money(24900, "EUR"), "Arrived damaged");

        ann.page.clock().runFor(10_000);
        ann.page.getByText("The list has changed.").waitFor();
        assertThat(ann.text()).contains("Nothing waits for you");
        assertThat(ann.activate(ann.page.locator(".news a")).text()).contains("return-20418");
    }

    @Test
    @Order(2)
    void the_bank_reference_can_be_copied_and_times_are_the_readers() {
        scene.refunded("return-20377", AMOUNT, "Wrong size, returned in store");
        ann.page.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
        ann.open(scene.page("refund", "return-20377")).assertAccessible().picture("refund");

        assertThat(ann.text())
                .contains(
                        "€89.90 was refunded",
                        "trace it by the reference " + DeskScene.ARN,
                        "We asked Stripe about it");
        ann.tabTo(ann.page.getByLabel("Copy " + DeskScene.ARN));
        ann.page.keyboard().press("Enter");
        ann.page.getByText("Copied").waitFor();
        assertThat(ann.page.evaluate("navigator.clipboard.readText()")).isEqualTo(DeskScene.ARN);

        Locator asked = ann.page.locator(".facts time").first();
        Instant at = Instant.parse(asked.getAttribute("datetime"));
        assertThat(asked.innerText())
                .endsWith(at.plus(Duration.ofHours(8)).toString().substring(11, 16));
        assertThat(asked.getAttribute("title")).endsWith(at.toString().substring(11, 19) + " UTC");
        assertThat(ann.page.getByText("provider’s dashboard").getAttribute("href"))
                .isEqualTo("https://dashboard.stripe.com/test/payments/pi_return20377");
    }

    @Test
    @Order(2)
    void a_refund_whose_request_is_lost_is_called_neither_paid_nor_unpaid() {
        // The pause stops the resend, so the outcome stays unknown while the page is read.
        scene.stripe.injectFaults(DeskScene.atStripe("return-20391"), FakeProvider.Fault.REQUEST_IS_LOST);
        scene.stripe.beforeRefunding(payment -> scene.shop.allowSendsTo("stripe", false));
        try {
            scene.ask("return-20391", AMOUNT, "Never arrived");
            scene.shop.awaitAttempt("return-20391", "send unknown");

            assertThat(ann.open(scene.page("refund", "return-20391"))
                            .assertAccessible()
                            .text())
                    .contains("€89.90 Outcome unknown", "We cannot confirm yet", "do not pay the customer")
                    .doesNotContain("not been paid", "was refunded");
        } finally {
            scene.stripe.beforeRefunding(payment -> {});
            scene.shop.allowSendsTo("stripe", true);
        }
        scene.shop.awaitState("return-20391", "succeeded");
    }

    @Test
    @Order(2)
    void a_refund_in_review_tells_the_customer_what_the_provider_has_paid() {
        assertThat(ann.open(scene.page("refund", "return-20418"))
                        .assertAccessible()
                        .text())
                .contains("Refunded, being checked", "it has refunded €249.01", "Next step: Check the refund")
                .doesNotContainIgnoringCase("not confirmed");
    }

    @Test
    @Order(3)
    void forty_refunds_of_one_cause_are_sent_again_and_each_is_paid_once() {
        List<String> keys = IntStream.range(0, 40)
                .mapToObj(i -> "return-" + (20500 + i * 7))
                .toList();
        scene.refunded("return-20102", new Money(12000, "JPY"), "Order cancelled");
        scene.comesBack("return-20102");
        scene.wrongAmount("return-20431", new Money(6450, "GBP"), "Late delivery");
        decide(
                bob.open(scene.page("refund", "return-20431"))
                        .choose("It was paid")
                        .type("Provider’s refund id", "re_3Qx7")
                        .type("Amount paid", "64.50"),
                "It was paid",
                "Save");
        keys.subList(0, 5)
                .forEach(key -> scene.rejectedForNow(
                        key, new Money(1990 + Math.floorMod(key.hashCode() * 31, 170) * 100L, "EUR")));
        takePictures();
        keys.subList(5, 40).forEach(key -> scene.rejectedForNow(key, AMOUNT));

        ann.open("/desk").follow("Amount").show(2560, ColorScheme.LIGHT);
        assertThat(ann.page.locator("main").boundingBox().width)
                .as("lines stay readable")
                .isBetween(1200.0, 1700.0);
        ann.show(1280, ColorScheme.LIGHT);
        assertThat(ann.page.locator("tbody tr:has(td.num)").first().innerText()).contains("€249.00");
        ann.follow("Decide together for “Needs a fix and a resend").assertAccessible();
        assertThat(decide(ann, "Send it again", "Decide the selected")).contains("40 of 40 saved");
        ann.assertAccessible();
        assertThat(bob.open("/desk")
                        .follow("Approve together for “Decision waits")
                        .press("Approve the selected")
                        .text())
                .contains("40 of 40 saved");
        assertThat(bob.page.reload().text()).as("the approvals are replayed").contains("40 of 40 saved");

        keys.forEach(key -> scene.shop.awaitState(key, "succeeded"));
        assertThat(keys).allSatisfy(key -> assertThat(scene.moved(key)).hasSize(1));
    }

    private static void takePictures() {
        ann.open("/desk/providers")
                .type("Reason to pause Ledger", "Maintenance until 14:00")
                .press("Pause Ledger");
        ann.open("/desk").assertAccessible().picture("inbox");
        ann.open("/desk/many?cause=fix_and_resend").picture("many");
        ann.open(scene.page("refund", "return-20431")).assertAccessible();
        ann.open(scene.page("refund", "return-20418")).choose("It was paid").picture("decide");
        ann.open("/desk/providers").type("Reason to resume Ledger", "over").press("Resume Ledger");
    }

    @Test
    @Order(4)
    void returns_orphans_dead_events_and_wrong_records_are_worked_off() {
        scene.stripe.capture("pi_stranger", 500, "eur");
        scene.stripe.refundInDashboard("pi_stranger", 500);
        scene.tell("stranger", "");
        scene.shop.awaitZero("events that wait", scene.shop::waitingEvents);
        scene.sql()
                .sql("UPDATE outbox_events SET delivered_at = NULL, dead_at = UTC_TIMESTAMP(6) ORDER BY id LIMIT 1")
                .update();
        decide(
                bob.open("/desk/payment?caller=web-shop&id=pay-return-20500")
                        .unfold("Correct our records")
                        .choose("A transfer was made")
                        .type("Amount paid, in EUR", "1"),
                "A transfer was made",
                "Save");

        assertThat(bob.open("/desk/many?cause=orphans").text()).contains("Stripe · refunded");
        assertThat(bob.open("/desk/many?cause=events").text())
                .contains("1 listed")
                .doesNotContainPattern("(refund|outside|batch)\\.[a-z]");
        assertThat(bob.open("/desk")
                        .follow("match no refund")
                        .type("Reason", "another caller's")
                        .press("Dismiss")
                        .text())
                .contains("1 done.");
        assertThat(bob.follow("not delivered")
                        .type("Reason", "it works again")
                        .press("Deliver again")
                        .text())
                .contains("1 done.");
        assertThat(bob.follow("return-20102")
                        .follow("Mark as handled")
                        .type("Reason", "wrote to her")
                        .press("Mark as handled")
                        .text())
                .contains("1 done.");
        ann.open("/desk")
                .follow("Order pay-return-20500")
                .assertAccessible()
                .type("Why you reject it", "it was never made")
                .press("Reject")
                .choose("This money did not leave");
        ann.page.getByLabel("Money to dismiss").selectOption(new SelectOption().setIndex(1));
        decide(ann.assertAccessible(), "This money did not leave", "Save");
        bob.open("/desk").follow("Order pay-return-20500").press("Approve: dismiss €1.00");
        ann.open(scene.page("refund", "return-20431"))
                .type("Why you reject it", "Stripe names another refund")
                .press("Reject");
        for (String key : List.of("return-20418", "return-20431")) {
            scene.rightAmount(key);
            decide(bob.open(scene.page("refund", key)), "Ask the provider again", "Save");
            scene.shop.awaitState(key, "succeeded");
        }
        assertThat(ann.open("/desk").text()).contains("Nothing waits for you");
        assertThat(ann.open(scene.page("refund", "return-20102")).text())
                .contains("JP¥12,000", "second-operator marked it as handled");
    }

    @Test
    @Order(5)
    void a_refund_above_the_approval_limit_is_counted_in_the_menu_until_it_is_approved() {
        scene.ask("return-30001", new Money(90_000, "CHF"), "Never arrived");
        assertThat(bob.open("/desk").page.locator("nav .count").innerText()).isEqualTo("1");
        assertThat(bob.open(scene.page("refund", "return-30001")).text())
                .contains("CHF 900.00 Waiting for approval", "A second person checks it");

        bob.follow("Check and approve").press("Approve and send");

        assertThat(bob.page.locator("nav .count").count()).isZero();
        scene.shop.awaitState("return-30001", "succeeded");
    }

    @Test
    @Order(5)
    void another_instance_knows_the_session_and_applies_its_own_roles() {
        Instance restarted = scene.stack.addApplication(
                Map.of("REFUNDS_OPERATORS_0_ROLES_0", "viewer", "REFUNDS_OPERATORS_0_ROLES_1", "viewer"));
        restarted.start();
        try {
            ann.open("/desk/providers");
            // The form was read with the old roles.
            String token = ann.page.locator("[name=_csrf]").first().inputValue();
            assertThat(ann.page
                            .request()
                            .post(
                                    restarted.url() + "/desk/providers/pause",
                                    RequestOptions.create()
                                            .setForm(FormData.create()
                                                    .set("_csrf", token)
                                                    .set("provider", "stripe")
                                                    .set("reason", "spite")))
                            .text())
                    .contains("Your role does not allow this");
            ann.page.navigate(restarted.url() + "/desk/providers");
            assertThat(ann.text()).contains("Stripe Sending").doesNotContain("Pause Stripe");
        } finally {
            restarted.stop();
        }
    }

    @Test
    @Order(5)
    void a_new_password_ends_only_that_accounts_session() {
        Instance restarted = scene.stack.addApplication(
                Map.of("REFUNDS_OPERATORS_1_PASSWORD", "{noop}" + SharedStack.SECRET + "somebody-else"));
        restarted.start();
        try {
            bob.page.navigate(restarted.url() + "/desk");
            assertThat(bob.text()).contains("Your session has ended");
            ann.page.navigate(restarted.url() + "/desk");
            assertThat(ann.page.url()).endsWith("/desk");
        } finally {
            restarted.stop();
        }
    }

    @Test
    @Order(6)
    void a_session_in_use_ends_after_twelve_hours() {
        ann.open("/desk");
        scene.sql()
                .sql("UPDATE SPRING_SESSION SET CREATION_TIME = CREATION_TIME - 12 * 3600000")
                .update();

        ann.page.clock().runFor(10_000);

        ann.page.getByText("Your session has ended.").waitFor();
        assertThat(ann.follow("Log in again").page.url()).contains("/desk/login");
    }

    @Test
    @Order(6)
    void guessing_passwords_meets_the_limit_of_the_operator_api() {
        try (DeskBrowser guesser = DeskBrowser.withoutJavaScript(scene.stack.applicationUrl())) {
            guesser.open("/desk/login");
            // The limit of ten a minute refills while this runs.
            for (int guess = 0; guess < 60 && !guesser.text().contains("Too many logins"); guess++) {
                guesser.enter(new Operator("viewer", "guess-" + guess));
            }
            assertThat(guesser.text()).contains("Too many logins have failed");
        }
    }
}
