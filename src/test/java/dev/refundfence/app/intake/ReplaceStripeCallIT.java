package dev.refundfence.app.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.InJvmApplication;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.TestSql;
import dev.refundfence.fake.FakeProvider.Fault;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Processes;
import dev.refundfence.services.Progress;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs the code of docs/how-to/replace-your-call-to-stripe.md. In each story a customer has paid 100.00 and is owed 30.00. Stripe's
 * webhooks reach the shop before Stripe's response to each refund, and once more at the end.
 */
@Tag("service")
@Tag("long")
@Tag("shop")
class ReplaceStripeCallIT {

    private static final long OWED = 3_000;
    private static final AtomicInteger PAYMENTS = new AtomicInteger();

    @TempDir
    private static Path folder;

    private static FakeStripe stripe;
    private static Stack stack;
    private static ConfigurableApplicationContext application;
    private static JdbcClient sql;

    private final Map<String, String> storyByPayment = new LinkedHashMap<>();
    private final AtomicInteger overtakingWebhooks = new AtomicInteger();
    private SmallShop shop;

    @BeforeAll
    static void start() throws IOException {
        stripe = new FakeStripe();
        stack = Stack.startWithoutApplication(
                Progress.printingTo(System.out),
                StripeAccount.at(stripe, StackPlan.temporary(folder))
                        .withoutLedger()
                        .with("REFUNDS_PROVIDERS_STRIPE_READ_TIMEOUT", "20s"),
                DatabaseStartup::migrate);
        application = InJvmApplication.start(stack.applicationVariables());
        stripe.sendWebhooksTo(URI.create(stack.applicationUrl() + "/webhooks/stripe"));
        SchemaAccess schema = stack.applicationSchema();
        sql = TestSql.client(new DriverManagerDataSource(schema.url(), schema.user(), schema.password()));
    }

    @AfterAll
    static void stop() {
        application.close();
        stack.close();
        stripe.close();
    }

    @BeforeEach
    void needsPython() {
        assumeTrue(Processes.findOnPath("python3").isPresent(), "there is no python3 on the PATH");
    }

    @AfterEach
    void closeShop() {
        stripe.observeRequestsAndResponses((request, response) -> {});
        if (shop != null) {
            shop.close();
        }
    }

    @Test
    void shop_using_refund_fence_pays_once_despite_repeated_clicks_and_faults() throws IOException {
        open(codeAfter());
        String cursor = shop.call("fetch_late_results", (Object) null).asString();

        clickThroughFaults();

        String unanswered = payment("our response is lost, and a second click");
        shop.call("open_refund_form", unanswered);
        shop.loseNextResponse();
        assertThat(click(unanswered, 10_000).text("code")).isEqualTo("no_response");
        assertThat(click(unanswered, 10_000).text("code")).isEqualTo("balance_changed");
        assertThat(shop.attempt("refund_click", unanswered, OWED, "eur", null).text("code"))
                .as("a form without its hidden field")
                .isEqualTo("type_error");

        String lasting = payment("our response is lost, with a lasting id");
        shop.loseNextResponse();
        assertThat(shop.attempt("refund_return", 7731, lasting, OWED, "EUR").text("code"))
                .isEqualTo("no_response");
        shop.call("refund_return", "7731", lasting, "" + OWED, "eur");

        String goodwill = payment("20.00 in the dashboard while the form is open");
        shop.call("open_refund_form", goodwill);
        stripe.refundInDashboard(goodwill, 2_000);
        Waits.await().until(() -> shop.call("open_refund_form", goodwill).asLong() == 8_000);
        assertThat(click(goodwill, 10_000).text("code")).isEqualTo("balance_changed");
        assertThat(click(goodwill, 8_000).status()).isEqualTo(200);

        String bounced = payment("the refund fails later");
        String key =
                click(bounced, shop.call("open_refund_form", bounced).asLong()).text("operation_key");
        awaitState(key, "succeeded");
        stripe.failAllRefunds(bounced);
        awaitState(key, "returned");

        fetchLateResults(cursor);
        deliverAllWebhooksAndPrintBooks("after");

        assertThat(storyByPayment).allSatisfy((payment, story) -> {
            List<Long> due = payment.equals(bounced)
                    ? List.of()
                    : payment.equals(goodwill) ? List.of(2_000L, OWED) : List.of(OWED);
            assertThat(stripe.paidOrPendingAmounts(payment)).as(story).isEqualTo(due);
            assertThat(shop.booked(payment)).as(story).containsExactlyInAnyOrderElementsOf(due);
            assertThat(shop.call("states", payment))
                    .as(story)
                    .map(JsonNode::asString)
                    .containsOnly(due.isEmpty() ? "returned" : "succeeded");
        });
        assertThat(overtakingWebhooks).hasValueGreaterThanOrEqualTo(storyByPayment.size());
    }

