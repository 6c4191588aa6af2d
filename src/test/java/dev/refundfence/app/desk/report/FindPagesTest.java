package dev.refundfence.app.desk.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.desk.DeskClient.Page;
import dev.refundfence.app.desk.DeskFixture;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.review.ReviewFixture;
import dev.refundfence.refund.ValidRefundRequest;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Where a search leads, and where its text does not go. */
@Tag("service")
@Tag("slow")
@Tag("mariadb")
class FindPagesTest {

    private final DeskFixture desk = DeskFixture.shared();
    private final StoreFixture store = desk.store;
    private final String payment = store.payment();

    private Page search(String text) {
        return desk.as("ann").open("/desk/find").send("/desk/find", "q", text);
    }

    private String refundOf(String paymentId, String email) {
        ValidRefundRequest plain = StoreFixture.request(paymentId, 100);
        var extras = new ValidRefundRequest.Extras(null, Map.of("email", email), false, Map.of());
        store.refundIntake.accept(
                new ValidRefundRequest(plain.key(), paymentId, plain.amount(), extras, null, false, null));
        store.cancel(plain.key());
        return plain.key().operationKey().value();
    }

    @Test
    void search_with_single_match_opens_its_page_directly() {
        assertThat(search(" " + payment + "\u00a0").select("h1").text()).isEqualTo("Payment " + payment);

        var review = new ReviewFixture(store);
        review.outside(payment, 500, true);
        String dashboardRefund =
                review.standing(payment).outflows().getFirst().outflow().reference();
        assertThat(search(dashboardRefund).select("h1").text()).isEqualTo("Payment " + payment);

        String key = refundOf(payment, payment + "@example.com");
        assertThat(search(payment + "@Example.com").text()).contains(key, "What you can tell the customer");
        assertThat(search("ch_unknown").select("a[href$=provider?id=ch_unknown]"))
                .hasSize(1);
    }

    @Test
    void searching_for_a_number_finds_both_ids_and_amounts() {
        var at = new Payment.ProviderRef(StoreFixture.LEDGER, StoreFixture.ACCOUNT, "debit-912800");
        store.paymentIntake.register(new Payment(StoreFixture.SHOP, "912800", at, new Money(500, "EUR")));
        assertThat(search("912800").select("h1").text()).isEqualTo("Payment 912800");

        String inYen = store.payment(912_800, "JPY");

        assertThat(search("912800").text()).containsSubsequence("Payment 912800", "Payments with this amount", inYen);
        assertThat(search("#912800").select("h1").text()).isEqualTo("Payment 912800");
    }

    @Test
    void search_by_amount_lists_only_newest_twenty_payments() {
        List<String> ids =
                Stream.generate(() -> store.payment(73_190, "EUR")).limit(21).toList();

        Page found = search("731.90");

        assertThat(found.select(".found a").eachText())
                .isEqualTo(ids.subList(1, 21).reversed());
        assertThat(found.text()).contains("only the newest 20");
    }

    @Test
    void search_result_for_unrefunded_order_has_refund_button() {
        var other = new Payment.ProviderRef(StoreFixture.LEDGER, StoreFixture.ACCOUNT, "kiosk-" + payment);
        store.paymentIntake.register(new Payment(new Caller("kiosk"), payment, other, new Money(500, "EUR")));

        Page found = search(payment);

        assertThat(found.select(".order a.button").eachAttr("href"))
                .containsExactlyInAnyOrder(
                        "/desk/payment?caller=shop&id=" + payment, "/desk/payment?caller=kiosk&id=" + payment);
        assertThat(found.select(".empty")).isEmpty();
    }

    @Test
    void search_text_stays_out_of_urls_and_audit_log() {
        String email = "jane." + payment + "@example.com";
        String first = refundOf(payment, email);
        String second = refundOf(store.payment(), email);
        DeskClient vera = new DeskClient(desk).logIn("vera");

        String results = vera.post("/desk/find", "q=" + email).location();
        String nothing = vera.post("/desk/find", "q=jane.nobody@example.com&state=failed")
                .location();

        assertThat(results + nothing).doesNotContain("jane");
        String page = vera.get(results).body();
        assertThat(page).contains(first, second);
        assertThat((page + vera.get(nothing).body()).replaceAll("value=\"jane[^\"]*\"", ""))
                .doesNotContain("jane");
        assertThat(search("jane.nobody@example.com").select("[href*=jane]")).isEmpty();
        assertThat(vera.get(Jsoup.parse(page).expectFirst("a[href*=find.csv]").attr("href"))
                        .body())
                .contains(first, second);
        assertThat(vera.get("/desk/audit?who=vera&action=export").body())
                .contains("search=hidden")
                .doesNotContain("jane");
        assertThat(desk.as("ann").open(results).text())
                .contains("belongs to another user")
                .doesNotContain(first, "jane");
    }

    @Test
    void payment_reassigned_to_another_shop_is_found_under_new_shop() {
        String page = "/desk/payment?caller=shop&id=" + payment;
        assertThat(desk.as("ann")
                        .open(page)
                        .decide("/desk/payment/decide", "move_payment", "move_payment", "nobody")
                        .text())
                .contains("Nothing was saved. A field is empty or invalid.");
        desk.as("ann").open(page).decide("/desk/payment/decide", "move_payment", "move_payment", "kiosk");

        Page proposal = desk.as("bob").open(page);
        assertThat(proposal.text()).contains("Move this payment of €100.00", "Move to shop kiosk");
        assertThat(proposal.send("/desk/approve").text())
                .contains("View the payment in kiosk")
                .doesNotContain("Refund this payment");

        assertThat(search(payment).select("input[name=caller]").val()).isEqualTo("kiosk");
    }
}
