package dev.refundfence.app.provider;

import static dev.refundfence.app.support.SharedStack.STACK;
import static dev.refundfence.app.support.SharedStack.STRIPE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.PaymentScene;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Registration;
import dev.refundfence.core.Money;
import java.net.URI;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A direct charge of Stripe Connect, from each entrance to the desk. */
@EndToEndTest
@Tag("slow")
class SellersIT {

    private static final String CALLER = "rejections";

    private static final Money TICKET = new Money(4_500, "EUR");

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    private final HttpRefundClient http =
            new HttpRefundClient(URI.create(STACK.applicationUrl()), CALLER, SharedStack.SECRET + CALLER);
    private final DeskClient desk = SharedStack.desk();

    @Test
    void refund_waits_while_sellers_stripe_account_is_disconnected_then_succeeds() {
        STRIPE.captureDirectCharge("acct_gone", "pi_gone", 4_500, "EUR", 0);
        var payment = new NewPayment("gone", "stripe", "pi_gone", TICKET).withSeller("acct_gone");
        assertThat(SHOP.refunds().register(payment)).isEqualTo(new Registration.Registered());
        STRIPE.disconnect("acct_gone");

        http.request(new NewRefund("gone", payment, TICKET));

        SHOP.await(
                "the caller's reason",
                "gone",
                () -> SHOP.client().get("/v1/refunds/gone").body().toString().contains("seller_disconnected"));
        assertThat(SHOP.client().get("/v1/payments/gone").body().toString()).contains("\"seller\":\"acct_gone\"");
        assertThat(desk.open("/desk").text()).contains("The seller is not connected");
        DeskClient.Page page = desk.open("/desk/refund?caller=" + CALLER + "&key=gone");
        assertThat(page.text()).contains("Ask the seller to reconnect", "Seller acct_gone");
        assertThat(page.select("a[href=https://dashboard.stripe.com/acct_gone/test/payments/pi_gone]"))
                .isNotEmpty();

        STRIPE.reconnect("acct_gone");
        SHOP.awaitState("gone", "succeeded");
        assertThat(STRIPE.paidOrPendingAmounts("pi_gone")).containsExactly(4_500L);
    }

    @Test
    void refund_waits_until_sellers_stripe_account_has_enough_funds() {
        STRIPE.captureDirectCharge("acct_broke", "pi_broke", 4_500, "EUR", 0);
        STRIPE.captureDirectCharge("acct_broke", "pi_unregistered", 4_500, "EUR", 0);
        STRIPE.refundInDashboard("pi_unregistered", 100);
        STRIPE.emptySellerBalance("acct_broke");
        var scene = new PaymentScene(SHOP, "stripe", "broke", "pi_broke", new Money(4_500, "EUR"));

        assertThat(lookUp("")).contains("Check the ID, the provider and the seller");
        assertThat(lookUp("acct_broke")).contains("The payment is now registered", "Seller acct_broke");
        scene.ask();

        SHOP.await(
                "the wait for the seller", "broke", () -> scene.page(desk).contains("The seller’s balance is too low"));
        assertThat(desk.open("/desk/providers").text())
                .contains("Waiting for sellers to add funds: 1 refund is waiting for €45.00 in funds (acct_broke)");
        STRIPE.topUpSeller("acct_broke");
        scene.deliverEvent(2);
        SHOP.awaitState("broke", "succeeded");
        assertThat(SHOP.evidence("broke")).contains("event succeeded");

        scene.deliver(STRIPE.events().stream()
                .filter(event -> event.contains("pi_unregistered"))
                .findFirst()
                .orElseThrow());
        assertThat(SHOP.updates
                        .sql(
                                "SELECT CONCAT(status_word, ' ', provider_account) FROM provider_observations WHERE provider_refund_id = ?")
                        .param(STRIPE.refundIds("pi_unregistered").getFirst())
                        .query(String.class)
                        .list())
                .containsExactly("other_account acct_broke");
    }

    private String lookUp(String seller) {
        return desk.open("/desk/new-refund/provider")
                .send(
                        "/desk/new-refund/provider",
                        "provider",
                        "stripe",
                        "id",
                        "ch_broke",
                        "caller",
                        CALLER,
                        "order",
                        "broke",
                        "seller",
                        seller)
                .text();
    }
}
