package dev.refundfence.workflow.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.refund.RefundRequest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OrderSignerTest {

    /** The expected values were made with Python's hmac, from the lines that docs/reference/signed-requests.md names. */
    @Test
    void a_summary_is_genuine_only_for_its_question_and_its_document() {
        var orders = new SignedOrders("shop", "s".repeat(32));
        var question = orders.question("key", "one");
        String summary = new OrderSigner("s".repeat(32)).summary("{\"state\":\"ready\"}", question.signature());

        assertThat(orders.isGenuine(summary, question)).isTrue();
        assertThat(orders.isGenuine(summary.replace("ready", "failed"), question))
                .isFalse();
        assertThat(orders.isGenuine(summary, orders.question("key", "two"))).isFalse();
    }

    @Test
    void signatures_cover_the_documented_fields() {
        OrderSigner signer = new OrderSigner("s".repeat(32));
        RefundKey key = new RefundKey(new Scope("shop"), new OperationKey("r-1"));
        Money amount = new Money(1500, "EUR");

        assertThat(signer.refund(new RefundRequest(key, "p-1", amount, RefundRequest.Extras.NONE)))
                .isEqualTo("ae647e0b63c59e74551d5e7f5f072e82e16c504055363c6d7e8f8499623cbda5");
        assertThat(signer.payment(new PaymentRequest(
                        key.scope(), "p-1", new PaymentRequest.At("stripe", "acct", "pi_1"), amount)))
                .isEqualTo("77a0e7026008f82ba0354ac802849fa985fc705edf4edaeb4ca0578146263902");
        assertThat(signer.cancel(key)).isEqualTo("2f4a86ee37a6fad9ea9bbff60564af66886e29be49060aadc7cefce8e441a4ab");
    }

    @Test
    void text_is_read_only_with_its_secret_on_its_own_order_and_undamaged() {
        OrderSigner own = new OrderSigner("a".repeat(32));
        RefundOrder order = new RefundOrder("shop", "r-1", "pay-1", 100, "EUR", "for Miller", Map.of("name", "Miller"));
        RefundOrder sent = own.protect(order, ((RefundOrders.Parsed) RefundOrders.parse(order)).request());

        assertThat(sent.toString()).doesNotContain("Miller");
        assertThat(own.decrypt(sent)).contains(order.signed(sent.signature()));
        assertThat(new OrderSigner("b".repeat(32)).decrypt(sent)).isEmpty();
        assertThat(own.decrypt(sent.signed("of another order"))).isEmpty();
        for (String damaged : List.of("", "?", "AAAA" + sent.encryptedText())) {
            assertThat(own.decrypt(sent.withText(null, null, damaged))).isEmpty();
        }
    }
}
