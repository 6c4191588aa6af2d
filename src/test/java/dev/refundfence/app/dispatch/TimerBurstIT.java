package dev.refundfence.app.dispatch;

import static dev.refundfence.engine.dispatch.RateLimiter.UNLIMITED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.stripe.StripeAccount;
import dev.refundfence.app.support.InJvmApplication;
import dev.refundfence.app.support.Metrics;
import dev.refundfence.app.support.Shop;
import dev.refundfence.core.Caller;
import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.core.OperationKey;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.books.Payment;
import dev.refundfence.engine.intake.RefundIntake;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.engine.worker.Claims;
import dev.refundfence.engine.worker.WorkerSteps;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.ValidRefundRequest;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.RefundRequest;
import dev.refundfence.workflow.contract.RefundStarts;
import dev.refundfence.workflow.contract.TaskQueues;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Many refunds are pending at Stripe, and the timers for their lookups fire at the same moment. Single refunds are requested meanwhile.
 * Requests are counted at the fake. Times are printed, and not asserted.
 */
@Tag("service")
@Tag("long")
@Tag("instances")
class TimerBurstIT {

    private static final int LOOKUPS = Integer.getInteger("burst.lookups", 500);
    private static final boolean BULK = Boolean.parseBoolean(System.getProperty("burst.bulk", "true"));
    private static final int RATE_LIMIT = Integer.getInteger("burst.rate-limit", 25);

    // Every run must have started its timer in this time.
    private static final Duration TIME_TO_START_RUNS =
            Duration.ofSeconds(15).plusMillis(LOOKUPS * Long.getLong("burst.start-millis", 30));

    private static final Duration PAUSE_BETWEEN_SINGLES = Duration.ofSeconds(2);
    private static final Money AMOUNT = new Money(3_000, "EUR");
    private static final int THREADS = 8;

    private final AtomicInteger payments = new AtomicInteger();
    private final Queue<Instant> requestsAtStripe = new ConcurrentLinkedQueue<>();
    private final Map<String, Instant> sendsByPayment = new ConcurrentHashMap<>();
    private final Map<String, Integer> requestsByKind = new ConcurrentHashMap<>();
    private volatile boolean isBurstOver;

    @TempDir
    private Path folder;

    private FakeStripe stripe;
    private Stack stack;
    private Shop shop;

    private record SingleRefund(Instant requestedAt, Duration timeToSend) {}

    @BeforeEach
    void start() throws IOException {
        stripe = new FakeStripe();
        stripe.beforeRefunding(payment -> sendsByPayment.putIfAbsent(payment, Instant.now()));
        stack = Stack.startWithoutApplication(
                Progress.printingTo(System.out),
                StripeAccount.at(stripe, StackPlan.temporary(folder).withoutLedger())
                        .with("REFUNDS_PROVIDERS_STRIPE_REQUESTS_PER_SECOND", "" + RATE_LIMIT)
                        .with("REFUNDS_PROVIDERS_STRIPE_READ_TIMEOUT", "8s")
                        .with("REFUNDS_PROVIDERS_STRIPE_CONTRACT_POLLING", "1h"),
                DatabaseStartup::migrate);
        shop = Shop.at(stack, stack.caller().caller());
    }

    @AfterEach
    void stop() {
        isBurstOver = true;
        shop.close();
        stack.close();
        stripe.close();
    }

