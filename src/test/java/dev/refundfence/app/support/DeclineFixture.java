package dev.refundfence.app.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.DeskClient;
import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.services.Stack;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A payment at one of the shared stack's fake providers, and its one refund, which has the same name and the whole amount. */
public record DeclineFixture(Shop shop, String provider, String name, String id, long minor) {

    public static final String CALLER = "rejections";

    private static final Stack STACK = SharedStack.STACK;
    public static final IntakeClient CLIENT =
            new IntakeClient(STACK.applicationUrl(), CALLER, SharedStack.SECRET + CALLER);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    // Above the numbers that other classes give their payments.
    private static final AtomicLong PAYMENTS = new AtomicLong(7_200);

    /** Captures and registers the payment. */
    public static DeclineFixture at(Shop shop, String provider, String name, long minor) {
        FakeProvider fake = fake(provider);
        var scene = new DeclineFixture(shop, provider, name, fake.paymentId(PAYMENTS.incrementAndGet()), minor);
        fake.capture(scene.id, minor, "EUR");
        String body = """
            {"provider":"%s","provider_payment_id":"%s","captured_minor":%d,"currency":"EUR"}""";
        assertThat(CLIENT.put("/v1/payments/" + name, body.formatted(provider, scene.id, minor))
                        .status())
                .isEqualTo(201);
        return scene;
    }

    /** The session of the stack's second operator. */
    public static DeskClient desk() {
        return DeskClient.logIn(
                STACK.applicationUrl(),
                STACK.operators().second().name(),
                STACK.operators().second().secret());
    }

    private static FakeProvider fake(String provider) {
        return provider.equals("stripe") ? SharedStack.STRIPE : SharedStack.OTHERS.get(provider);
    }

    public FakeProvider fake() {
        return fake(provider);
    }

    public void ask() {
        assertThat(CLIENT.post("/v1/refunds", name, IntakeClient.refundBody(name, minor, "EUR"))
                        .status())
                .isEqualTo(201);
    }

    /** The bodies of the provider's events about this payment, oldest first. */
    public List<String> events() {
        return fake().events().stream().filter(event -> event.contains(id)).toList();
    }

    /** Waits for the provider's event with this number, counted from 1, and delivers it. */
    public void deliverEvent(int number) throws InterruptedException {
        shop.await("event " + number, name, () -> events().size() >= number);
        deliver(events().get(number - 1));
    }

    public void deliver(String event) throws InterruptedException {
        assertThat(fake().signedWebhook(event)
                        .postTo(HTTP, URI.create(STACK.applicationUrl() + "/webhooks/" + provider)))
                .isBetween(200, 204);
    }

    /** Waits until the refund has closed or is in review, and returns its state with the reason. */
    public String awaitDecision() {
        shop.await("a decision", name, () -> !shop.state(name).matches("ready|running"));
        return shop.stateAndReason(name);
    }

    /** The text of the refund's page. */
    public String page(DeskClient desk) {
        return desk.open("/desk/refund?caller=" + CALLER + "&key=" + name).text();
    }

    /** Moves the refund's calls into the past; {@code ago} is an SQL interval. */
    public void age(String ago) {
        new OperatorProbe(STACK)
                .owner()
                .sql(("UPDATE refund_attempts a JOIN refund_jobs j ON j.id = a.job_id"
                                + " SET a.claimed_at = a.claimed_at - INTERVAL %1$s, a.called_at = a.called_at - INTERVAL %1$s"
                                + " WHERE j.caller = ? AND j.operation_key = ?")
                        .formatted(ago))
                .params(CALLER, name)
                .update();
        shop.backdateFirstSend(name, ago);
    }

    /** What the provider has paid or is paying. */
    public List<Long> moved() {
        return fake().paidOrPendingAmounts(id);
    }
}
