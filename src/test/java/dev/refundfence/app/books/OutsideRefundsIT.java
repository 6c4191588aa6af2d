package dev.refundfence.app.books;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Somebody refunds a part of 100.00 EUR in Stripe's dashboard. */
@EndToEndTest
@Tag("slow")
class OutsideRefundsIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final String CALLER = "by-hand";

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    private final IntakeClient caller = new IntakeClient(STACK.applicationUrl(), CALLER, SharedStack.SECRET + CALLER);

    @Test
    void dashboard_refund_lowers_the_balance_until_it_comes_back() {
        takes("dashboard");
        STRIPE.refundInDashboard("pi_dashboard", 3_000);
        tell("refund.created", "dashboard");
        assertThat(payment("dashboard").path("refundable_minor").asLong()).isEqualTo(7_000);

        SHOP.awaitZero("missing events", () -> events("dashboard").contains("outside.booked") ? 0 : 1);
        assertThat(refund("all", "dashboard", 10_000).brief()).isEqualTo("422 exceeds_refundable");
        JsonNode outside = payment("dashboard").at("/outside/0");
        assertThat(outside.path("state").asString() + " from "
                        + outside.path("source").asString())
                .isEqualTo("confirmed from event");
        assertThat(STRIPE.paidOrPendingAmounts("pi_dashboard")).containsExactly(3_000L);

        STRIPE.setStatusOfAllRefunds("pi_dashboard", "failed");
        tell("refund.failed", "dashboard");
        SHOP.awaitZero("missing events", () -> events("dashboard").contains("outside.reversed") ? 0 : 1);
        assertThat(events("dashboard")).startsWith("outside.booked");
        assertThat(payment("dashboard").path("outside_minor").asLong()).isZero();
        assertThat(SHOP.differences()).isEmpty();
    }

    private JsonNode payment(String payment) {
        return caller.get("/v1/payments/" + payment).body();
    }

    private IntakeClient.Response refund(String key, String payment, long minor) {
        return caller.post("/v1/refunds", key, IntakeClient.refundBody(payment, minor, "EUR"));
    }

    private static List<String> events(String payment) {
        return SharedStack.RECEIVER.arrivals.stream()
                .map(arrival -> arrival.json())
                .filter(event -> event.at("/data/payment_id").asString().equals(payment))
                .map(event -> event.path("type").asString())
                .filter(type -> type.startsWith("outside."))
                .toList();
    }

    private static void takes(String payment) {
        STRIPE.capture("pi_" + payment, 10_000, "eur");
        SHOP.register(
                payment,
                new Payment.ProviderRef("stripe", StripeAccount.NAME, "pi_" + payment),
                new Money(10_000, "EUR"));
    }

    private static void tell(String type, String payment) {
        String event = STRIPE.latestRefundEventJson("evt_" + type + payment, type, "pi_" + payment);
        assertThat(StripeAccount.sendWebhook(STACK.applicationUrl(), event)).isEqualTo(204);
    }
}
