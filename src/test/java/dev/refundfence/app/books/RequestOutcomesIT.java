package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.services.Stack;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither a dispute, a decline nor a payment's history leaves a customer unpaid in silence. Payments are of 100.00. */
@EndToEndTest
@Tag("slow")
class RequestOutcomesIT {

    private static final Stack STACK = SharedStack.STACK;
    private static final OperatorProbe OPERATORS = new OperatorProbe(STACK);
    private static final IntakeClient SHOP = IntakeClient.of(STACK, Purchase.CALLER);

    @ParameterizedTest
    @CsvSource({"won, succeeded, 3000", "lost, paid_another_way, 0"})
    void refund_of_a_disputed_payment_is_sent_only_if_we_win_the_dispute(String result, String state, long paid) {
        Purchase purchase = Purchase.at("stripe");
        purchase.reportDispute("needs_response");

        purchase.ask("return", 3_000);
        assertThat(isHeld(purchase)).isTrue();
        purchase.reportDispute(result);

        assertThat(purchase.awaitDecision("return")).isEqualTo(state);
        purchase.assertPaidOnce(paid);
    }

    @ParameterizedTest
    @CsvSource({"false, succeeded, 4000", "true, manual_review, 0"})
    void paypal_order_id_is_resolved_unless_its_capture_is_another_payment(boolean isTaken, String state, long paid) {
        Purchase capture = isTaken ? Purchase.at("paypal") : Purchase.unregisteredAt("paypal");
        var order = new Purchase("paypal", "O" + capture.id());
        assertThat(SHOP.register(order.id(), "paypal", order.id(), 10_000, "EUR")
                        .status())
                .isEqualTo(201);

        order.ask("return", 4_000);

        assertThat(order.awaitDecision("return", Duration.ofMinutes(1)))
                .as(order.summary())
                .isEqualTo(state);
        capture.assertPaidOnce(paid);
        assertThat(SHOP.register(order.id(), "paypal", order.id(), 10_000, "EUR")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void approval_still_counts_after_a_paypal_order_id_is_resolved() {
        Purchase capture = Purchase.unregisteredAt("paypal");
        capture.fake().capture(capture.id(), 10_000, "CHF");
        var order = new Purchase("paypal", "O" + capture.id());
        SHOP.register(order.id(), "paypal", order.id(), 10_000, "CHF");
        SHOP.refund(order.key("return"), order.id(), 6_000, "CHF");

        assertThat(OPERATORS
                        .approveAsShown("/refunds/" + Purchase.CALLER + "/" + order.key("return"))
                        .status())
                .isEqualTo(200);

        assertThat(order.awaitDecision("return", Duration.ofMinutes(1))).isEqualTo("succeeded");
        capture.assertPaidOnce(6_000);
        assertThat(TestSql.owner(SharedStack.STACK)
                        .sql(
                                "SELECT operator FROM operator_actions WHERE action = 'correct_payment' AND payment_id = ?")
                        .param(order.id())
                        .query(String.class)
                        .list())
                .containsExactly("provider paypal");
    }

    @Test
    void failed_refund_is_listed_at_the_desk_until_it_is_marked_as_handled() {
        Purchase purchase = Purchase.at("stripe");
        SharedStack.STRIPE.rejectNext(purchase.id(), "\"code\":\"expired_card\"");
        String key = purchase.key("return");
        OPERATORS.post("/refunds", """
                {"dry_run":false,"caller":"%s","operation_key":"%s","payment_id":"%s","amount_minor":3000,
                "currency":"EUR","reason":"goodwill"}""".formatted(Purchase.CALLER, key, purchase.id()));
        OPERATORS.post(
                STACK.operators().second(),
                "/resolutions/" + purchase.refundForOperators("return").body().path("proposal") + "/approve",
                "{\"effect\":\"send 30.00 EUR\"}");
        assertThat(purchase.awaitDecision("return")).isEqualTo("failed");

        DeskClient desk = SharedStack.desk();
        assertThat(desk.open("/desk?cause=unpaid").text()).contains(key);
        assertThat(desk.open(page(purchase)).text()).contains("Mark as handled");
        String id = TestSql.owner(STACK)
                .sql("SELECT id FROM refund_jobs WHERE operation_key = ?")
                .param(key)
                .query(String.class)
                .single();
        desk.open("/desk/many?cause=unpaid")
                .send("/desk/many/clear/unpaid", "selected", id, "reason", "sent a voucher");
        assertThat(desk.open("/desk?cause=unpaid").text()).doesNotContain(key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "adyen"})
    void importing_same_manual_payout_twice_deducts_it_once(String provider) {
        Purchase purchase = Purchase.at(provider);
        String path = "/v1/payments/" + purchase.id();
        assertThat(SHOP.put(path, withHistory(purchase, "")).body().toString()).contains("paid_another_way");

        for (int load = 0; load < 2; load++) {
            Response loaded = SHOP.put(path, withHistory(purchase, ",\"paid_another_way\":true"));
            assertThat(loaded.text("refundable_minor")).as("%s", loaded.body()).isEqualTo("7000");
        }
        assertThat(purchase.request("return", 3_000).brief()).isEqualTo("200 succeeded");
        purchase.ask("another", 3_000);
        purchase.awaitSendOrStop("another");
        if (provider.equals("adyen")) {
            purchase.deliverLastEvent();
        }

        assertThat(purchase.awaitDecision("another")).isEqualTo("succeeded");
        purchase.assertPaidOnce(3_000);
        assertThat(purchase.openCases()).isEmpty();
    }

    private static String withHistory(Purchase purchase, String moreFields) {
        return """
                {"provider":"%s","provider_payment_id":"%s","captured_minor":10000,"currency":"EUR",
                "earlier_refunds":[{"amount_minor":3000,"operation_key":"%s"%s}]}""".formatted(purchase.provider(), purchase.id(), purchase.key("return"), moreFields);
    }

    private static boolean isHeld(Purchase purchase) {
        return purchase.refund("return").text("pending_reason").startsWith("held: the payment is disputed");
    }

    private static String page(Purchase purchase) {
        return "/desk/refund?caller=" + Purchase.CALLER + "&key=" + purchase.key("return");
    }
}