    @ParameterizedTest
    @CsvSource({
        "both_owed,         false, 2, succeeded",
        "already_paid,      false, 1, paid_another_way",
        "confirm_succeeded, false, 1, succeeded",
        "confirm_succeeded, true,  1, succeeded"
    })
    void shop_records_the_same_refunds_as_stripe_after_a_possible_duplicate_is_reviewed(
            String resolution, boolean isShopsWebhookLate, int payouts, String state) throws IOException {
        open(codeAfter());
        String cursor = shop.call("fetch_late_results", (Object) null).asString();
        String payment = payment("30.00 in the dashboard, then a return");
        shop.call("open_refund_form", payment);
        stripe.refundInDashboard(payment, OWED);
        Waits.await()
                .until(() -> shop.call("fence", "GET", "/v1/payments/" + payment)
                                .get("refundable_minor")
                                .asLong()
                        == 7_000);

        String key = shop.call("refund_return", payment, payment, OWED, "eur")
                .get("operation_key")
                .asString();
        awaitState(key, "manual_review");
        assertThat(stripe.paidOrPendingAmounts(payment)).containsExactly(OWED);
        if (!isShopsWebhookLate) {
            deliverWebhooksOf(payment);
            assertThat(shop.booked(payment)).as("the books during the review").containsExactly(OWED, OWED);
        }

        decide(payment, key, resolution);
        fetchLateResults(cursor);
        if (!isShopsWebhookLate) {
            assertThat(shop.booked(payment))
                    .as("the books before any further webhook")
                    .hasSize(payouts);
        }
        deliverAllWebhooksAndPrintBooks(resolution + (isShopsWebhookLate ? ", before the shop's webhook" : ""));

        List<Long> due = Collections.nCopies(payouts, OWED);
        assertThat(stripe.paidOrPendingAmounts(payment)).isEqualTo(due);
        assertThat(shop.booked(payment)).isEqualTo(due);
        assertThat(shop.call("states", payment)).map(JsonNode::asString).containsExactlyInAnyOrder("succeeded", state);

        // Without a cursor, the shop lists all refunds.
        shop.call("fetch_late_results", (Object) null);
        shop.call("open_refund_form", payment);
        assertThat(shop.booked(payment))
                .as("after the shop has seen the refund again")
                .isEqualTo(due);
    }

    @Test
    void imported_refund_is_not_paid_or_recorded_again() throws IOException {
        open(SmallShop.blocks("idempotency_key=").replace("def refund_return", "def old_refund_return") + codeAfter());
        String payment = payment("a repeat of a refund from before the change");
        String id = shop.call("old_refund_return", 17, payment, OWED, "eur")
                .get("id")
                .asString();

        var past = Map.of("amount_minor", OWED, "provider_refund_id", id, "operation_key", "return-17");
        shop.call(
                "fence",
                "PUT",
                "/v1/payments/" + payment,
                Map.of("provider", "stripe", "provider_payment_id", payment, "earlier_refunds", List.of(past)));
        JsonNode repeat = shop.call("refund_return", 17, payment, OWED, "eur");
        shop.call("fetch_late_results", (Object) null);
        deliverAllWebhooksAndPrintBooks("with the past loaded");

        assertThat(repeat.get("state").asString()).isEqualTo("succeeded");
        assertThat(stripe.paidOrPendingAmounts(payment)).containsExactly(OWED);
        assertThat(shop.booked(payment)).containsExactly(OWED);
    }

    /** Opens the payment's refund form, and returns its button. */
    private Supplier<Response> openForm(String payment) {
        long seen = shop.call("open_refund_form", payment).asLong();
        return () -> click(payment, seen);
    }

