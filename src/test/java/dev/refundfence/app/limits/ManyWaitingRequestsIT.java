package dev.refundfence.app.limits;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Http.Response;
import dev.refundfence.app.support.InJvmApplication;
import dev.refundfence.fake.FakePayPal;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Progress;
import dev.refundfence.services.SchemaAccess;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.client.RestClient;

/**
 * 250 requests of one caller wait for a Stripe that withholds its responses: some refunds are sent, and the others are queued behind them.
 * That caller's other requests are served meanwhile. The latencies are printed, and not asserted.
 */
@Tag("service")
@Tag("long")
@Tag("instances")
class ManyWaitingRequestsIT {

    // More than the 200 threads of a default Tomcat.
    private static final int WAITERS = 250;
    private static final int SAMPLES = 3;

    // A caller may have ten writes in progress, and a slow machine would answer a larger burst with 429.
    private static final int AT_ONCE = 10;

    private final AtomicInteger numbers = new AtomicInteger();
    private final Semaphore responses = new Semaphore(0);

    @TempDir
    private Path folder;

    private FakeStripe stripe;
    private FakePayPal payPal;
    private Stack stack;
    private ConfigurableApplicationContext application;
    private IntakeClient shop;
    private JdbcClient sql;

    @BeforeEach
    void start() throws IOException {
        stripe = new FakeStripe();
        payPal = new FakePayPal();
        stripe.observeRequestsAndResponses((request, response) -> {
            if (request.method().equals("POST")) {
                responses.acquireUninterruptibly();
            }
        });
        stack = Stack.startWithoutApplication(
                Progress.printingTo(System.out),
                StackPlan.temporary(folder)
                        .withoutLedger()
                        .with(stripe.environment("stripe"))
                        .with(payPal.environment("paypal"))
                        // Most refunds stay queued. 250 calls that hang for minutes would overload the test's Temporal.
                        .with("REFUNDS_PROVIDERS_STRIPE_REQUESTS_PER_SECOND", "1")
                        // The sends and the requests must outwait the test, however slow the machine is.
                        .with("REFUNDS_PROVIDERS_STRIPE_READ_TIMEOUT", "10m")
                        .with("REFUNDS_PROVIDERS_PAYPAL_READ_TIMEOUT", "1m")
                        .with("REFUNDS_MAX_WAIT", "10m")
                        .with("REFUNDS_DB_REQUEST_TIMEOUT", "20s")
                        .with("REFUNDS_CALLERS_SHOP_REQUESTSPERSECOND", "100000"),
                DatabaseStartup::migrate);
        application = InJvmApplication.start(stack.applicationVariables());
        shop = IntakeClient.of(stack);
        SchemaAccess schema = stack.applicationSchema();
        sql = JdbcClient.create(new DriverManagerDataSource(schema.url(), schema.user(), schema.password()));
    }

    @AfterEach
    void stop() {
        responses.release(WAITERS);
        application.close();
        stack.close();
        stripe.close();
        payPal.close();
    }

    @Test
    void long_polling_requests_block_neither_other_requests_nor_shutdown() {
        // The first round only warms the application up.
        serveOthers();
        Map<String, String> alone = serveOthers();

        List<CompletableFuture<Response>> waiters = new ArrayList<>();
        while (waiters.size() < WAITERS) {
            waiters.add(waitForStripe());
            if (waiters.size() % AT_ONCE == 0) {
                Waits.await()
                        .failFast(() -> assertStillWaiting(waiters))
                        .pollInterval(Duration.ofMillis(20))
                        .until(() -> refundsAtStripe() == waiters.size());
            }
        }
        Waits.await().until(responses::hasQueuedThreads);
        Map<String, String> beside = serveOthers();

        assertStillWaiting(waiters);
        System.out.printf("%-42s %10s %18s%n", "median of " + SAMPLES, "alone", WAITERS + " waiting");
        alone.forEach((what, value) -> System.out.printf("%-42s %10s %18s%n", what, value, beside.get(what)));

        responses.release(WAITERS);
        Waits.await().until(() -> waiters.stream().anyMatch(CompletableFuture::isDone));
        assertPaidOnce(
                waiters.stream()
                        .filter(CompletableFuture::isDone)
                        .findFirst()
                        .orElseThrow()
                        .join(),
                stripe);

        // At this rate limit the queue takes longer than any request waits, so only the shutdown can answer them all.
        application.close();
        assertThat(waiters)
                .map(waiter -> waiter.join().brief())
                .contains("201 ready")
                .isSubsetOf("201 ready", "201 succeeded");
    }