    @Test
    void lookups_respect_rate_limit() throws IOException {
        List<ValidRefundRequest> pending = createPendingRefunds();
        pending.forEach(refund -> stripe.setStatusOfAllRefunds(refund.paymentId(), "succeeded"));
        stack.application().start();
        // Startup warns about the test's settings.
        int startupLines = Files.readAllLines(stack.application().log()).size();
        Instant due = startRunsThatSleepUntilOneMoment(pending);
        // The first refunds of a JVM are slow.
        timeSingleRefund(this::requestOverHttp);
        timeSingleRefund(this::startWorkflow);
        assertThat(Instant.now())
                .as("the end of the setup; raise burst.start-millis")
                .isBefore(due);
        report("all runs sleep, for another " + seconds(Duration.between(Instant.now(), due)) + " s");
        stripe.observeRequestsAndResponses((request, response) -> {
            requestsAtStripe.add(Instant.now());
            requestsByKind.merge(
                    request.method() + " " + request.path().replaceAll("/(re|pi)_.*", "/ID"), 1, Integer::sum);
        });
        waitUntil(due);

        var overHttp = timeSingleRefundsDuringBurst(this::requestOverHttp);
        var byWorkflow = timeSingleRefundsDuringBurst(this::startWorkflow);
        Waits.awaitZero(
                "lookups",
                Duration.ofSeconds(1),
                () -> countRefunds("state <> 'succeeded' AND operation_key LIKE 'pending-%'"));
        isBurstOver = true;

        report(LOOKUPS + " lookups took " + seconds(Duration.between(due, Instant.now())) + " s");
        reportSingleRefunds("over HTTP", overHttp.join(), due);
        reportSingleRefunds("by a workflow start", byWorkflow.join(), due);
        reportTimers(pending, due);
        report("expired admissions: " + Metrics.of(stack).sum("refund_admissions_expired"));
        report("requests: " + requestsByKind);
        long elapsedSeconds = Duration.between(due, Instant.now()).toSeconds() + 1;
        long busiestSecond = mostRequestsWithin(Duration.ofSeconds(1));
        long busiestTenSeconds = mostRequestsWithin(Duration.ofSeconds(10));
        report("%d requests at a limit of %d a second: at most %d in one second, and %d in ten"
                .formatted(requestsAtStripe.size(), RATE_LIMIT, busiestSecond, busiestTenSeconds));

        assertThat(Files.readAllLines(stack.application().log()).stream().skip(startupLines))
                .filteredOn(line -> line.contains("\"level\":\"WARN\"") || line.contains("\"level\":\"ERROR\""))
                .isEmpty();
        // The limit allows a burst of one second's worth.
        assertThat(busiestSecond).isLessThanOrEqualTo(2 * RATE_LIMIT);
        assertThat((long) requestsAtStripe.size()).isLessThanOrEqualTo((elapsedSeconds + 1) * RATE_LIMIT);
        assertThat(sendsByPayment.keySet())
                .hasSize(payments.get())
                .allSatisfy(payment ->
                        assertThat(stripe.paidOrPendingAmounts(payment)).containsExactly(AMOUNT.minor()));
    }

    /** Sends the refunds without Temporal and the rate limit, which is several times faster. */
    private List<ValidRefundRequest> createPendingRefunds() {
        List<ValidRefundRequest> refunds = IntStream.range(0, LOOKUPS)
                .mapToObj(number -> new ValidRefundRequest(
                        key("pending-" + number),
                        capturePayment(),
                        AMOUNT,
                        new ValidRefundRequest.Extras(null, Map.of(), BULK, Map.of()),
                        null,
                        false,
                        null))
                .toList();
        try (ConfigurableApplicationContext application = InJvmApplication.start(stack.applicationVariables())) {
            application.getBean(Dispatcher.class).stop();
            RefundIntake intake = application.getBean(RefundIntake.class);
            Claims claims = application.getBean(Claims.class);
            WorkerSteps steps = application.getBean(WorkerSteps.class);
            inParallel(refunds, refund -> {
                register(refund.paymentId());
                stripe.setInitialStatus(refund.paymentId(), "pending");
                intake.accept(refund, RequestSource.HTTP);
                Fence fence =
                        claims.claim(refund.key(), UUID.randomUUID(), UNLIMITED).fence();
                steps.write(fence, steps.call(fence, NextAction.SEND).verdict());
            });
        }
        assertThat(countRefunds("state = 'ready' AND lane = 'poll'")).isEqualTo(LOOKUPS);
        report(LOOKUPS + " refunds are pending");
        return refunds;
    }

    private Instant startRunsThatSleepUntilOneMoment(List<ValidRefundRequest> refunds) {
        Instant due = Instant.now().plus(TIME_TO_START_RUNS);
        shop.updates
                .sql("UPDATE refund_jobs SET next_run_at = ?, wake_at = NULL")
                .param(LocalDateTime.ofInstant(due, ZoneOffset.UTC))
                .update();
        inParallel(refunds, refund -> RefundStarts.startIfMissing(shop.temporal, refund));
        // A run sets wake_at when it reads its due time.
        Waits.awaitZero(
                "runs without a timer",
                Duration.ofSeconds(1),
                () -> countRefunds("state = 'ready' AND wake_at IS NULL"));
        return due;
    }

    private CompletableFuture<List<SingleRefund>> timeSingleRefundsDuringBurst(Consumer<String> request) {
        return CompletableFuture.supplyAsync(
                () -> {
                    List<SingleRefund> singles = new ArrayList<>();
                    do {
                        waitUntil(Instant.now().plus(PAUSE_BETWEEN_SINGLES));
                        singles.add(timeSingleRefund(request));
                    } while (!isBurstOver);
                    return singles;
                },
                Thread::startVirtualThread);
    }

