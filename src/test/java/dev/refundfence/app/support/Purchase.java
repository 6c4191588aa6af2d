package dev.refundfence.app.support;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.Request;
import dev.refundfence.services.Stack;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/**
 * A payment at one of the shared stack's fake providers, as its shop and two operators see it over HTTP. Amounts are in minor units.
 *
 * @param id the payment's id, both at the provider and in the shop
 */
public record Purchase(String provider, String id) {
    public static final String CALLER = "rules";

    private static final Stack STACK = SharedStack.STACK;
    private static final OperatorProbe OPERATORS = new OperatorProbe(STACK);
    public static final IntakeClient SHOP = IntakeClient.of(STACK, CALLER);
    // Above the numbers that other classes give their payments.
    private static final AtomicLong PAYMENTS = new AtomicLong(500_000);

    /** Captures 100.00. */
    public static Purchase unregisteredAt(String provider) {
        return capture(provider, 10_000);
    }

    private static Purchase capture(String provider, long minor) {
        var purchase = new Purchase(provider, SharedStack.fake(provider).paymentId(PAYMENTS.incrementAndGet()));
        purchase.fake().capture(purchase.id, minor, "EUR");
        return purchase;
    }

    /** Captures and registers 100.00. */
    public static Purchase at(String provider) {
        return at(provider, 10_000);
    }

    public static Purchase at(String provider, long capturedMinor) {
        Purchase purchase = capture(provider, capturedMinor);
        Response registered = SHOP.register(purchase.id, provider, purchase.id, capturedMinor, "EUR");
        assertThat(registered.status()).as("%s", registered.body()).isEqualTo(201);
        return purchase;
    }

    /** 3000 as {@code 30.00}. */
    public static String amount(long minor) {
        return BigDecimal.valueOf(minor, 2).toPlainString();
    }

    // The provider

    public FakeProvider fake() {
        return SharedStack.fake(provider);
    }

