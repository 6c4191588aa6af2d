package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.Cancellation;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stripe's signed events open and close disputes of payments of 100.00 EUR. The fake would refund a disputed one. */
@EndToEndTest
@Tag("slow")
class DisputesIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final String CALLER = "disputes";

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    private final IntakeClient caller = IntakeClient.of(STACK, CALLER);

    @Test
    void shop_cannot_refund_amount_already_charged_back() {
        takes("fraud");
        long orphans = SHOP.observationsOfNoRefund();

        tell("created", "fraud", "needs_response", 10_000);
        assertThat(refund("fraud-1", "fraud").text("pending_reason")).startsWith("held: the payment is disputed");

        tell("closed", "fraud", "lost", 10_000);
        caller.post("/v1/payments/fraud/dispute", null, "{\"disputed\":false}");
        assertThat(refund("fraud-2", "fraud").text("code")).isEqualTo("exceeds_refundable");

        assertThat(caller.get("/v1/payments/fraud").text("external_minor")).isEqualTo("10000");
        assertThat(STRIPE.paidOrPendingAmounts("pi_fraud")).isEmpty();
        assertThat(SHOP.observationsOfNoRefund()).isEqualTo(orphans);
    }

    @Test
    void refund_needs_review_after_chargeback_of_same_amount() {
        takes("same");
        tell("created", "same", "needs_response", 3_000);
        assertThat(refund("same", "same").text("pending_reason")).startsWith("held: the payment is disputed");

        tell("closed", "same", "lost", 3_000);

        SHOP.awaitState("same", "manual_review");
        assertThat(SHOP.stateAndReason("same")).isEqualTo("manual_review possible_duplicate");
        assertThat(SHOP.refunds().cancel("same")).isEqualTo(Cancellation.CANCELLED);
        assertThat(STRIPE.paidOrPendingAmounts("pi_same")).isEmpty();
        assertThat(caller.get("/v1/payments/same").text("refundable_minor")).isEqualTo("7000");
        assertThat(SHOP.differences()).isEmpty();
    }

    @Test
    void lost_dispute_is_deducted_only_once_even_if_both_the_shop_and_stripe_report_it() {
        takes("told");
        String path = "/v1/payments/told/dispute";
        String lost = "{\"disputed\":false,\"lost_dispute_id\":\"dp_told\",\"lost_minor\":100}";
        assertThat(caller.post(path, null, lost.replace("100", "-100")).brief()).isEqualTo("400 body_invalid");

        caller.post(path, null, lost);
        assertThat(caller.post(path, null, lost).text("refundable_minor")).isEqualTo("9900");
        tell("closed", "told", "lost", 3_000);

        assertThat(caller.get("/v1/payments/told").text("refundable_minor")).isEqualTo("7000");
    }

    @Test
    void shop_can_report_a_stripe_dispute_under_its_own_id_only_on_purpose() {
        takes("own");
        String path = "/v1/payments/own/dispute";
        String lost = "{\"disputed\":false,\"lost_dispute_id\":\"cb-17\",\"lost_minor\":100%s}";

        assertThat(caller.post(path, null, lost.formatted("")).brief()).isEqualTo("409 dispute_conflict");

        assertThat(caller.post(path, null, lost.formatted(",\"separate_dispute\":true"))
                        .text("refundable_minor"))
                .isEqualTo("9900");
    }

    private Http.Response refund(String key, String payment) {
        return caller.refund(key, payment, 3_000, "EUR");
    }

    private static void takes(String payment) {
        STRIPE.capture("pi_" + payment, 10_000, "eur");
        SHOP.register(
                payment,
                new Payment.ProviderRef("stripe", StripeAccount.NAME, "pi_" + payment),
                new Money(10_000, "EUR"));
    }

    private static void tell(String change, String payment, String status, long amount) {
        String event = """
                {"id":"evt_%1$s_%2$s","object":"event","created":1796040000,"type":"charge.dispute.%1$s","data":{"object":{"id":"dp_%2$s",
                "object":"dispute","amount":%4$d,"charge":"ch_%2$s","currency":"eur","payment_intent":"pi_%2$s","status":"%3$s"}}}
                """.formatted(change, payment, status, amount);
        assertThat(StripeAccount.sendWebhook(STACK.applicationUrl(), event)).isEqualTo(204);
    }
}