    /** Measures the time from the request until the send arrives at Stripe. */
    private SingleRefund timeSingleRefund(Consumer<String> request) {
        String payment = capturePayment();
        register(payment);
        Instant requestedAt = Instant.now();
        request.accept(payment);
        Waits.await().atMost(Duration.ofMinutes(10)).until(() -> sendsByPayment.containsKey(payment));
        return new SingleRefund(requestedAt, Duration.between(requestedAt, sendsByPayment.get(payment)));
    }

    private void requestOverHttp(String payment) {
        var client = IntakeClient.of(stack);
        String body = IntakeClient.refundBody(payment, AMOUNT.minor(), AMOUNT.currency());
        assertThat(client.post("/v1/refunds", payment, body).status()).isEqualTo(201);
    }

    private void startWorkflow(String payment) {
        WorkflowOptions options = WorkflowOptions.newBuilder()
                .setTaskQueue(TaskQueues.REFUNDS)
                .setWorkflowId(WorkflowIds.forRefund(key(payment)))
                .build();
        shop.temporal
                .newUntypedWorkflowStub("RefundWorkflow", options)
                .start(RefundRequest.of(stack.caller().caller(), payment, payment, AMOUNT.minor(), AMOUNT.currency()));
    }

    private static void waitUntil(Instant time) {
        Waits.await().forever().until(() -> Instant.now().isAfter(time));
    }

    private String capturePayment() {
        String payment = stripe.paymentId(payments.incrementAndGet());
        stripe.capture(payment, AMOUNT.minor(), AMOUNT.currency());
        return payment;
    }

    private void register(String payment) {
        shop.register(payment, new Payment.ProviderRef("stripe", StripeAccount.NAME, payment), AMOUNT);
    }

    private RefundKey key(String operationKey) {
        return new RefundKey(new Caller(stack.caller().caller()), new OperationKey(operationKey));
    }

    private long countRefunds(String condition) {
        return shop.updates
                .sql("SELECT COUNT(*) FROM refund_jobs WHERE " + condition)
                .query(Long.class)
                .single();
    }

    private static <T> void inParallel(List<T> items, Consumer<T> action) {
        try (ExecutorService threads = Executors.newFixedThreadPool(THREADS)) {
            items.stream()
                    .map(item -> CompletableFuture.runAsync(() -> action.accept(item), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        }
    }

    private long mostRequestsWithin(Duration window) {
        List<Instant> times = requestsAtStripe.stream().sorted().toList();
        int most = 0;
        int first = 0;
        for (int last = 0; last < times.size(); last++) {
            while (!times.get(first).plus(window).isAfter(times.get(last))) {
                first++;
            }
            most = Math.max(most, last - first + 1);
        }
        return most;
    }

    private void reportTimers(List<ValidRefundRequest> refunds, Instant due) {
        List<Duration> delays = IntStream.iterate(0, n -> n < LOOKUPS, n -> n + Math.max(1, LOOKUPS / 50))
                .mapToObj(n -> shop.temporal.fetchHistory(
                        WorkflowIds.forRefund(refunds.get(n).key())))
                .flatMap(history -> history.getEvents().stream()
                        .filter(HistoryEvent::hasTimerFiredEventAttributes)
                        .limit(1))
                .map(fired -> Instant.ofEpochSecond(
                        fired.getEventTime().getSeconds(), fired.getEventTime().getNanos()))
                .map(firedAt -> Duration.between(due, firedAt))
                .sorted()
                .toList();
        assertThat(delays).as("fired timers").isNotEmpty();
        report("of about 50 sampled timers, %d fired, %s to %s s after the due time"
                .formatted(delays.size(), seconds(delays.getFirst()), seconds(delays.getLast())));
    }

    private static void reportSingleRefunds(String how, List<SingleRefund> singles, Instant due) {
        List<Duration> times =
                singles.stream().map(SingleRefund::timeToSend).sorted().toList();
        report("%d single refunds %s were sent after %s s (median), and at most %s s"
                .formatted(times.size(), how, seconds(times.get(times.size() / 2)), seconds(times.getLast())));
        singles.stream()
                .filter(single -> single.timeToSend().compareTo(Duration.ofSeconds(3)) > 0)
                .forEach(slow -> report("  one that was requested %s s into the burst took %s s"
                        .formatted(seconds(Duration.between(due, slow.requestedAt())), seconds(slow.timeToSend()))));
    }

    private static String seconds(Duration time) {
        return "%.1f".formatted(time.toMillis() / 1000.0);
    }

    private static void report(String line) {
        System.out.println(Instant.now() + " " + line);
    }
}