    /** The sum of the refunds that the provider has paid or is paying, whoever asked for them. */
    public long paid() {
        return fake().paidOrPendingAmounts(id).stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    public void assertPaidOnce(long debt) {
        assertThat(paid())
                .withFailMessage("paid %s for a debt of %s; %s", amount(paid()), amount(debt), summary())
                .isEqualTo(debt);
    }

    /** Whether this request to the provider names the payment or one of its refunds. */
    public boolean isSubjectOf(Request request) {
        String last = request.path().substring(request.path().lastIndexOf('/') + 1);
        return (request.path() + request.query() + request.body()).contains(id)
                || fake().refundIds(id).contains(last);
    }

    /** The body of the provider's newest event that names the payment. No event arrives unless it is delivered. */
    public String lastEvent() {
        return fake().events().stream()
                .filter(event -> event.contains(id))
                .toList()
                .getLast();
    }

    public void deliver(String event) {
        SharedStack.deliver(provider, event);
    }

    public void deliverLastEvent() {
        deliver(lastEvent());
    }

    /** Opens or changes the payment's dispute, and delivers the event. {@code status} is the provider's name for it. */
    public void reportDispute(String status) {
        fake().dispute(id, status);
        // Adyen's later events name only the dispute, whose id ends as the payment's does.
        deliver(fake().events().stream()
                .filter(event -> event.contains(id.substring(1)))
                .toList()
                .getLast());
    }

    // The shop. A refund's name need only be unique within its payment.

    public String key(String refund) {
        return id + "-" + refund;
    }

    public Response request(String refund, long minor) {
        return SHOP.refund(key(refund), id, minor, "EUR");
    }

    /** Requests a refund, which must be accepted. */
    public void ask(String refund, long minor) {
        Response answer = request(refund, minor);
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(201);
    }

    public Response cancel(String refund) {
        return SHOP.post("/v1/refunds/" + key(refund) + "/cancel", null, "");
    }

    public Response payment() {
        return SHOP.get("/v1/payments/" + id);
    }

    public Response refund(String refund) {
        return SHOP.get("/v1/refunds/" + key(refund));
    }

    public String state(String refund) {
        return refund(refund).text("state");
    }

    /** The refund's claims, oldest first. */
    public List<JsonNode> attempts(String refund) {
        return SHOP.get("/v1/refunds/" + key(refund) + "/history")
                .body()
                .path("attempts")
                .valueStream()
                .toList();
    }

    // The operators

    public Response paymentForOperators() {
        return OPERATORS.get("/payments/" + CALLER + "/" + id);
    }

    public Response refundForOperators(String refund) {
        return OPERATORS.get("/refunds/" + CALLER + "/" + key(refund));
    }

    public List<JsonNode> openCases() {
        return paymentForOperators()
                .body()
                .path("cases")
                .valueStream()
                .filter(found -> !found.path("accepted").asBoolean())
                .toList();
    }

    /** {@code moreFields}: each with a comma before it. */
    public Response propose(String refund, String resolution, String moreFields) {
        return OPERATORS.propose(CALLER, key(refund), resolution, moreFields);
    }

    public Response proposeForPayment(String resolution, String moreFields) {
        return OPERATORS.post(
                "/payments/" + CALLER + "/" + id + "/resolutions",
                "{\"resolution\":\"%s\",\"version\":\"%s\",\"evidence\":\"ticket\",\"reason\":\"seen\"%s}"
                        .formatted(resolution, paymentForOperators().text("version"), moreFields));
    }

    /** The second operator approves the proposal, which must be waiting for that. */
    public static void approve(Response proposal) {
        assertThat(proposal.text("status")).as("%s", proposal.body()).isEqualTo("awaiting_approval");
        OPERATORS.approve(proposal, OPERATORS.effectOf(proposal));
    }

    // Time

    public PaymentRows rows() {
        return new PaymentRows(CALLER, id, id);
    }

    public void await(String what, BooleanSupplier condition) {
        PaymentRows.await(() -> what + "; " + summary(), condition);
    }

    /** Waits until the refund has closed or is in review, and returns its state. */
    public String awaitDecision(String refund) {
        await("a decision about " + refund, () -> isDecided(refund(refund)));
        return state(refund);
    }

    /** The same, but lets {@code step} pass whenever the refund waits for a later time. */
    public String awaitDecision(String refund, Duration step) {
        await("a decision about " + refund, () -> {
            Response now = refund(refund);
            if (now.text("state").equals("ready") && isDueLater(now)) {
                rows().age(step);
            }
            return isDecided(now);
        });
        return state(refund);
    }

    /** Waits until the refund was sent, has closed, is in review, or says why it waits. */
    public void awaitSendOrStop(String refund) {
        await("the send of " + refund + " or its stop", () -> {
            Response now = refund(refund);
            return isDecided(now)
                    || (now.text("state").equals("ready")
                            && !now.text("pending_reason").isEmpty());
        });
    }

    private static boolean isDecided(Response refund) {
        return !refund.text("state").matches("ready|running");
    }

    private static boolean isDueLater(Response refund) {
        String due = refund.text("next_run_at");
        return !due.isEmpty() && Instant.parse(due).isAfter(Instant.now());
    }

    /** For failure messages: the newest refunds with their reasons, the balance and the open cases. */
    public String summary() {
        Response payment = payment();
        List<String> refunds = payment.body()
                .path("refunds")
                .valueStream()
                .limit(5)
                .map(refund -> String.join(
                                " ",
                                refund.path("operation_key").asString().substring(id.length() + 1),
                                refund.path("state").asString(),
                                refund.path("review_reason").asString(""),
                                refund.path("pending_reason").asString(""))
                        .strip())
                .toList();
        return "refunds %s, refunded %s, outside %s, open cases %s"
                .formatted(
                        refunds,
                        amount(payment.body().path("refunded_minor").asLong()),
                        amount(payment.body().path("external_minor").asLong()),
                        openCases().stream()
                                .map(found -> found.path("reason").asString())
                                .toList());
    }
}
