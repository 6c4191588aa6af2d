package dev.refundfence.app.storage;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.cli.CommandFixture;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.PaymentRows;
import dev.refundfence.app.support.PaymentScene;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A refund whose personal content is gone is still the same refund: its key pays nothing again, and the books still add up. */
@EndToEndTest
@Tag("slow")
class RetentionIT {
    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final OperatorProbe OPERATORS = new OperatorProbe(STACK);
    private static final String CALLER = "retention";
    private static final String NAME = "Jane";

    @AutoClose
    private static final Shop SHOP = Shop.at(STACK, CALLER);

    @AutoClose
    final CommandFixture commands = new CommandFixture(SharedStack.HOME, STACK.addresses());

    @AfterEach
    void stopObserving() {
        STRIPE.observeRequestsAndResponses((request, response) -> {});
    }

    @Test
    void reusing_operation_key_of_erased_refund_does_not_pay_again() {
        PaymentScene payment = refunded("erased");

        assertThat(erase(payment)).containsPattern("rows erased: [1-9]").endsWith("exit 0");

        assertIsErasedAndStillTheSameRefund(payment);
    }

    @Test
    void reusing_operation_key_after_retention_period_does_not_pay_again() {
        PaymentScene payment = refunded("expired");

        TestSql.owner(STACK).sql("""
                UPDATE refund_jobs refund JOIN provider_observations response ON response.job_id = refund.id
                SET refund.content_since = refund.content_since - INTERVAL 541 DAY,
                    response.content_since = response.content_since - INTERVAL 541 DAY
                WHERE refund.caller = ? AND refund.operation_key = ?""").params(CALLER, payment.name()).update();
        PaymentRows.await(
                () -> "the expiry of " + payment.name(),
                () -> !asCallerSeesIt(payment).contains(NAME)
                        && payloads(payment).stream().allMatch("[erased]"::equals));

        assertIsErasedAndStillTheSameRefund(payment);
    }

    @Test
    void unsent_refund_is_not_erased() {
        PaymentScene payment = registered("unsent");
        List<String> sent = new CopyOnWriteArrayList<>();
        STRIPE.observeRequestsAndResponses((request, response) -> {
            if (request.method().equals("POST") && request.body().contains(payment.id())) {
                sent.add(request.body());
            }
        });
        assertThat(refunds("pause", "stripe", "--reason", "a test")).endsWith("exit 0");
        try {
            assertThat(ask(payment, 3_000).status()).isEqualTo(201);

            assertThat(erase(payment)).contains("nothing was erased").endsWith("exit 1");
        } finally {
            assertThat(refunds("resume", "stripe", "--reason", "it is over")).endsWith("exit 0");
        }

        SHOP.awaitState(payment.name(), "succeeded");
        assertThat(sent).singleElement().asString().contains(NAME);
    }

    @Test
    void viewer_cannot_erase_refund_data() {
        PaymentScene payment = refunded("viewed");

        Response answer = OPERATORS.post(
                SharedStack.VIEWER,
                "/payments/" + CALLER + "/" + payment.name() + "/erase",
                "{\"reason\":\"ticket 4711\"}");

        assertThat(answer.brief()).isEqualTo("403 role_missing");
        assertThat(asCallerSeesIt(payment)).contains(NAME);
    }

    private static void assertIsErasedAndStillTheSameRefund(PaymentScene payment) {
        Response repeated = ask(payment, 3_000);
        assertThat(repeated.status()).isEqualTo(200);
        assertThat(repeated.text("state")).isEqualTo("succeeded");
        assertThat(repeated.text("provider_refund_id"))
                .isEqualTo(STRIPE.refundIds(payment.id()).getFirst());
        assertThat(ask(payment, 2_000).text("code")).isEqualTo("operation_key_conflict");

        assertThat(asCallerSeesIt(payment)).doesNotContain(NAME);
        assertThat(payloads(payment)).containsOnly("[erased]");
        assertThat(payment.money()).isEqualTo("Stripe moved [3000], refunded 3000, outside 0, refundable 7000");
        assertThat(refunds("verify")).contains("our records are consistent");
    }

    private static PaymentScene registered(String name) {
        var payment = new PaymentScene(SHOP, "retention_" + name, new Money(10_000, "EUR"));
        STRIPE.capture(payment.id(), 10_000, "eur");
        assertThat(payment.register("acct_1/test").status()).isEqualTo(201);
        return payment;
    }

    private static PaymentScene refunded(String name) {
        PaymentScene payment = registered(name);
        assertThat(ask(payment, 3_000).status()).isEqualTo(201);
        SHOP.awaitState(payment.name(), "succeeded");
        assertThat(asCallerSeesIt(payment)).contains(NAME);
        assertThat(payloads(payment)).isNotEmpty().doesNotContain("[erased]");
        return payment;
    }

    private static Response ask(PaymentScene payment, long minor) {
        return payment.client().post("/v1/refunds", payment.name(), """
                {"payment_id":"%s","amount_minor":%d,"currency":"EUR","reason":"%s is ill","metadata":{"customer":"%3$s"}}\
                """.formatted(payment.name(), minor, NAME));
    }

    private static String erase(PaymentScene payment) {
        return refunds("erase", payment.name(), "--caller", CALLER, "--reason", "ticket 4711");
    }

    private static String asCallerSeesIt(PaymentScene payment) {
        return payment.client().get("/v1/refunds/" + payment.name()).body().toString();
    }

    /** The provider's responses, as operators see them. */
    private static List<String> payloads(PaymentScene payment) {
        return OPERATORS.get("/refunds/" + CALLER + "/" + payment.name()).body().findValuesAsString("payload");
    }
}
