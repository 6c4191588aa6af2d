package dev.refundfence.app.desk;

import static dev.refundfence.app.support.DeskScene.decide;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.services.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Support's usual errands in a real browser. Each begins in the inbox, uses only what the pages offer, and prints its clicks and
 * people. Typing is no click, and a search is counted apart.
 */
@EndToEndTest
@Tag("long")
@Tag("desk")
class DeskCommonTasksIT {

    private static final Money AMOUNT = new Money(8990, "EUR");

    private static DeskScene scene;
    private static DeskBrowser ann;
    private static DeskBrowser bob;

    @BeforeAll
    static void start() {
        DeskBrowser.assumeInstalled();
        scene = new DeskScene("web-shop");
        ann = scene.ann();
        bob = DeskBrowser.at(scene.stack.applicationUrl())
                .logIn(scene.stack.operators().second());
    }

    @AfterAll
    static void stop() {
        if (scene != null) {
            ann.close();
            bob.close();
            scene.close();
        }
    }

    @BeforeEach
    void forgetClicks() {
        ann.takeClicks();
        bob.takeClicks();
    }

    /** The shared stack lets one person refund 50.00 CHF of a payment. */
    @Test
    void operator_can_refund_an_order() {
        scene.capture("18000", new Money(4_500, "CHF"));

        assertThat(search("pay-18000").assertAccessible().text())
                .contains("Refunds of up to CHF 50.00 do not need a second approval");
        ann.press("Refund this payment").assertAccessible().picture("refund-dialog");
        assertThat(ann.text()).contains("Refund CHF 45.00?", "This refund is sent immediately");
        String key =
                ann.type("Reason", "ticket 4711").press("Refund CHF").page.url().replaceAll(".*key=", "");

        assertEffort("refund an order, after one search", 2, 1);
        scene.shop.awaitState(key, "succeeded");
        assertThat(scene.moved("18000")).containsExactly(4_500L);
        assertThat(bob.open("/desk/audit?key=" + key).text())
                .containsOnlyOnce(scene.stack.operators().first().name()
                        + " Requested a refund without a second approval " + key);
    }

    @Test
    void operator_finds_refund_status_for_customer() {
        scene.capture("18001", AMOUNT);
        scene.shop
                .refunds()
                .request(new NewRefund(
                        "return-18001", "pay-18001", AMOUNT, "Too small", Map.of("email", "Kai@example.com")));
        scene.shop.awaitState("return-18001", "succeeded");
        String[] answer = {"What you can tell the customer", "€89.90 was refunded"};

        assertThat(search("kai@example.com").assertAccessible().text()).contains(answer);
        assertThat(ann.takeClicks()).as("after a search for the e-mail address").isZero();
        assertThat(search("pay-18001").assertAccessible().follow("return-18001").text())
                .contains(answer);

        assertEffort("where is my money, after one search for the order", 1, 1);
    }

    @Test
    void operator_approves_refund() {
        scene.ask("return-18002", new Money(90_000, "CHF"), "Never arrived");
        ann.open("/desk?cause=held_approval").assertAccessible();

        bob.open("/desk").assertAccessible().follow("Order pay-return-18002").assertAccessible();
        assertThat(bob.press("Approve and send").text()).contains("1 refund approved");

        assertEffort("approve a refund", 2, 1);
        scene.shop.awaitState("return-18002", "succeeded");
        assertThat(scene.moved("return-18002")).containsExactly(90_000L);
    }

    @Test
    void operators_resolve_twenty_possible_duplicates_in_bulk() {
        List<String> keys =
                IntStream.range(0, 20).mapToObj(i -> "return-" + (19000 + i)).toList();
        scene.refundedByHand(keys, AMOUNT);
        ann.open(scene.page("refund", keys.getFirst())).assertAccessible();

        ann.open("/desk")
                .follow("Review in bulk for “Possible duplicate")
                .activate(ann.page.locator(".selection a").first())
                .assertAccessible();
        assertThat(decide(ann, "Not a duplicate: both are owed", "Apply to selected"))
                .contains("20 of 20 decisions saved");
        bob.open("/desk")
                .follow("Approve in bulk for “Decision awaiting")
                .activate(bob.page.locator(".selection a").first());
        assertThat(bob.assertAccessible().text()).contains("already received €89.90 back from this payment");
        assertThat(bob.press("Approve selected").text()).contains("20 of 20 decisions saved");

        assertEffort("settle twenty equal reviews", 7, 2);
        keys.forEach(key -> scene.shop.awaitState(key, "succeeded"));
        assertThat(keys).allSatisfy(key -> assertThat(scene.moved(key)).containsExactly(8990L, 8990L));
    }

