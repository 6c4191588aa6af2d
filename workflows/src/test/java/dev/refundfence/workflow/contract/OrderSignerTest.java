package dev.refundfence.workflow.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.EarlierRefund;
import dev.refundfence.core.Money;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.core.Scope;
import dev.refundfence.refund.PaymentRequest;
import dev.refundfence.refund.RefundRequest;
import dev.refundfence.workflow.contract.RefundWorkflow.AcceptResult;
import io.temporal.common.converter.DefaultDataConverter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OrderSignerTest {

    private static final Instant THEN = Instant.ofEpochSecond(1_780_000_000);
    private static final EarlierRefund FULL = new EarlierRefund(3_000, THEN, "re_1", "old-1");
    private static final EarlierRefund BARE = new EarlierRefund(500, null, null, null);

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

    /** The expected values were made with Python's hmac, from the lines that docs/reference/signed-requests.md names. */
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
        assertThat(signatureWith(payment("pi_1", null, FULL, BARE)))
                .isEqualTo("371b5f188fd8f321408ac20962092b526dabf841d8ed4c0697b17a4ac78e6aa3");
    }

    @Test
    void no_part_of_a_carried_payment_can_be_stripped_or_swapped() {
        assertThat(Stream.of(
                                payment("pi_1", null, FULL, BARE),
                                null,
                                payment("pi_2", null, FULL, BARE),
                                payment("pi_1", new Money(9_000, "EUR"), FULL, BARE),
                                payment("pi_1", null),
                                payment("pi_1", null, FULL),
                                payment("pi_1", null, BARE),
                                payment("pi_1", null, new EarlierRefund(3_001, THEN, "re_1", "old-1"), BARE),
                                payment("pi_1", null, new EarlierRefund(3_000, null, "re_1", "old-1"), BARE),
                                payment("pi_1", null, new EarlierRefund(3_000, THEN, null, "old-1"), BARE),
                                payment("pi_1", null, new EarlierRefund(3_000, THEN, "re_1", null), BARE),
                                payment("pi_1", null, new EarlierRefund(3_000, THEN, "old-1", "re_1"), BARE),
                                payment(
                                        "pi_1",
                                        null,
                                        new EarlierRefund(3_000, THEN, "re_1", null),
                                        new EarlierRefund(500, null, null, "old-1")))
                        .map(OrderSignerTest::signatureWith))
                .doesNotHaveDuplicates();
    }

    private static NewPayment payment(String providersId, Money captured, EarlierRefund... earlier) {
        return new NewPayment("p-1", "stripe", providersId, captured).withEarlierRefunds(List.of(earlier));
    }

    /** The signature that a client sends. It must be the one that the workers expect for the order that arrives. */
    private static String signatureWith(NewPayment payment) {
        List<RefundOrder> sent = new ArrayList<>();
        new SignedOrders("shop", "s".repeat(32))
                .request(
                        new NewRefund("r-1", "p-1", new Money(1500, "EUR"), null, Map.of(), false, payment),
                        (order, request) -> {
                            sent.add(order);
                            return new AcceptResult(AcceptResult.ACCEPTED, "ready", null, null);
                        });
        RefundOrder arrived = RefundDataConverter.create()
                .fromPayload(
                        DefaultDataConverter.STANDARD_INSTANCE
                                .toPayload(sent.get(0))
                                .orElseThrow(),
                        RefundOrder.class,
                        RefundOrder.class);
        assertThat(new OrderSigner("s".repeat(32))
                        .refund(((RefundOrders.Parsed) RefundOrders.parse(arrived)).request()))
                .isEqualTo(arrived.signature());
        return arrived.signature();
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
