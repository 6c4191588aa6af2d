package dev.refundfence.app.desk.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import dev.refundfence.services.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An accountant closes the day in the browser. */
@EndToEndTest
@Tag("slow")
class DeskReconciliationIT {

    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final String CALLER = "desk-shop";
    private static final String HEADER =
            "balance_transaction_id,currency,gross,reporting_category,source_id,payment_intent_id\n";

    @TempDir
    Path folder;

    @BeforeAll
    static void browser() {
        DeskBrowser.assumeInstalled();
    }

    @Test
    void operator_resolves_differences_and_downloads_statement() throws IOException {
        String report = HEADER
                + line(refund("closing1"), "-15.00")
                + line(refund("closing2"), "-51.00")
                + line("re_9Zk4", "-20.00");
        refund("closing3");
        try (var ann = DeskBrowser.at(STACK.applicationUrl())) {
            ann.logIn(STACK.operators().first());

            upload(ann.follow("Reconciliation"), report);
            ann.assertAccessible().picture("closing");

            assertThat(ann.text())
                    .contains(
                            "2 differences are unresolved.",
                            "EUR €86.00 3 refunds",
                            "Different amount 1 unresolved",
                            "closing2")
                    .contains(
                            "€51.00 €15.00 Refunded",
                            "In the file, not in our records 1 unresolved",
                            "re_9Zk4 for payment pi_unknown · line 4");
            Locator entry = ann.page.locator(".work a[href$='" + ann.page.url().replaceFirst(".*/", "") + "']");
            Waits.awaitUntil(() -> "the file is in the inbox", () -> {
                ann.open("/desk");
                return entry.count() == 1;
            });
            assertThat(entry.innerText()).contains("payout.csv has 2 unresolved differences");
            ann.activate(entry);
            ann.type("Explanation", "ticket 4711").press("Mark selected as explained");
            assertThat(ann.text()).contains("Select the differences");
            ann.toggle("closing2").toggle("re_9Zk4").press("Mark selected as explained");
            assertThat(ann.text())
                    .contains(
                            "2 differences were marked as explained.",
                            "not yet in any settlement file.",
                            "Explained by operator ticket 4711")
                    .doesNotContain("There are no unresolved differences.");
            assertThat(ann.download("Download the statement"))
                    .anyMatch(line -> line.endsWith("not yet in any settlement file."));
            ann.open("/desk");
            assertThat(entry.count()).isZero();
            assertThat(ann.follow("Reconciliation").assertAccessible().text()).contains("payout.csv Stripe");
            assertThat(ann.open("/desk/refund?caller=" + CALLER + "&key=closing2")
                            .text())
                    .contains("shows a different amount for this refund: €51.00");
            assertThat(ann.follow("Audit log").text()).contains("payout.csv", "ticket 4711");
        }
    }

    @Test
    @Tag("long")
    @Tag("desk")
    void invalid_files_are_rejected_and_suspicious_files_need_confirmation() throws IOException {
        String strangers = HEADER
                + IntStream.range(0, 20)
                        .mapToObj(i -> line("re_<img/src=x>" + i, "-1.00"))
                        .collect(Collectors.joining());
        try (var ann = DeskBrowser.withoutJavaScript(STACK.applicationUrl());
                var vera = DeskBrowser.withoutJavaScript(STACK.applicationUrl())) {
            ann.logIn(STACK.operators().first()).open("/desk/reconciliation");

            assertThat(upload(ann, HEADER + line("re_excel", "\"-1,500\"")).text())
                    .contains(
                            "The file was not imported. 1 of 1 lines are invalid.",
                            "Line 2: The amount '-1,500' in the column gross is ambiguous")
                    .doesNotContain("Import despite the warning");
            assertThat(upload(ann, HEADER + line("re_lines", "\"a\n\nb\"")).text())
                    .contains("1 of 1 lines are invalid");
            assertThat(upload(ann, strangers).text()).contains("seems to be from another account");
            assertThat(upload(ann.toggle("Import despite the warning"), strangers)
                            .text())
                    .contains("20 differences are unresolved.")
                    .doesNotContain("re_<img/src=x>19");
            assertThat(ann.follow("Show more: In the file").text()).contains("re_<img/src=x>19");

            String page = ann.page.url().substring(STACK.applicationUrl().length());
            assertThat(vera.logIn(SharedStack.VIEWER).open(page).text())
                    .contains("re_<img/src=x>19")
                    .doesNotContain("Mark selected as explained");
        }
    }

    private DeskBrowser upload(DeskBrowser desk, String report) throws IOException {
        desk.select("Provider", "stripe")
                .attach("Settlement file", Files.writeString(folder.resolve("payout.csv"), report))
                .press("Compare with our records");
        while (desk.text().contains("Processing continues if you leave this page")) {
            desk.follow("Refresh");
        }
        return desk;
    }

    /** Returns Stripe's id of a booked refund of 15.00 EUR. */
    private static String refund(String key) {
        try (Shop shop = Shop.at(STACK, CALLER)) {
            STRIPE.capture("pi_" + key, 1500, "eur");
            shop.register(
                    "pay-" + key,
                    new Payment.ProviderRef("stripe", StripeAccount.NAME, "pi_" + key),
                    new Money(1500, "EUR"));
            shop.refunds().request(new NewRefund(key, "pay-" + key, new Money(1500, "EUR")));
            shop.awaitState(key, "succeeded");
            return shop.refunds().status(key).orElseThrow().providerRefundId();
        }
    }

    private static String line(String id, String gross) {
        return "txn_" + id + ",eur," + gross + ",refund," + id + ",pi_unknown\n";
    }
}
