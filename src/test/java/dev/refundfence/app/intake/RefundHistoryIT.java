package dev.refundfence.app.intake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Payments that have earlier refunds, grow, were registered wrongly or were never registered, over HTTP. The fake providers judge. */
@EndToEndTest
@Tag("slow")
class RefundHistoryIT {
    private static final String CALLER = "past";
    private static final IntakeClient CLIENT = client(CALLER);

    // Above the numbers that other classes give their payments.
    private static final AtomicLong PAYMENTS = new AtomicLong(7_400_000);

    @AutoClose
    private static final Shop SHOP = Shop.at(SharedStack.STACK, CALLER);

    /** A payment in EUR at a fake provider. {@code id} is the provider's. */
    private record Order(String provider, String id) {
        static Order captured(String provider, long minor) {
            var order = new Order(provider, SharedStack.fake(provider).paymentId(PAYMENTS.incrementAndGet()));
            order.fake().capture(order.id, minor, "EUR");
            return order;
        }

        FakeProvider fake() {
            return SharedStack.fake(provider);
        }

        /** The shop's own id of the payment. */
        String name() {
            return "order-" + id;
        }

        String key(String refund) {
            return id + "-" + refund;
        }

        /** The old system refunds, and no webhook is sent. Returns the provider's id of the refund. */
        String refundedDaysAgo(int days, long minor) {
            return fake().refundByOtherSystem(id, minor, Instant.now().minus(Duration.ofDays(days)), false);
        }

        /** {@code earlierRefunds}: JSON objects. */
        String body(long minor, String... earlierRefunds) {
            String history =
                    earlierRefunds.length == 0 ? "" : ",\"earlier_refunds\":[" + String.join(",", earlierRefunds) + "]";
            return """
                    {"provider":"%s","provider_payment_id":"%s","captured_minor":%d,"currency":"EUR"%s}""".formatted(provider, id, minor, history);
        }

        Response register(long minor, String... earlierRefunds) {
            return CLIENT.put("/v1/payments/" + name(), body(minor, earlierRefunds));
        }

        Response correct(String body) {
            return CLIENT.post("/v1/payments/" + name() + "/correction", null, body);
        }

        Response payment() {
            return CLIENT.get("/v1/payments/" + name());
        }

        Response request(String refund, long minor) {
            return CLIENT.refund(key(refund), name(), minor, "EUR");
        }

        /** Requests a new refund, and returns its {@link #outcome}. */
        String refund(String refund, long minor) {
            Response response = request(refund, minor);
            assertThat(response.status()).as("%s", response.body()).isEqualTo(201);
            return outcome(refund);
        }

        /** Waits until the refund is closed or in review, and returns that with all that the provider has paid. */
        String outcome(String refund) {
            if (provider.equals("adyen")) {
                SHOP.await(
                        "a send or a stop",
                        key(refund),
                        () -> isDecided(refund) || SHOP.attempts(key(refund)).contains("send pending"));
                deliverLastWebhook();
            }
            SHOP.await("a decision", key(refund), () -> isDecided(refund));
            return SHOP.stateAndReason(key(refund)) + ", paid " + fake().paidOrPendingAmounts(id);
        }

        private boolean isDecided(String refund) {
            return !SHOP.state(key(refund)).matches("ready|running");
        }

        void deliverLastWebhook() {
            String event = fake().events().stream()
                    .filter(body -> body.contains(id))
                    .toList()
                    .getLast();
            SharedStack.deliver(provider, event);
        }
    }

    @AfterEach
    void records_stay_consistent() {
        assertThat(SHOP.differences()).isEmpty();
    }

    // Earlier refunds

