package dev.refundfence.app.desk.batch;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.FilePayload;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripe;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A support person refunds a cancelled event in a real browser, from the spreadsheet's file to the result. Stripe's records judge. */
@EndToEndTest
@Tag("slow")
class DeskBatchIT {

    private static final String CALLER = "gallery";

    // As Excel saves "CSV UTF-8" in Germany.
    private static final String HEADER =
            "\uFEFFoperation_key;payment_id;provider;provider_payment_id;captured;amount;reason;currency\r\n";

    private static DeskScene scene;

    @BeforeAll
    static void start() {
        DeskBrowser.assumeInstalled();
        scene = new DeskScene(CALLER);
    }

    @AfterAll
    static void close() {
        if (scene != null) {
            scene.close();
        }
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void large_batch_completes_after_one_approval_and_balance_top_up() throws IOException {
        List<String> tickets = keys("festival-", 80);
        tickets.forEach(key -> scene.stripe.capture(DeskScene.atStripe(key), 8_950, "eur"));
        scene.refunded("festival-early", new Money(4_000, "EUR"), "asked by phone");
        String declined = tickets.get(20);
        scene.stripe.rejectNext(DeskScene.atStripe(declined), "\"code\":\"account_invalid\"");
        List<String> unfunded = tickets.subList(50, 80);
        unfunded.forEach(key -> scene.stripe.simulateLowBalance(DeskScene.atStripe(key)));
        String file = HEADER
                + tickets.stream()
                        .map(key -> "%s;order-%s;stripe;%s;89,50;all;=1+1;EUR\r\n"
                                .formatted(key, key, DeskScene.atStripe(key)))
                        .collect(Collectors.joining())
                + "festival-again;pay-festival-early;;;;40,00;;EUR\r\n"
                + "festival-more;pay-festival-early;;;;30,00;;EUR\r\n"
                + "festival-typo;fair-77;;;;12,50;;EUR\r\n"
                + "<img src=x>;fair-78;;;;1;;EUR\r\n";

        try (DeskBrowser ann = scene.ann();
                DeskBrowser bob = scene.bob()) {
            ann.open("/desk/batches").follow("Upload a file").assertAccessible();
            assertThat(upload(ann, "operation_key,<img src=x>\r\n1,2\r\n".getBytes(UTF_8))
                            .text())
                    .contains("no refunds were sent", "missing columns: payment_id", "<img src=x>");
            awaitText(upload(ann, file.getBytes(UTF_8)), "81 refunds totaling €7,200.00");
            assertThat(ann.assertAccessible().text())
                    .contains(
                            "1 refund totaling €40.00 may not be owed",
                            "3 lines were rejected",
                            "after subtracting earlier lines",
                            "festival-typo fair-77 12,50 Rejected We cannot find this payment",
                            "<img src=x>",
                            "someone else must approve it")
                    .doesNotContain("Approve and send");
            String page = ann.page.url().substring(scene.stack.applicationUrl().length());
            assertThat(scene.shop.storedRefunds("festival-")).isOne();
            // Too late: the approver is shown this line as rejected.
            scene.shop.capture("fair-77", 5_000, "EUR");

            bob.open("/desk")
                    .follow("Batch summer-festival.csv is awaiting approval")
                    .picture("batch-preview");
            assertThat(bob.press("Review the total").text())
                    .contains(
                            "80 refunds totaling €7,160.00",
                            "1 line totaling €40.00, whose warnings you did not confirm");
            ann.open(pathOf(bob)).assertAccessible();
            bob.follow("Back to the batch").toggle("the customer may already have this money");
            bob.press("Review the total").press("Approve and send €7,200.00");

            // Her page follows by itself.
            awaitText(ann.open(page), "Our balance at Stripe is too low");
            awaitText(ann, "Fix a problem, then resend");
            // The page can reload at any moment, which would interrupt axe and the keyboard.
            String still = page + "&still=true";
            ann.open(still).assertAccessible().picture("batch-paused").open(page);
            assertThat(bob.open("/desk").text()).contains("Batch summer-festival.csv is paused");
            unfunded.forEach(key -> scene.stripe.topUp(DeskScene.atStripe(key)));
            bob.open(still).type("Describe how you added funds at Stripe", "transfer 4711");
            bob.press("Confirm the top-up and resume");
            awaitText(ann, "80 of 81 refunded");

            ann.open(still).follow("Review in bulk for “Fix a problem, then resend");
            assertThat(DeskScene.decide(ann, "Send the refund again", "Apply to selected"))
                    .contains("1 of 1 decisions saved");
            bob.open(scene.page("refund", declined)).press("Approve: ").follow("Batch " + page.replaceAll("\\D", ""));
            awaitText(ann.open(page), "Finished");
            List<String> result = ann.assertAccessible().download("Download the results");

            assertThat(result).hasSize(85).noneMatch(line -> line.contains(";=1+1"));
            assertThat(result).filteredOn(line -> line.contains(";paid;")).hasSize(81);
            assertThat(result).filteredOn(line -> line.contains(";rejected;")).hasSize(3);
            assertThat(ann.follow("View this batch’s refunds").text()).contains("€7,200.00", "81 refunds");
            assertThat(bob.open("/desk/audit?action=export").text()).contains("batch-" + page.replaceAll("\\D", ""));

            // The payment fair-77 is known by now, so the same file gets a new preview.
            awaitText(upload(ann, file.getBytes(UTF_8)), "1 refund totaling €12.50");
            assertThat(upload(ann, file.getBytes(UTF_8)).text()).contains("no new batch was created");
            assertThat(ann.text()).contains("Already requested 81");
            assertThat(ann.follow("Cancel the batch")
                            .type("Reason", "paid by transfer")
                            .press("Cancel the batch")
                            .text())
                    .contains("No refunds were sent");
            ann.open("/desk/batches").assertAccessible();
        }
        assertThat(tickets).allSatisfy(key -> assertThat(scene.moved(key)).containsExactly(8_950L));
        assertThat(scene.moved("festival-early")).containsExactly(4_000L, 4_000L);
        assertThat(scene.shop.movedAtLedger("fair-77")).isEmpty();
    }

    @Test
    void payments_exported_from_stripe_can_be_refunded_as_a_batch() throws IOException {
        List<String> orders = keys("gala-", 12);
        List<String> rows = new ArrayList<>();
        for (String order : orders) {
            String payment = DeskScene.atStripe(order);
            scene.stripe.capture(payment, 4_500, "eur");
            rows.add(exportRow(FakeStripe.chargeOf(payment), payment, "Paid"));
        }
        String retried = DeskScene.atStripe(orders.getFirst());
        rows.addFirst(exportRow(scene.stripe.addFailedCharge(retried), retried, "Failed"));

        try (DeskBrowser ann = scene.ann();
                DeskBrowser bob = scene.bob()) {
            uploadExport(bob, rows);
            assertThat(ann.open(pathOf(bob)).text()).contains("This upload is no longer available");
            assertThat(bob.text()).contains("The file has 13 lines", "Failed 1 line Paid 12 lines", "<b>Gala</b>");
            bob.choose("The same amount for each")
                    .type("Amount", "1,000")
                    .type("Occasion name (what these refunds are for)", "Winter gala");
            assertThat(bob.press("Check and show the preview").text()).contains("without a thousands separator");
            bob.choose("whole refundable balance").doubleClick("Check and show the preview");

            String page = pathOf(bob);
            awaitText(ann.open(page), "12 refunds totaling €540.00");
            assertThat(ann.assertAccessible().text()).contains("Excluded 1").doesNotContain("was rejected");
            awaitText(ann.press("Approve and send €540.00"), "Finished");
            List<String> result = bob.open(page).download("Download the results");
            assertThat(result)
                    .filteredOn(line -> line.contains(",paid,succeeded,45.00,45.00,EUR,"))
                    .hasSize(12);
            assertThat(result).noneMatch(line -> line.contains("@example.com"));
            assertThat(result.get(1)).contains(",skipped,", ",Status: failed,");

            uploadExport(ann, rows.reversed())
                    .assertAccessible()
                    .type("Occasion name (what these refunds are for)", "winter-gala");
            ann.select("Column with the status", "Captured").press("Check and show the preview");
            assertThat(ann.text()).contains("Select the statuses", "true 12 lines false 1 line");
            awaitText(ann.toggle("false").press("Check and show the preview"), "Already requested");
            assertThat(ann.text()).contains("Already requested 12", "Excluded 1");
            assertThat(ann.text()).contains("Nothing to refund").doesNotContain("Awaiting approval");
            ann.follow("Cancel the batch").type("Reason", "nothing new").press("Cancel the batch");

            String waiting = pathOf(uploadExport(ann, rows));
            assertThat(ann.press("Delete the file").open(waiting).text())
                    .contains("This upload is no longer available");
        }
        assertThat(orders).allSatisfy(order -> assertThat(scene.moved(order)).containsExactly(4_500L));
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void corrected_export_replaces_its_preview_and_the_removed_customer_is_not_paid() {
        List<String> rows = capturedRows("play-", 3);
        try (DeskBrowser ann = scene.ann();
                DeskBrowser bob = scene.bob()) {
            String first = preview(uploadExport(ann, rows), "30.00", "Play", "3 refunds totaling €90.00");
            ann.follow("Change the columns").type("Amount", "20.00").press("Check and show the preview");
            awaitText(ann, "3 refunds totaling €60.00");
            String wrong = pathOf(ann);
            assertThat(bob.open(first).text()).contains("columns were changed").doesNotContain("Approve and send");

            awaitText(correct(ann, rows.subList(0, 2)), "2 refunds totaling €40.00");
            String right = pathOf(ann);
            assertThat(ann.open(wrong).assertAccessible().text())
                    .contains("A corrected file was uploaded")
                    .doesNotContain("Approve and send");
            assertThat(ann.open(right).assertAccessible().text())
                    .contains("Occasion: Play", "Unpaid lines left out 1", "1 line, €20.00");
            ann.open(pathOf(bob.open(right).toggle("are not owed").press("Review the total")))
                    .assertAccessible();
            bob.press("Approve and send €40.00");
            awaitText(ann.open(right), "Finished");

            // The replaced batch's page reloads itself when its lines have been counted.
            assertThat(ann.open(wrong + "&still=true").assertAccessible().text())
                    .contains("has replaced this batch")
                    .doesNotContain("Approve and send", "Lines not refunded");
        }
        assertThat(keys("play-", 3)).map(scene::moved).containsExactly(List.of(2_000L), List.of(2_000L), List.of());
    }

    private static List<String> capturedRows(String prefix, int count) {
        List<String> payments =
                keys(prefix, count).stream().map(DeskScene::atStripe).toList();
        payments.forEach(payment -> scene.stripe.capture(payment, 4_500, "eur"));
        return payments.stream()
                .map(payment -> exportRow(FakeStripe.chargeOf(payment), payment, "Paid"))
                .toList();
    }

    /** Fills in the open form for an export's columns, and returns the path of the preview once that has the expected text. */
    private static String preview(DeskBrowser person, String amount, String occasion, String expected) {
        person.choose("The same amount for each")
                .type("Amount", amount)
                .type("Occasion name (what these refunds are for)", occasion);
        awaitText(person.press("Check and show the preview"), expected);
        return pathOf(person);
    }

    /** Corrects the open batch with an export, and changes nothing in the form. */
    private static DeskBrowser correct(DeskBrowser person, List<String> rows) {
        person.follow("Upload a corrected file").assertAccessible();
        person.page.setInputFiles("#file", new FilePayload("corrected.csv", "text/csv", exportFile(rows)));
        return person.press("Upload and check").press("Check and show the preview");
    }

    private static String exportRow(String charge, String payment, String status) {
        return "%s,2026-11-02 10:00:00,45.00,0.00,eur,%s,<b>Gala</b>,%s,buyer%s@example.com,%s\n"
                .formatted(charge, status.equals("Paid"), status, payment.substring(payment.length() - 2), payment);
    }

    private static byte[] exportFile(List<String> rows) {
        String file =
                "id,Created date (UTC),Amount,Amount Refunded,Currency,Captured,Description,Status,Customer Email,PaymentIntent ID\n"
                        + String.join("", rows);
        return file.getBytes(UTF_8);
    }

    private static DeskBrowser uploadExport(DeskBrowser person, List<String> rows) {
        return upload(person, "unified_payments.csv", exportFile(rows));
    }

    private static String pathOf(DeskBrowser person) {
        return person.page.url().substring(scene.stack.applicationUrl().length());
    }

    private static List<String> keys(String prefix, int count) {
        return IntStream.range(1001, 1001 + count).mapToObj(i -> prefix + i).toList();
    }

    private static DeskBrowser upload(DeskBrowser person, byte[] file) {
        return upload(person, "summer-festival.csv", file);
    }

    private static DeskBrowser upload(DeskBrowser person, String name, byte[] file) {
        person.open("/desk/batches/new").select("Shop", CALLER).tabTo(person.page.locator("#file"));
        person.page.setInputFiles("#file", new FilePayload(name, "text/csv", file));
        return person.press("Upload and check");
    }

    /** Reloads nothing, so it passes only if the page refreshes itself. */
    private static void awaitText(DeskBrowser person, String text) {
        assertThat(person.page.locator("main")).containsText(text);
        person.page.waitForLoadState();
    }
}
