package dev.refundfence.app.support;

import static dev.refundfence.app.cli.Commands.refunds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.core.Money;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A shop's payment at one of the shared stack's fake providers. The methods that mention Stripe work only there.
 *
 * @param name the shop's id of the payment, and the key of its first refund
 * @param id the provider's id of the payment
 */
public record PaymentScene(Shop shop, String provider, String name, String id, Money captured) {

    private static final Stack STACK = SharedStack.STACK;
    private static final FakeStripe STRIPE = SharedStack.STRIPE;
    private static final OperatorProbe OPERATORS = new OperatorProbe(STACK);

    // Above the numbers that other classes give their payments.
    private static final AtomicLong PAYMENTS = new AtomicLong(7_200);

    /** A payment at Stripe that is neither captured nor registered yet. */
    public PaymentScene(Shop shop, String name, Money captured) {
        this(shop, "stripe", name, "pi_" + name, captured);
    }

    /** Captures and registers a payment in EUR. */
    public static PaymentScene at(Shop shop, String provider, String name, long minor) {
        FakeProvider fake = SharedStack.fake(provider);
        String id = fake.paymentId(PAYMENTS.incrementAndGet());
        fake.capture(id, minor, "EUR");
        assertThat(shop.client().register(name, provider, id, minor, "EUR").status())
                .isEqualTo(201);
        return new PaymentScene(shop, provider, name, id, new Money(minor, "EUR"));
    }

    public FakeProvider fake() {
        return SharedStack.fake(provider);
    }

    public IntakeClient client() {
        return shop.client();
    }

    public Response register(String account) {
        return client().put("/v1/payments/" + name, """
                {"provider":"%s","provider_account":"%s","provider_payment_id":"%s","captured_minor":%d,"currency":"%s"}\
                """.formatted(
                        provider, account, id, captured.minor(), captured.currency()));
    }

    public Response ask(String key, long minor) {
        return client().refund(key, name, minor, captured.currency());
    }

    /** Asks for the whole amount as the first refund, which must be accepted. */
    public void ask() {
        assertThat(ask(name, captured.minor()).status()).isEqualTo(201);
    }

    /** The first operator asks for the first refund. */
    public void operatorAsks(long minor) {
        Response asked = OPERATORS.post("/refunds", """
                {"dry_run":false,"caller":"%s","operation_key":"%s","payment_id":"%2$s","amount_minor":%d,\
                "currency":"%s","reason":"goodwill"}""".formatted(shop.caller, name, minor, captured.currency()));
        assertThat(asked.text("status")).as("%s", asked.body()).isEqualTo("accepted");
    }

    /** The second operator approves the first refund, which must wait for that. */
    public void approve() {
        assertThat(OPERATORS
                        .approveAsShown("/refunds/" + shop.caller + "/" + name)
                        .status())
                .isEqualTo(200);
    }

    /** Rejects the first refund, which must wait for an approval. */
    public void reject() {
        String proposal = OPERATORS.get("/refunds/" + shop.caller + "/" + name).text("proposal");
        assertThat(OPERATORS
                        .post("/resolutions/" + proposal + "/reject", "{\"reason\":\"a mistake\"}")
                        .status())
                .isEqualTo(200);
    }

    public Response propose(String resolution, String moreFields) {
        return OPERATORS.propose(shop.caller, name, resolution, moreFields);
    }

    public void awaitRest() {
        OPERATORS.awaitRest(shop, shop.caller, name);
    }

    /** Moves the first refund's calls into the past; {@code ago} is an SQL interval. */
    public void backdateCalls(String ago) {
        TestSql.owner(STACK)
                .sql(("UPDATE refund_attempts SET claimed_at = claimed_at - INTERVAL %1$s,"
                                + " called_at = called_at - INTERVAL %1$s WHERE job_id = ?")
                        .formatted(ago))
                .param(column("id"))
                .update();
        shop.backdateFirstSend(name, ago);
    }

    /** The bodies of the provider's events about this payment, oldest first. */
    public List<String> events() {
        return fake().events().stream().filter(event -> event.contains(id)).toList();
    }

    /** Waits for the provider's event with this number, counted from 1, and delivers it. */
    public void deliverEvent(int number) {
        shop.await("event " + number, name, () -> events().size() >= number);
        deliver(events().get(number - 1));
    }

    public void deliver(String event) {
        SharedStack.deliver(provider, event);
    }

    /** Waits until the refund has closed or is in review, and returns its state with the reason. */
    public String awaitDecision() {
        shop.await("a decision", name, () -> !shop.state(name).matches("ready|running"));
        return shop.stateAndReason(name);
    }

    /** The text of the refund's page. */
    public String page(DeskClient desk) {
        return desk.open("/desk/refund?caller=" + shop.caller + "&key=" + name).text();
    }

    /** What the provider has paid or is paying. */
    public List<Long> moved() {
        return fake().paidOrPendingAmounts(id);
    }

    /** Sends Stripe's event about the payment's last refund. */
    public void tell(String type) {
        send(STRIPE.latestRefundEventJson("evt_" + UUID.randomUUID(), type, id));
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
                        moved(),
                        payment.text("refunded_minor"),
                        payment.text("external_minor"),
                        payment.text("refundable_minor"));
    }

    private String column(String column) {
        return TestSql.owner(STACK)
                .sql("SELECT " + column + " FROM refund_jobs WHERE caller = ? AND operation_key = ?")
                .params(shop.caller, name)
                .query(String.class)
                .single();
    }

    private static void send(String event) {
        assertThat(StripeAccount.sendWebhook(STACK.applicationUrl(), event)).isEqualTo(204);
    }
}