    @ParameterizedTest
    @ValueSource(strings = {"adyen", "stripe", "paypal", "mollie"})
    void refund_imported_from_a_legacy_system_is_not_paid_again(String provider) {
        Order order = Order.captured(provider, 10_000);
        String refundId = order.refundedDaysAgo(3, 3_000);
        assertThat(order.register(10_000, earlier(3_000, refundId, order.key("old")))
                        .status())
                .isEqualTo(201);

        Response repeat = order.request("old", 3_000);

        assertThat(repeat.brief()).isEqualTo("200 succeeded");
        assertThat(repeat.text("provider_refund_id")).isEqualTo(refundId);
        assertThat(order.request("old", 2_000).brief()).isEqualTo("422 operation_key_conflict");
        assertThat(order.fake().paidOrPendingAmounts(order.id)).containsExactly(3_000L);
        assertThat(SHOP.events(order.key("old"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, 10500", "false, 10500", "true, 1500"})
    void small_old_refund_does_not_make_a_new_refund_look_like_a_duplicate(boolean isDeclared, long minor) {
        Order ticket = Order.captured("stripe", 12_000);
        ticket.refundedDaysAgo(200, 1_500);
        Response registered = isDeclared ? ticket.register(12_000, "{\"amount_minor\":1500}") : ticket.register(12_000);
        assertThat(registered.status()).isEqualTo(201);

        assertThat(ticket.refund("cancel", minor)).isEqualTo("succeeded, paid [1500, " + minor + "]");
        assertThat(ticket.payment().text("external_minor")).isEqualTo("1500");
    }

    @Test
    void refund_is_not_sent_if_the_request_says_it_was_already_paid() {
        Order order = Order.captured("adyen", 10_000);
        String payment = order.body(10_000, earlier(3_000, order.refundedDaysAgo(3, 3_000), order.key("old")));

        assertThat(requestWith(CLIENT, order.key("old"), payment).brief()).isEqualTo("200 succeeded");
        assertThat(order.fake().paidOrPendingAmounts(order.id)).containsExactly(3_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"adyen", "stripe"})
    void refund_needs_review_if_the_legacy_system_just_refunded_an_equal_amount(String provider) {
        Order order = Order.captured(provider, 10_000);
        order.register(10_000);
        String refundId = order.fake().refundByOtherSystem(order.id, 3_000, Instant.now(), true);
        if (provider.equals("adyen")) {
            order.deliverLastWebhook();
        }
        assertThat(order.refund("late", 3_000)).isEqualTo("manual_review possible_duplicate, paid [3000]");

        assertThat(order.register(10_000, earlier(3_000, refundId, order.key("late")))
                        .status())
                .isEqualTo(200);

        assertThat(order.outcome("late")).startsWith("manual_review").endsWith("paid [3000]");
    }

    @Test
    void refund_paid_by_old_and_new_system_is_flagged_as_duplicate() {
        Order order = Order.captured("adyen", 10_000);
        order.register(10_000);
        String refundId = order.refundedDaysAgo(0, 3_000);
        assertThat(order.refund("both", 3_000)).isEqualTo("succeeded, paid [3000, 3000]");

        order.register(10_000, earlier(3_000, refundId, order.key("both")));

        Response payment = new OperatorProbe(SharedStack.STACK).get("/payments/" + CALLER + "/" + order.name());
        assertThat(payment.body().path("cases").findValuesAsString("reason")).containsExactly("paid_twice");
    }

    // Further captures

    @ParameterizedTest
    @CsvSource({"stripe, true", "stripe, false", "adyen, true"})
    void capturing_more_of_a_payment_increases_its_refundable_balance(String provider, boolean isRegisteredAgain) {
        Order order = Order.captured(provider, 4_000);
        order.fake().captureFirstPart(order.id, 4_000, 10_000, "EUR");
        assertThat(order.register(4_000).status()).isEqualTo(201);
        assertThat(order.refund("first", 1_000)).isEqualTo("succeeded, paid [1000]");

        order.fake().captureMore(order.id, 6_000);
        if (isRegisteredAgain) {
            assertThat(order.register(10_000).text("captured_minor")).isEqualTo("10000");
        }
        Response underAnotherId = CLIENT.put("/v1/payments/" + order.name() + "b", order.body(6_000));

        assertThat(underAnotherId.brief()).isEqualTo("409 payment_conflict");
        assertThat(underAnotherId.text("detail")).contains(order.name());
        assertThat(order.refund("second", 6_000)).isEqualTo("succeeded, paid [1000, 6000]");
        assertThat(order.register(4_000).text("refundable_minor"))
                .as("after a late repeat of the first registration")
                .isEqualTo("3000");
    }

    // One call, and other forms of an id

    @Test
    void stripe_charge_id_and_payment_intent_id_refer_to_the_same_payment() {
        Order order = Order.captured("stripe", 5_000);

        Response byCharge = requestWith(CLIENT, order.key("charge"), onlyId(FakeStripe.chargeOf(order.id)));

        assertThat(byCharge.text("payment_id")).isEqualTo(order.id);
        assertThat(order.outcome("charge")).isEqualTo("succeeded, paid [3000]");
        assertThat(requestWith(CLIENT, order.key("intent"), onlyId(order.id)).brief())
                .isEqualTo("422 exceeds_refundable");
    }

    @Test
    void caller_cannot_refund_a_payment_that_belongs_to_another_caller() {
        Order order = Order.captured("stripe", 5_000);
        order.register(5_000);

        Response response = requestWith(client("reads"), order.key("theft"), onlyId(FakeStripe.chargeOf(order.id)));

        assertThat(response.brief()).isEqualTo("409 payment_conflict");
        assertThat(response.text("detail")).doesNotContain(order.name(), "50.00");
        assertThat(order.payment().text("refundable_minor")).isEqualTo("5000");
    }

    // Corrections

    @Test
    void payment_details_can_be_corrected_until_a_refund_is_sent() {
        Order order = Order.captured("stripe", 10_000);
        Order other = Order.captured("stripe", 10_000);
        CLIENT.put("/v1/payments/" + order.name(), other.body(100).replace("EUR", "USD"));
        assertThat(order.register(10_000).brief()).isEqualTo("409 payment_conflict");

        assertThat(order.correct(order.body(10_000)).status()).isEqualTo(200);

        assertThat(order.refund("return", 3_000)).isEqualTo("succeeded, paid [3000]");
        assertThat(other.fake().paidOrPendingAmounts(other.id)).isEmpty();
        assertThat(order.correct(other.body(10_000)).brief()).isEqualTo("409 payment_conflict");
        assertThat(order.correct(order.body(2_999)).brief()).isEqualTo("422 amount_invalid");
        assertThat(order.correct(order.body(3_000)).text("refundable_minor")).isEqualTo("0");
    }

    // Bad histories

    @Test
    void rejects_imported_refunds_totaling_more_than_captured_amount() {
        Order order = Order.captured("adyen", 10_000);

        Response response = order.register(10_000, earlier(6_000, "A" + order.id, order.key("a")), withoutId(4_001));

        assertRejectedWhole(order, response, "raise captured_minor");
    }

    @Test
    void rejects_imported_refunds_that_do_not_match_what_the_provider_reports() {
        Order order = Order.captured("stripe", 10_000);
        String refundId = order.refundedDaysAgo(9, 3_000);
        String truth = earlier(3_000, refundId, order.key("a"));

        assertRejectedWhole(
                order,
                order.register(10_000, earlier(2_000, refundId, order.key("a"))),
                "earlier_refunds[0].amount_minor");
        assertRejectedWhole(order, order.register(10_000, truth, "{\"amount_minor\":500}"), "earlier_refunds[1]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"adyen", "stripe"})
    void rejects_imported_refund_that_belongs_to_another_payment(String provider) {
        Order other = Order.captured(provider, 10_000);
        String othersRefund = other.refundedDaysAgo(9, 3_000);
        other.register(10_000, earlier(3_000, othersRefund, other.key("a")));
        Order order = Order.captured(provider, 10_000);
        String ownRefund = order.refundedDaysAgo(9, 3_000);

        assertRejectedWhole(
                order, order.register(10_000, earlier(3_000, othersRefund, order.key("a"))), "earlier_refunds[0]");
        assertRejectedWhole(
                order,
                order.register(10_000, earlier(3_000, ownRefund, other.key("a"))),
                "earlier_refunds[0].operation_key");
    }

    @Test
    void registering_a_payment_again_does_not_erase_its_imported_refunds() {
        Order order = Order.captured("adyen", 10_000);
        order.register(10_000, withoutId(3_000), withoutId(2_000));

        assertThat(order.register(10_000, withoutId(2_000)).text("refundable_minor"))
                .isEqualTo("5000");
        assertThat(order.register(10_000).text("refundable_minor")).isEqualTo("5000");
    }

    private static void assertRejectedWhole(Order order, Response response, String detail) {
        assertThat(response.brief()).isEqualTo("422 history_invalid");
        assertThat(response.text("detail")).contains(detail);
        assertThat(order.payment().status()).isEqualTo(404);
        assertThat(SHOP.storedRefunds(order.id)).isZero();
    }

    private static String withoutId(long minor) {
        return "{\"amount_minor\":%d,\"provider_refund_id\":\"unknown\"}".formatted(minor);
    }

    private static String earlier(long minor, String refundId, String key) {
        return """
                {"amount_minor":%d,"provider_refund_id":"%s","operation_key":"%s"}""".formatted(minor, refundId, key);
    }

    private static String onlyId(String atStripe) {
        return "{\"provider\":\"stripe\",\"provider_payment_id\":\"" + atStripe + "\"}";
    }

    /** Requests 30.00 of the payment that the request carries, without an id of the caller's own. */
    private static Response requestWith(IntakeClient caller, String key, String payment) {
        return caller.post(
                "/v1/refunds", key, "{\"amount_minor\":3000,\"currency\":\"EUR\",\"payment\":" + payment + "}");
    }

    private static IntakeClient client(String caller) {
        return IntakeClient.of(SharedStack.STACK, caller);
    }
}
