package dev.refundfence.app.desk.batch;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.FilePayload;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.DeskScene;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.core.Money;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Customers call support while their batch is paused. In a real browser, and checked by what Stripe has paid. */
@EndToEndTest
@Tag("slow")
class DeskLineIT {

    private static final String CALLER = "gallery";
    private static final int LINES = 30;

    // A batch submits only its first ten lines until the provider has responded, so these two still wait at the pause.
    private static final int JANE = 25;
    private static final int JAMAL = 26;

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
    void operator_can_cancel_one_refund_in_a_paused_batch() {
        IntStream.rangeClosed(1, LINES)
                .filter(n -> n != JAMAL)
                .forEach(n -> scene.stripe.capture(DeskScene.atStripe(key(n)), 4_500, "eur"));
        scene.capture(key(JAMAL), new Money(4_500, "EUR"));

        scene.shop.allowSendsTo("stripe", false);
        try (DeskBrowser ann = scene.ann();
                DeskBrowser bob = scene.bob()) {
            String batch = upload(ann);
            bob.open(batch).press("Approve and send");
            bob.follow("Pause").press("Pause the batch");
            scene.shop.allowSendsTo("stripe", true);

            assertThat(ann.search("ja").assertAccessible().text()).contains("jane.doe@", "jamal.khan@");
            assertThat(ann.search("pay-" + key(JAMAL)).assertAccessible().text())
                    .contains("What you can tell the customer", "Your refund of €45.00 is approved")
                    .contains("do not refund it manually");

            assertThat(ann.search("Jane.Doe@example.com").text())
                    .contains("#7025 · jane.doe@example.com", "Your refund of €45.00 is approved")
                    .contains("It has not been sent yet, because we have temporarily paused");
            assertThat(ann.page.url()).doesNotContainIgnoringCase("jane");
            ann.unfold("Cancel this line")
                    .type("Reason", "voucher, ticket 4711")
                    .assertAccessible();
            assertThat(ann.press("Cancel the line permanently")
                            .assertAccessible()
                            .text())
                    .contains("The line was cancelled permanently and will not be refunded");

            bob.open(batch).press("Resume");
            awaitText(ann.open(batch), "Finished");

            assertThat(ann.search("7025").text()).contains("This refund was cancelled");
            assertThat(ann.search("jamal.khan").assertAccessible().text())
                    .contains("€45.00 was refunded to your original payment method")
                    .doesNotContain("Cancel this line");
            assertThat(ann.follow("Open the refund").assertAccessible().text())
                    .contains("#7026 · jamal.khan@example.com");
            assertThat(ann.open(batch)
                            .follow("View this batch’s refunds")
                            .assertAccessible()
                            .text())
                    .contains("29 refunds", "#7001 · guest1@example.com");
        } finally {
            scene.shop.allowSendsTo("stripe", true);
        }
        assertThat(scene.moved(key(JANE))).isEmpty();
        assertThat(IntStream.rangeClosed(1, LINES).filter(n -> n != JANE))
                .allSatisfy(n -> assertThat(scene.moved(key(n))).containsExactly(4_500L));
    }

    /** Returns the path of the batch's page, once that shows the preview. */
    private static String upload(DeskBrowser person) {
        String file = "operation_key,provider,provider_payment_id,captured,amount,currency,order_number,customer\n"
                + IntStream.rangeClosed(1, LINES)
                        .mapToObj(n -> "%s,stripe,%s,45.00,45.00,EUR,#%d,%s@example.com\n"
                                .formatted(key(n), DeskScene.atStripe(key(n)), 7000 + n, customer(n)))
                        .collect(Collectors.joining());
        person.open("/desk/batches/new").select("Shop", CALLER);
        person.page.setInputFiles("#file", new FilePayload("opera.csv", "text/csv", file.getBytes(UTF_8)));
        awaitText(person.press("Upload and check"), "30 refunds totaling €1,350.00");
        return person.page.url().substring(scene.stack.applicationUrl().length());
    }

    private static String key(int n) {
        return "opera-seat-" + n + "a";
    }

    private static String customer(int n) {
        return switch (n) {
            case JANE -> "jane.doe";
            case JAMAL -> "jamal.khan";
            default -> "guest" + n;
        };
    }

    private static void awaitText(DeskBrowser person, String text) {
        assertThat(person.page.locator("main")).containsText(text);
        person.page.waitForLoadState();
    }
}