    private Map<String, String> serveOthers() {
        RestClient management = RestClient.create(stack.applicationManagementUrl());
        Map<String, String> figures = new LinkedHashMap<>();
        figures.put(
                "register a payment",
                medianTime(() -> assertThat(shop.put(
                                        "/v1/payments/" + numbers.incrementAndGet(),
                                        payment("stripe", "pi_" + numbers.get()))
                                .status())
                        .isEqualTo(201)));
        figures.put(
                "list refunds",
                medianTime(() ->
                        assertThat(shop.get("/v1/refunds?limit=1").status()).isEqualTo(200)));
        figures.put(
                "readiness",
                medianTime(() -> assertThat(management
                                .get()
                                .uri("/actuator/health/readiness")
                                .retrieve()
                                .body(String.class))
                        .contains("UP")));
        figures.put(
                "a refund at PayPal, with its answer",
                medianTime(() -> assertPaidOnce(refundAndWait("paypal", payPal, 60), payPal)));
        // A user sees its own connections.
        String connections =
                "SELECT COUNT(*) FROM information_schema.processlist WHERE id <> CONNECTION_ID() AND db = DATABASE()";
        figures.put("database connections, open", "" + median(() -> count(connections)));
        figures.put(
                "database connections, running a statement",
                "" + median(() -> count(connections + " AND command <> 'Sleep'")));
        return figures;
    }

    private CompletableFuture<Response> waitForStripe() {
        return CompletableFuture.supplyAsync(() -> refundAndWait("stripe", stripe, 600), Thread::startVirtualThread);
    }

    private Response refundAndWait(String name, FakeProvider provider, int seconds) {
        String id = provider.paymentId(numbers.incrementAndGet());
        provider.capture(id, 10_000, "EUR");
        String body = "{\"payment\":%s,\"amount_minor\":3000,\"currency\":\"EUR\"}".formatted(payment(name, id));
        return Http.send(shop.signed("POST", "/v1/refunds", id, body).header("Prefer", "wait=" + seconds));
    }

    private static String payment(String provider, String id) {
        return "{\"provider\":\"%s\",\"provider_payment_id\":\"%s\",\"captured_minor\":10000,\"currency\":\"EUR\"}"
                .formatted(provider, id);
    }

    private static void assertStillWaiting(List<CompletableFuture<Response>> waiters) {
        assertThat(waiters.stream().filter(CompletableFuture::isDone))
                .map(waiter -> waiter.join().raw().body())
                .as("early answers")
                .isEmpty();
    }

    private static void assertPaidOnce(Response answer, FakeProvider provider) {
        assertThat(answer.brief()).as(answer.raw().body()).isEqualTo("201 succeeded");
        assertThat(provider.refundIds(answer.text("payment_id"))).containsExactly(answer.text("provider_refund_id"));
    }

    private long refundsAtStripe() {
        return count("SELECT COUNT(*) FROM refund_jobs WHERE provider = 'stripe'");
    }

    private long count(String query) {
        return sql.sql(query).query(Long.class).single();
    }

    private static String medianTime(Runnable request) {
        long nanos = median(() -> {
            long start = System.nanoTime();
            request.run();
            return System.nanoTime() - start;
        });
        return Duration.ofNanos(nanos).toMillis() + " ms";
    }

    private static long median(LongSupplier sample) {
        return LongStream.generate(sample).limit(SAMPLES).sorted().toArray()[SAMPLES / 2];
    }
}
