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
import org.junit.jupiter.params.provider.ValueSource;

/** Payments that have earlier refunds, were registered wrongly or belong to another caller, over HTTP. The fake providers judge. */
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

    @Test
    void caller_cannot_refund_a_payment_that_belongs_to_another_caller() {
        Order order = Order.captured("stripe", 5_000);
        order.register(5_000);

        Response response = requestWith(client("reads"), order.key("theft"), onlyId(FakeStripe.chargeOf(order.id)));

        assertThat(response.brief()).isEqualTo("409 payment_conflict");
        assertThat(response.text("detail")).doesNotContain(order.name(), "50.00");
        assertThat(order.payment().text("refundable_minor")).isEqualTo("5000");
    }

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
