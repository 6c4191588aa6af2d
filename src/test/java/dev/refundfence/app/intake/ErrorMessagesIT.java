package dev.refundfence.app.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.Purchase;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.NoResponseException;
import dev.refundfence.core.Money;
import dev.refundfence.services.Stack;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.TemporalRefundClient;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowClientOptions;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The mistakes of a shop's first weeks. Each is either corrected for the shop, or rejected with the value that it needs. */
@EndToEndTest
class ErrorMessagesIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final IntakeClient API = Purchase.SHOP;

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, Purchase.CALLER);

    @ParameterizedTest
    @ValueSource(strings = {"stripe", "adyen", "paypal", "mollie"})
    void error_shows_refundable_balance_when_refund_is_too_large(String provider) {
        Purchase order = Purchase.at(provider, 6_200);

        Response rejected = order.request("too-much", 6_201);

        assertThat(rejected.brief()).isEqualTo("422 exceeds_refundable");
        assertThat(rejected.text("detail")).contains("62.01 EUR", "62.00 EUR");
        assertThat(rejected.body().path("refundable_minor").asLong()).isEqualTo(6_200);
        assertThat(order.request("too-much", 6_200).text("detail")).contains("62.01 EUR", "paid nothing", "new key");

        order.ask("right", 6_200);
        awaitPaid(order, "right", 6_200);
        assertThat(order.request("too-much", 6_201).body()).isEqualTo(rejected.body());
        assertThat(order.refund("too-much").body().path("refundable_minor").asLong())
                .isEqualTo(6_200);
        assertThat(order.refund("right").body().has("refundable_minor")).isFalse();
    }

    @Test
    void workflow_result_shows_refundable_balance_when_refund_is_too_large() throws TimeoutException {
        Purchase order = Purchase.at("stripe", 6_200);

        Map<String, Object> result = runWorkflow(order, 6_201);

        assertThat(result).containsEntry("code", "exceeds_refundable").containsEntry("refundableMinor", 6_200);
        assertThat(String.valueOf(result.get("message"))).contains("62.01 EUR", "62.00 EUR");
        assertThat(runWorkflow(order, 6_201)).isEqualTo(result);
        assertThat(order.paid()).isZero();
    }

    @Test
    void desk_error_shows_refundable_balance() {
        Purchase order = Purchase.at("stripe", 6_200);
        order.request("too-much", 6_201);
        DeskClient desk = DeskClient.of(STACK, SharedStack.REVIEWER);
        String payment = "?caller=" + Purchase.CALLER + "&id=" + order.id();
        String key = desk.open("/desk/payment" + payment)
                .select("form[action$=/refund] input[name=key]")
                .val();

        assertThat(desk.open("/desk/payment/refund" + payment + "&key=" + key + "&amount=62.01")
                        .text())
                .containsPattern(
                        "You entered \\D{0,4}62.01.*, but the payment’s refundable balance is only \\D{0,4}62.00");
        assertThat(desk.open("/desk/refund?caller=" + Purchase.CALLER + "&key=" + order.key("too-much"))
                        .text())
                .containsPattern("because the payment’s refundable balance was only \\D{0,4}62.00");
    }

    @Test
    void error_for_reused_operation_key_describes_existing_refund() {
        Purchase order = Purchase.at("stripe");
        order.ask("return", 1_500);
        SHOP.awaitState(order.key("return"), "succeeded");

        Response conflict = order.request("return", 1_600);

        assertThat(conflict.brief()).isEqualTo("422 operation_key_conflict");
        assertThat(conflict.text("detail")).contains("15.00 EUR", order.id(), "succeeded", "second refund");
        order.assertPaidOnce(1_500);
    }

    @ParameterizedTest
    @CsvSource({"stripe, BGN, 440001", "adyen, HRK, 440002", "paypal, ANG, 440003", "mollie, BGN, 440004"})
    void payment_in_discontinued_currency_can_be_refunded(String provider, String currency, long number) {
        var order = new Purchase(provider, SharedStack.fake(provider).paymentId(number));
        order.fake().capture(order.id(), 10_000, currency);

        Response registered = register(order.id(), provider, order.id(), currency);
        assertThat(registered.status()).as("%s", registered.body()).isEqualTo(201);
        API.refund(order.key("warranty"), order.id(), 4_550, currency);

        awaitPaid(order, "warranty", 4_550);
    }

    @Test
    void lower_case_currency_is_accepted() {
        Purchase order = Purchase.unregisteredAt("stripe");

        Response registered = register(order.id(), "stripe", order.id(), "eur");
        assertThat(registered.status()).as("%s", registered.body()).isEqualTo(201);
        API.refund(order.key("lower"), order.id(), 1_500, "eur");

        awaitPaid(order, "lower", 1_500);
        assertThat(order.request("lower", 1_500).status()).isEqualTo(200);
    }

    @Test
    void error_suggests_the_correct_payment_id_but_hides_it_from_other_shops() {
        Purchase order = Purchase.unregisteredAt("stripe");
        register("order-own-id", "stripe", order.id(), "EUR");
        var other = IntakeClient.of(STACK, "cases");

        Response rejected = order.request("by-providers-id", 1_500);

        assertThat(rejected.brief()).isEqualTo("422 payment_unknown");
        assertThat(rejected.text("detail")).contains("order-own-id");
        assertThat(order.payment().text("detail")).contains("order-own-id");
        assertThat(other.refund(order.key("other"), order.id(), 1_500).text("detail"))
                .contains("has no payment")
                .doesNotContain("order-own-id");
        assertThat(order.paid()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            strpie | pi_1                | EUR | mollie, paypal, stripe
            stripe | cs_test_a1          | EUR | the Checkout Session's payment_intent
            stripe | pi_1_secret_abc     | EUR | the part before _secret_
            mollie | ord_1               | EUR | provider_payment_id must be
            paypal | PAYID-1             | EUR | provider_payment_id must be
            adyen  | order-1             | EUR | provider_payment_id must be
            stripe | pi_1                | RUR | RUR is not a payment currency, or was withdrawn
            stripe | pi_1                | EUT | ISO 4217
            """)
    void payment_registration_error_explains_how_to_fix_it(String provider, String id, String currency, String fix) {
        Response rejected = register("order-mistake", provider, id, currency);

        assertThat(rejected.status()).as("%s", rejected.body()).isIn(400, 422);
        assertThat(rejected.text("detail")).contains(fix).doesNotContain("secret_abc");
    }

    // Every server has the namespace temporal-system, and Refund Fence does not run there.
    @ParameterizedTest
    @ValueSource(strings = {"misspelled", "temporal-system"})
    void error_identifies_wrong_temporal_namespace(String namespace) {
        assumeFalse(STACK.temporal().isEmbedded(), "needs a real Temporal server");
        WorkflowClient temporal = WorkflowClient.newInstance(
                SHOP.temporal.getWorkflowServiceStubs(),
                WorkflowClientOptions.newBuilder().setNamespace(namespace).build());
        var client = new TemporalRefundClient(temporal, URI.create(API.url()), API.caller(), API.secret());

        assertThatThrownBy(() -> client.request(new NewRefund("lost", "order-1", new Money(1_500, "EUR"))))
                .isInstanceOf(NoResponseException.class)
                .hasMessageContainingAll("namespace '" + namespace + "'", "refund-fence.temporal.namespace")
                .hasMessageNotContaining("search attribute");
        assertThat(client.checkNamespace()).get().asString().contains("namespace '" + namespace + "'");
    }

    @Test
    void correct_temporal_namespace_causes_no_error() {
        assertThat(new TemporalRefundClient(SHOP.temporal, URI.create(API.url()), API.caller(), API.secret())
                        .checkNamespace())
                .isEmpty();
    }

    @Test
    void client_error_points_to_a_misconfigured_service_url() {
        var client = new HttpRefundClient(URI.create(API.url() + "/v1"), API.caller(), API.secret());

        assertThatThrownBy(() -> client.request(new NewRefund("lost", "order-1", new Money(1_500, "EUR"))))
                .hasMessageContainingAll(API.url() + "/v1", "refund-fence.url");
        assertThatThrownBy(() -> client.status("lost")).hasMessageContaining("refund-fence.url");
    }

    private static Response register(String paymentId, String provider, String providersId, String currency) {
        return API.register(paymentId, provider, providersId, 10_000, currency);
    }

    private static void awaitPaid(Purchase order, String refund, long minor) {
        order.await("the refund at the provider", () -> order.paid() > 0);
        if (order.provider().equals("adyen")) {
            order.deliver(order.lastEvent());
        }
        SHOP.awaitState(order.key(refund), "succeeded");
        order.assertPaidOnce(minor);
    }

    @SuppressWarnings("unchecked")
    private static Map<String, Object> runWorkflow(Purchase order, long minor) throws TimeoutException {
        String key = order.key("workflow");
        WorkflowStub run = SHOP.temporal.newUntypedWorkflowStub(
                "RefundWorkflow",
                WorkflowOptions.newBuilder()
                        .setTaskQueue(TaskQueues.REFUNDS)
                        .setWorkflowId("refund/" + Purchase.CALLER + "/" + key)
                        .build());
        run.start(RefundRequest.of(Purchase.CALLER, key, order.id(), minor, "EUR"));
        return run.getResult(1, TimeUnit.MINUTES, Map.class);
    }
}
