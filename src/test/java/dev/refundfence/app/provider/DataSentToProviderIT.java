package dev.refundfence.app.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.PaymentScene;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.core.Money;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.fake.FakeProvider;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shop's reason and order number reach the provider as {@link SharedStack}'s settings say. */
@EndToEndTest
@Tag("slow")
class DataSentToProviderIT {

    private static final String CALLER = "others";

    private static Shop shop;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private FakeProvider fake = SharedStack.STRIPE;

    @BeforeAll
    static void start() {
        shop = Shop.at(SharedStack.STACK, CALLER);
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @AfterEach
    void stopObserving() {
        fake.observeRequestsAndResponses((request, response) -> {});
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            stripe | metadata[order_number]=A-1001 | metadata[reason]=Return
            paypal | "invoice_id":"A-1001/         | "note_to_payer":"Return"
            mollie | "order_number":"A-1001"       | "description":"A-1001: Return"
            adyen  | "reference":"A-1001/          | "merchantRefundReason":"RETURN"
            """)
    void provider_receives_reason_and_order_number(String provider, String orderNumber, String reason) {
        fake = SharedStack.fake(provider);
        String payment = fake.paymentId(5_001);
        fake.capture(payment, 10_000, "EUR");
        fake.injectFaults(payment, FakeProvider.Fault.RESPONSE_IS_LOST);
        register(provider, payment);

        ask(payment);
        shop.awaitAttempt(payment, "send unknown");
        if (provider.equals("adyen")) {
            SharedStack.deliver("adyen", fake.events().getLast());
        }

        shop.awaitState(payment, "succeeded");
        assertThat(fake.paidOrPendingAmounts(payment)).containsExactly(3_000L);
        assertThat(requests.getFirst()).contains(orderNumber, reason);
    }

    @Test
    void refund_reason_typed_by_operator_is_not_sent_to_provider() {
        var scene = new PaymentScene(shop, "internal", new Money(10_000, "EUR"));
        fake.capture(scene.id(), 10_000, "EUR");
        observe(scene.id());
        scene.register("acct_1/test");

        scene.operatorAsks(3_000);
        scene.approve();

        shop.awaitState(scene.name(), "succeeded");
        assertThat(requests).singleElement().asString().doesNotContain("goodwill");
    }

    private void register(String provider, String payment) {
        observe(payment);
        shop.register(
                payment,
                new Payment.ProviderRef(provider, fake.settings().get("account"), payment),
                new Money(10_000, "EUR"));
    }

    private void observe(String payment) {
        fake.observeRequestsAndResponses((request, response) -> {
            if (request.method().equals("POST") && (request.path() + request.body()).contains(payment)) {
                requests.add(request.body());
            }
        });
    }

    private static void ask(String payment) {
        String body = """
                {"payment_id":"%s","amount_minor":3000,"currency":"EUR","reason":"Return","metadata":{"order":"A-1001"}}\
                """.formatted(payment);
        assertThat(IntakeClient.of(SharedStack.STACK, CALLER)
                        .post("/v1/refunds", payment, body)
                        .status())
                .isEqualTo(201);
    }
}
