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
    void work_queue_page_announces_new_items_without_reloading() {
        ann.page.clock().install();
        assertThat(ann.open("/desk").assertAccessible().text()).contains("Nothing needs your attention");
        scene.wrongAmount("return-20418", new Money(24900, "EUR"), "Arrived damaged");

        ann.page.clock().runFor(10_000);
        ann.page.getByText("The list has changed.").waitFor();
        assertThat(ann.text()).contains("Nothing needs your attention");
        assertThat(ann.activate(ann.page.locator(".news a")).text()).contains("return-20418");
    }

    @Test
    @Order(2)
    void refund_page_shows_copyable_bank_reference_and_local_times() {
        scene.refunded("return-20377", AMOUNT, "Wrong size, returned in store");
        ann.page.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
        ann.open(scene.page("refund", "return-20377")).assertAccessible().picture("refund");

        assertThat(ann.text())
                .contains(
                        "€89.90 was refunded",
                        "trace the refund with the reference number " + DeskScene.ARN,
                        "We checked the refund’s status with Stripe");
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
    @Order(3)
    void resending_forty_declined_refunds_in_bulk_pays_each_once() {
        List<String> keys = IntStream.range(0, 40)
                .mapToObj(i -> "return-" + (20500 + i * 7))
                .toList();
        scene.refunded("return-20102", new Money(12000, "JPY"), "Order cancelled");
        scene.comesBack("return-20102");
        scene.wrongAmount("return-20431", new Money(6450, "GBP"), "Late delivery");
        decide(
                bob.open(scene.page("refund", "return-20431"))
                        .choose("Mark as refunded")
                        .type("Provider refund ID", "re_3Qx7")
                        .type("Amount refunded", "64.50"),
                "Mark as refunded",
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
        ann.follow("Review in bulk for “Fix a problem, then resend").assertAccessible();
        assertThat(decide(ann, "Send the refund again", "Apply to selected")).contains("40 of 40 decisions saved");
        ann.assertAccessible();
        assertThat(bob.open("/desk")
                        .follow("Approve in bulk for “Decision awaiting")
                        .press("Approve selected")
                        .text())
                .contains("40 of 40 decisions saved");
        assertThat(bob.page.reload().text()).as("the approvals are replayed").contains("40 of 40 decisions saved");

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
        ann.open(scene.page("refund", "return-20418"))
                .choose("Mark as refunded")
                .picture("decide");
        ann.open("/desk/providers").type("Reason to resume Ledger", "over").press("Resume Ledger");
    }

    @Test
    @Order(4)
    void operators_can_empty_their_work_queue() {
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
                        .choose("Record a manual payout")
                        .type("Payout amount, in EUR", "1"),
                "Record a manual payout",
                "Save");

        assertThat(bob.open("/desk/many?cause=orphans").text()).contains("Stripe · refunded");
        assertThat(bob.open("/desk/many?cause=events").text())
                .contains("Showing 1")
                .doesNotContainPattern("(refund|external|batch)\\.[a-z]");
        assertThat(bob.open("/desk")
                        .follow("Unmatched provider events")
                        .type("Reason", "another caller's")
                        .press("Dismiss")
                        .text())
                .contains("1 selected item was handled.");
        assertThat(bob.follow("not delivered")
                        .type("Reason", "it works again")
                        .press("Resend updates")
                        .text())
                .contains("1 selected item was handled.");
        assertThat(bob.follow("return-20102")
                        .follow("Mark as handled")
                        .type("Reason", "wrote to her")
                        .press("Mark as handled")
                        .text())
                .contains("1 selected item was handled.");
        ann.open("/desk")
                .follow("Order pay-return-20500")
                .assertAccessible()
                .type("Reason for rejecting", "it was never made")
                .press("Reject")
                .choose("Dismiss a refund, chargeback or payout that the customer did not receive");
        ann.page.getByLabel("Refund, chargeback or payout to dismiss").selectOption(new SelectOption().setIndex(1));
        decide(
                ann.assertAccessible(),
                "Dismiss a refund, chargeback or payout that the customer did not receive",
                "Save");
        bob.open("/desk")
                .follow("Order pay-return-20500")
                .press("Approve: dismiss a refund, chargeback or payout of €1.00");
        ann.open(scene.page("refund", "return-20431"))
                .type("Reason for rejecting", "Stripe names another refund")
                .press("Reject");
        for (String key : List.of("return-20418", "return-20431")) {
            scene.rightAmount(key);
            decide(bob.open(scene.page("refund", key)), "Check with the provider again", "Save");
            scene.shop.awaitState(key, "succeeded");
        }
        assertThat(ann.open("/desk").text()).contains("Nothing needs your attention");
        assertThat(ann.open(scene.page("refund", "return-20102")).text())
                .contains("JP¥12,000", "second-operator marked the refund as handled");
    }

    /** The shared stack lets one person refund 50.00 CHF of a payment. */
    @Test
    @Order(5)
    void small_refund_is_sent_without_a_second_approval() {
        scene.capture("18000", new Money(4_500, "CHF"));

        ann.open("/desk").search("pay-18000").assertAccessible();
        ann.press("Refund this payment").assertAccessible().picture("refund-dialog");
        assertThat(ann.text()).contains("Refund CHF 45.00?", "This refund is sent immediately");
        String key =
                ann.type("Reason", "ticket 4711").press("Refund CHF").page.url().replaceAll(".*key=", "");

        scene.shop.awaitState(key, "succeeded");
        assertThat(scene.moved("18000")).containsExactly(4_500L);
    }

    @Test
    @Order(6)
    void reducing_a_role_also_affects_an_operator_who_is_already_logged_in() {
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
    @Order(6)
    void changing_a_password_logs_out_only_that_user() {
        Instance restarted = scene.stack.addApplication(
                Map.of("REFUNDS_OPERATORS_1_PASSWORD", "{noop}" + SharedStack.SECRET + "somebody-else"));
        restarted.start();
        try {
            bob.page.navigate(restarted.url() + "/desk");
            assertThat(bob.text()).contains("Your session has expired");
            ann.page.navigate(restarted.url() + "/desk");
            assertThat(ann.page.url()).endsWith("/desk");
        } finally {
            restarted.stop();
        }
    }

    @Test
    @Order(7)
    void active_session_ends_after_twelve_hours() {
        ann.open("/desk");
        scene.sql()
                .sql("UPDATE SPRING_SESSION SET CREATION_TIME = CREATION_TIME - 12 * 3600000")
                .update();

        ann.page.clock().runFor(10_000);

        ann.page.getByText("Your session has expired.").waitFor();
        assertThat(ann.follow("Log in again").page.url()).contains("/desk/login");
    }

    @Test
    @Order(7)
    void password_guessing_hits_operator_api_rate_limit() {
        try (DeskBrowser guesser = DeskBrowser.withoutJavaScript(scene.stack.applicationUrl())) {
            guesser.open("/desk/login");
            // The limit of ten a minute refills while this runs.
            for (int guess = 0; guess < 60 && !guesser.text().contains("Too many failed login"); guess++) {
                guesser.enter(new Operator("viewer", "guess-" + guess));
            }
            assertThat(guesser.text()).contains("Too many failed login attempts");
        }
    }
}
