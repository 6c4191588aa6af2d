package dev.refundfence.app.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.orders.OrdersCaller;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.core.Money;
import dev.refundfence.services.Stack;
import dev.refundfence.store.payment.Payment;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.RestClient;
import tools.jackson.databind.node.ObjectNode;

/** A provider that the application knows only as a jar in its folder of plugins. */
@Tag("service")
@Tag("shared-stack")
class PluginIT {

    private static final Stack STACK = SharedStack.STACK;
    private static final List<String> KEYS = List.of("paper-1", "paper-2");

    @Test
    void refunds_are_paid_once_despite_lost_replies_and_one_webhook_returns_them_both() {
        try (Shop shop = Shop.at(STACK, "plugin")) {
            var caller = new OrdersCaller(STACK.applicationUrl(), "plugin", SharedStack.SECRET + "plugin");
            for (String key : KEYS) {
                shop.register(key, new Payment.At("paper", "default", key), new Money(5_000, "EUR"));
                caller.post("/v1/refunds", key, OrdersCaller.refundBody(key, 1_500, "EUR"));
            }
            KEYS.forEach(key -> shop.awaitState(key, "succeeded"));
            List<ObjectNode> made = SharedStack.PAPER.refunds;
            assertThat(made).map(refund -> refund.path("payment").asString()).containsExactlyInAnyOrderElementsOf(KEYS);

            made.forEach(refund -> refund.put("state", "torn"));
            String webhook = "{\"refunds\":" + made + "}";
            String acknowledgement = RestClient.create(STACK.applicationUrl())
                    .post()
                    .uri("/webhooks/paper")
                    .header("Paper-Signature", StripeAccount.hmac(PaperPlugin.WEBHOOK_SECRET, webhook))
                    .body(webhook)
                    .retrieve()
                    .body(String.class);

            assertThat(acknowledgement).isEqualTo("received");
            KEYS.forEach(key -> shop.awaitState(key, "returned"));
        }
    }
}
