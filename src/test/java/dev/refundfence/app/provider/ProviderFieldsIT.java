package dev.refundfence.app.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.client.Refund;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Provider fields over HTTP and at the desk. The stack's settings take a destination charge's transfer and fee back. */
@EndToEndTest
@Tag("slow")
class ProviderFieldsIT {
    private final Purchase purchase = Purchase.at("stripe");
    private final String query = "?caller=" + Purchase.CALLER + "&key=" + purchase.key("r");

    ProviderFieldsIT() {
        SharedStack.STRIPE.captureDestinationCharge(purchase.id(), 10_000, "EUR", 500);
    }

    @Test
    void provider_specific_fields_are_shown_to_approver_and_sent_to_stripe() {
        String body = """
                {"dry_run":false,"caller":"%s","operation_key":"%s","payment_id":"%s","amount_minor":3000,"currency":"EUR",\
                "provider_fields":{"refund_application_fee":false}}""".formatted(Purchase.CALLER, purchase.key("r"), purchase.id());
        var api = new OperatorProbe(SharedStack.STACK);
        api.post("/refunds", body);
        assertThat(api.get("/refunds/" + Purchase.CALLER + "/" + purchase.key("r"))
                        .body()
                        .get("sent_fields"))
                .hasToString("{\"refund_application_fee\":false}");
        DeskClient desk = SharedStack.desk();

        assertThat(desk.open("/desk?cause=held_approval").text()).contains("Keep our application fee");
        DeskClient.Page page = desk.open("/desk/approval" + query);
        assertThat(page.text()).contains("Keep our application fee");
        page.send("/desk/login/language", "language", "zh-Hant-TW");
        page = desk.open("/desk/approval" + query);
        assertThat(page.text()).contains("不退還平台手續費");
        page.send("/desk/approvals/approve", "alone", "");

        assertThat(purchase.awaitDecision("r")).isEqualTo("succeeded");
        assertThat(purchase.fake().receivedFields(purchase.id()).getFirst())
                .containsKey("reverse_transfer")
                .doesNotContainKey("refund_application_fee");
    }

    @Test
    void operators_can_resend_a_refund_without_taking_money_back_from_the_seller() {
        SharedStack.STRIPE.reverseTransfer(purchase.id());
        String body = """
                {"payment_id":"%s","amount_minor":3000,"currency":"EUR","provider_fields":{"reverse_transfer":%s}}""";
        assertThat(Purchase.SHOP
                        .post("/v1/refunds", purchase.key("r"), body.formatted(purchase.id(), "1.5"))
                        .text("detail"))
                .startsWith("provider_fields.reverse_transfer must be");
        assertThat(Purchase.SHOP
                        .post("/v1/refunds", purchase.key("r"), body.formatted(purchase.id(), true))
                        .status())
                .isEqualTo(201);
        assertThat(purchase.awaitDecision("r")).isEqualTo("manual_review");
        DeskClient desk = SharedStack.desk();

        assertThat(desk.open("/desk/refund" + query).text())
                .contains("Transfer to the seller cannot be reversed", "Reverse the transfer to the seller")
                .doesNotContainIgnoringCase("refunded already");
        assertThat(desk.open("/desk/refund" + query).offered()).contains("send_without_reversal");
        Purchase.approve(purchase.propose("r", "send_without_reversal", ""));

        assertThat(purchase.awaitDecision("r")).isEqualTo("succeeded");
        purchase.assertPaidOnce(3_000);
        assertThat(desk.open("/desk/refund" + query).text())
                .contains(
                        "Send without reversing the transfer",
                        "without reversing a transfer to the seller or refunding our application fee");
        assertThat(Refund.fromJson(Purchase.SHOP
                                .get("/v1/refunds/" + purchase.key("r"))
                                .raw()
                                .body())
                        .withoutReversal())
                .isTrue();
    }

    @Test
    void desk_offers_no_retry_for_failed_refund_with_provider_specific_fields() {
        String body = """
                {"payment_id":"%s","amount_minor":3000,"currency":"EUR","provider_fields":{"reverse_transfer":false}}""";
        SharedStack.STRIPE.setInitialStatus(purchase.id(), "failed");
        Purchase.SHOP.post("/v1/refunds", purchase.key("r"), body.formatted(purchase.id()));
        assertThat(purchase.awaitDecision("r")).isEqualTo("failed");

        assertThat(SharedStack.desk().open("/desk/refund" + query).text())
                .contains("cannot set such parameters")
                .doesNotContain("Create a new refund");
    }
}