    private void clickThroughFaults() {
        String lost = payment("Stripe's response is lost, and a second click");
        stripe.injectFaults(lost, Fault.RESPONSE_IS_LOST);
        for (String payment : List.of(lost, payment("two clicks, one after the other"))) {
            Supplier<Response> button = openForm(payment);
            var unusedFirst = button.get();
            var unusedSecond = button.get();
        }
        Supplier<Response> button = openForm(payment("two clicks at once"));
        Stream.generate(() -> CompletableFuture.supplyAsync(button, Thread::startVirtualThread))
                .limit(2)
                .toList()
                .forEach(CompletableFuture::join);
    }

    private static String codeAfter() throws IOException {
        return SmallShop.blocks(
                "def fence",
                "def save",
                "def open_refund_form",
                "# Stripe writes",
                "def on_stripe_event",
                "def fetch_late_results");
    }

    private void open(String code) throws IOException {
        shop = new SmallShop(folder, stack, stripe.address(), code);
        stripe.observeRequestsAndResponses((request, response) -> {
            if (request.method().equals("POST")) {
                deliverWebhooksOf(request.body().replaceFirst(".*payment_intent=(\\w+).*", "$1"));
                overtakingWebhooks.incrementAndGet();
            }
        });
    }

    private String payment(String story) {
        String payment = stripe.paymentId(PAYMENTS.incrementAndGet());
        stripe.capture(payment, 10_000, "EUR");
        storyByPayment.put(payment, story);
        return payment;
    }

    /** A form gives texts, and Stripe's currencies are in lower case. */
    private Response click(String payment, long seen) {
        return shop.attempt("refund_click", payment, "" + OWED, "eur", "" + seen);
    }

    /** Gives the shop's webhook all events of the payment so far, the newest first. */
    private void deliverWebhooksOf(String payment) {
        List<String> events = new ArrayList<>(stripe.events());
        events.add(stripe.chargeRefundedEventJson("evt_charge", payment));
        events.reversed().stream()
                .filter(event -> event.contains('"' + payment + '"'))
                .forEach(event ->
                        shop.call("on_stripe_event", JsonMapper.shared().readTree(event)));
    }

    private void deliverAllWebhooksAndPrintBooks(String title) {
        System.out.printf("%-48s %-14s %s%n", title, "Stripe", "the shop's books");
        storyByPayment.forEach((payment, story) -> {
            deliverWebhooksOf(payment);
            System.out.printf("  %-46s %-14s %s%n", story, stripe.paidOrPendingAmounts(payment), shop.booked(payment));
        });
    }

    /** Two operators decide the refund's review. */
    private static void decide(String payment, String key, String resolution) {
        var operators = new OperatorProbe(stack);
        String caller = stack.caller().caller();
        Waits.await().until(() -> operators.inProgress(caller, payment) == 0);
        String fields = resolution.equals("confirm_succeeded")
                ? ",\"provider_refund_id\":\"" + stripe.refundIds(payment).getFirst() + '"'
                : "";
        Response proposal = operators.propose(caller, key, resolution, fields);
        operators.approve(proposal, operators.effectOf(proposal));
    }

    /** Waits until all refunds have ended, and lets the shop read the feed from that cursor. */
    private void fetchLateResults(String cursor) {
        awaitOutcomes();
        // The feed lists an outcome only after a minute.
        sql.sql("UPDATE outbox_events SET created_at = UTC_TIMESTAMP(6) - INTERVAL 1 MINUTE")
                .update();
        shop.call("fetch_late_results", cursor);
    }

    private static void awaitState(String key, String state) {
        Waits.await()
                .until(
                        () -> sql.sql("SELECT state FROM refund_jobs WHERE operation_key = ?")
                                .param(key)
                                .query(String.class)
                                .single(),
                        state::equals);
    }

    private static void awaitOutcomes() {
        Waits.await()
                .untilAsserted(() -> assertThat(
                                sql.sql("SELECT payment_id, state, waits_for FROM refund_jobs WHERE closed_at IS NULL")
                                        .query()
                                        .listOfRows())
                        .isEmpty());
    }
}