    @Test
    void operators_resolve_twenty_amount_mismatches_in_bulk() {
        List<String> keys =
                IntStream.range(0, 20).mapToObj(i -> "return-" + (19100 + i)).toList();
        keys.forEach(key -> scene.wrongAmount(key, new Money(3_000 + 100 * keys.indexOf(key), "EUR"), "Too small"));

        ann.open("/desk")
                .follow("Review in bulk for “Provider reports a different amount")
                .activate(ann.page.locator(".selection a").first());
        assertThat(ann.assertAccessible().text())
                .contains("Amount to record as refunded: €30.01", "Amount to record as refunded: €49.01", "€0.01 more");
        assertThat(decide(ann, "Mark as refunded", "Apply to selected")).contains("20 of 20 decisions saved");
        scene.shop.awaitState(keys.getFirst(), "manual_review");
        bob.open("/desk")
                .follow("Approve in bulk for “Decision awaiting")
                .activate(bob.page.locator(".selection a").first());
        assertThat(bob.assertAccessible().text()).contains("Amount to record as refunded: €30.01");
        assertThat(bob.press("Approve selected").assertAccessible().text()).contains("20 of 20 decisions saved");

        assertEffort("book twenty wrong amounts", 7, 2);
        for (String key : keys) {
            long requested = 3_000 + 100 * keys.indexOf(key);
            scene.shop.awaitState(key, "succeeded");
            assertThat(scene.moved(key)).containsExactly(requested);
            assertThat(scene.sql()
                            .sql("SELECT moved_minor FROM refund_jobs WHERE caller = 'web-shop' AND operation_key = ?")
                            .param(key)
                            .query(Long.class)
                            .single())
                    .isEqualTo(requested + 1);
        }
    }

    @Test
    void operator_reconciles_daily_settlement_file_with_one_discrepancy(@TempDir Path folder) throws IOException {
        scene.ask("return-18003", AMOUNT, "Too large");
        scene.shop.awaitState("return-18003", "succeeded");
        String paid = scene.shop.refunds().status("return-18003").orElseThrow().providerRefundId();
        Path report = Files.writeString(folder.resolve("monday.csv"), """
                provider_refund_id,amount_minor,currency,status
                %s,8990,EUR,succeeded
                re_7Hq2,2000,EUR,succeeded
                """.formatted(paid));

        ann.open("/desk")
                .follow("Reconciliation")
                .assertAccessible()
                .select("Provider", "stripe")
                .attach("Settlement file", report)
                .press("Compare with our records");
        Locator entry = ann.page.getByText("monday.csv has 1 unresolved difference");
        String statement = ann.page.url();
        Waits.awaitUntil(() -> "the file is in the inbox", () -> {
            ann.open("/desk");
            return entry.count() == 1;
        });
        ann.page.navigate(statement);
        ann.assertAccessible()
                .toggle("re_7Hq2")
                .type("Explanation", "ticket 4711")
                .press("Mark selected as explained");

        assertThat(ann.text()).contains("1 difference was marked as explained.");
        assertEffort("close a day with one difference", 6, 1);
        // The date leaves out other tests' refunds, which are in no file.
        ann.page.navigate(statement + "&since=2999-01-01");
        assertThat(ann.text()).contains("There are no unresolved differences.");
    }

    private static DeskBrowser search(String text) {
        return ann.open("/desk").search(text);
    }

    private static void assertEffort(String errand, int clicks, int people) {
        List<Integer> clicksByPerson = List.of(ann.takeClicks(), bob.takeClicks());
        int all = clicksByPerson.stream().mapToInt(Integer::intValue).sum();
        long involved = clicksByPerson.stream().filter(own -> own > 0).count();
        System.out.printf("Errand: %s. Clicks: %d. People: %d.%n", errand, all, involved);
        assertThat(all).as("clicks").isEqualTo(clicks);
        assertThat(involved).as("people").isEqualTo(people);
    }
}
