package dev.refundfence.app.desk.refund;

import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.FormData;
import com.microsoft.playwright.options.RequestOptions;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.services.Stack;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Asking for refunds at the desk, and a second person's approval, in a real browser. */
@EndToEndTest
@Tag("slow")
class DeskNewRefundIT {

    private static final String CALLER = "gallery";
    private static final String SCRIPT = "\"><img src=x onerror=alert(1)>";

    private static final String AMOUNT = "Amount to refund, in EUR";
    private static final String REFUND = "Refund this payment";

    private static Stack stack;
    private static Shop shop;
    private static DeskBrowser ann;
    private static DeskBrowser bob;

    @BeforeAll
    static void logIn() {
        DeskBrowser.assumeInstalled();
        stack = SharedStack.STACK;
        shop = Shop.at(stack, CALLER);
        shop.capture("order-8001", 12_000, "EUR");
        ann = DeskBrowser.at(stack.applicationUrl()).logIn(stack.operators().first());
        bob = DeskBrowser.at(stack.applicationUrl()).logIn(stack.operators().second());
    }

    @AfterAll
    static void close() {
        if (bob != null) {
            ann.close();
            bob.close();
            shop.close();
        }
    }

    /** Sends a form as this person, whatever their page offers, and returns the HTML of the answer. */
    private static String post(DeskBrowser person, String path, Map<String, String> fields) {
        FormData form = FormData.create()
                .set("_csrf", person.page.locator("[name=_csrf]").first().inputValue());
        fields.forEach(form::set);
        return person.page
                .request()
                .post(stack.applicationUrl() + path, RequestOptions.create().setForm(form))
                .text();
    }

    @Test
    void resubmitted_form_creates_one_refund_for_approval() {
        String payment = "/desk/payment?caller=gallery&id=order-8001";
        assertThat(ann.open(payment).type(AMOUNT, "1,500").press(REFUND).text()).contains("such as 1500.00");
        assertThat(ann.type(AMOUNT, "150").press(REFUND).text())
                .contains("refundable balance is only €120.00", "Refundable balance €120.00");
        assertThat(ann.type(AMOUNT, "45,50").press(REFUND).text())
                .contains(
                        "Refund €45.50?",
                        "sent only after someone else approves it",
                        "The refundable balance will be €74.50");
        PlaywrightAssertions.assertThat(ann.page.locator("#refund-reason")).isFocused();
        String dialog = ann.page.url().substring(stack.applicationUrl().length());
        String key = ann.page.locator("[name=key]").inputValue();
        assertThat(shop.storedRefunds(key)).isZero();

        assertThat(ann.type("Reason", SCRIPT).press("Request approval").text())
                .contains("will be sent after someone else approves it");
        assertThat(ann.open(dialog).text()).contains("No second refund was created");
        assertThat(ann.open(payment)
                        .type(AMOUNT, "45.50")
                        .press(REFUND)
                        .assertAccessible()
                        .text())
                .contains("already has a refund of the same amount");

        String approval = "/desk/approval?caller=gallery&key=" + key;
        assertThat(ann.open(approval).text())
                .contains("someone else must approve")
                .doesNotContain("Approve and send");
        String seen = ann.page.locator("[name=refund]").inputValue();
        assertThat(post(ann, "/desk/approvals/approve", Map.of("refund", seen)))
                .contains("Someone else must approve it");
        assertThat(post(bob, "/desk/approvals/approve", Map.of("refund", CALLER + "/" + key + "/0")))
                .contains("was not approved");
        assertThat(shop.attempts(key)).isEmpty();

        assertThat(bob.open(approval).assertAccessible().text()).contains("wallet-order-8001/order-8001", SCRIPT);
        assertThat(bob.press("Approve and send €45.50").text()).contains("1 refund approved");
        assertThat(ann.type("Reason for rejecting", "too late").press("Reject").text())
                .contains("was not rejected: It had already been decided");
        shop.awaitState(key, "succeeded");
        post(bob, "/desk/approvals/approve", Map.of("refund", seen));
        assertThat(shop.movedAtLedger("order-8001")).containsExactly(4_550L);
        assertThat(bob.open("/desk/audit?key=" + key).text())
                .containsOnlyOnce("Requested a refund " + key)
                .containsOnlyOnce("Approved a decision Send the refund " + key);
    }
}
