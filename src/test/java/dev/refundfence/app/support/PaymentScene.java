package dev.refundfence.app.support;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.intake.IntakeClient.Response;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackOperators.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Function;

/** One payment at the shared stack's Stripe. Its name is also the key of its first refund. */
public record PaymentScene(Shop shop, String caller, String name, Money captured) {

    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final OperatorProbe OPERATORS = new OperatorProbe(STACK);

    public String atStripe() {
        return "pi_" + name;
    }

    public IntakeClient client() {
        return new IntakeClient(STACK.applicationUrl(), caller, SharedStack.SECRET + caller);
    }

    public Response register(String account) {
        return client().put("/v1/payments/" + name, """
                {"provider":"stripe","provider_account":"%s","provider_payment_id":"%s","captured_minor":%d,"currency":"%s"}\
                """.formatted(
                        account, atStripe(), captured.minor(), captured.currency()));
    }

    public Response ask(String key, long minor) {
        return client().post("/v1/refunds", key, IntakeClient.refundBody(name, minor, captured.currency()));
    }

    /** Asks for the first refund, and waits until it is in that state. */
    public void refund(long minor, String state) {
        assertThat(ask(name, minor).status()).isEqualTo(201);
        shop.awaitState(name, state);
    }

    /** The first operator asks for the first refund. */
    public void operatorAsks(long minor) {
        Response asked = OPERATORS.post(
                STACK.operators().first(), "/refunds", """
                {"dry_run":false,"caller":"%s","operation_key":"%s","payment_id":"%2$s","amount_minor":%d,\
                "currency":"%s","reason":"goodwill"}""".formatted(caller, name, minor, captured.currency()));
        assertThat(asked.text("status")).as("%s", asked.body()).isEqualTo("accepted");
    }

    /** The second operator approves the first refund, which must wait for that. */
    public void approve() {
        decide(STACK.operators().second(), "/approve", shown -> "{\"effect\":\"" + shown.text("effect") + "\"}");
    }

    /** Rejects the first refund, which must wait for an approval. */
    public void reject() {
        decide(STACK.operators().first(), "/reject", shown -> "{\"reason\":\"a mistake\"}");
    }

    private void decide(Operator operator, String decision, Function<Response, String> body) {
        Response shown = OPERATORS.get("/refunds/" + caller + "/" + name);
        String path = "/resolutions/" + shown.body().path("proposal");
        assertThat(OPERATORS.post(operator, path + decision, body.apply(shown)).status())
                .isEqualTo(200);
    }

    public Response propose(String resolution, String moreFields) {
        return OPERATORS.propose(caller, name, resolution, moreFields);
    }

    public void awaitRest() {
        OPERATORS.awaitRest(shop, caller, name);
    }

    /** Moves the first refund's calls into the past; {@code ago} is an SQL interval. */
    public void backdateCalls(String ago) {
        OPERATORS
                .owner()
                .sql(("UPDATE refund_attempts SET claimed_at = claimed_at - INTERVAL %1$s,"
                                + " called_at = called_at - INTERVAL %1$s WHERE job_id = ?")
                        .formatted(ago))
                .param(column("id"))
                .update();
        shop.backdateFirstSend(name, ago);
    }

    /** Sends Stripe's event about the payment's last refund. */
    public void tell(String type) {
        send(STRIPE.latestRefundEventJson("evt_" + UUID.randomUUID(), type, atStripe()));
    }

    /** The customer's bank returns the refunds, and Stripe says so. */
    public void comesBack() {
        STRIPE.setStatusOfAllRefunds(atStripe(), "failed");
        tell("refund.failed");
        shop.awaitState(name, "returned");
        awaitRest();
    }

    /** Gives the whole payment a dispute in this status, and sends its event. */
    public void dispute(String change, String status) {
        STRIPE.dispute(atStripe(), status);
        send("""
                {"id":"evt_%1$s_%2$s","created":1796040000,"type":"charge.dispute.%1$s","data":{"object":{"id":"dp_%2$s",
                "object":"dispute","amount":%3$d,"currency":"eur","payment_intent":"%2$s","status":"%4$s"}}}
                """.formatted(change, atStripe(), captured.minor(), status));
    }

    /** Uploads a file whose only line says that the first refund was paid under an id that Stripe does not have. */
    public void uploadFalseLine(Path folder, long minor) throws IOException {
        Path file = Files.writeString(
                folder.resolve(name + ".csv"),
                "provider_key,provider_refund_id,amount_minor,currency,status\n%s,re_false_%s,%d,%s,succeeded\n"
                        .formatted(column("provider_key"), name, minor, captured.currency()));
        assertThat(refunds("settlement", "stripe", file))
                .contains("re_false_" + name)
                .endsWith("exit 1");
        awaitRest();
    }

    /** Stripe's own count, and the payment as its caller sees it, in minor units. */
    public String money() {
        Response payment = client().get("/v1/payments/" + name);
        return "Stripe moved %s, refunded %s, outside %s, refundable %s"
                .formatted(
                        STRIPE.paidOrPendingAmounts(atStripe()),
                        payment.text("refunded_minor"),
                        payment.text("external_minor"),
                        payment.text("refundable_minor"));
    }

    private String column(String column) {
        return OPERATORS
                .owner()
                .sql("SELECT " + column + " FROM refund_jobs WHERE caller = ? AND operation_key = ?")
                .params(caller, name)
                .query(String.class)
                .single();
    }

    private static void send(String event) {
        assertThat(StripeAccount.sendWebhook(STACK.applicationUrl(), event)).isEqualTo(204);
    }
}
