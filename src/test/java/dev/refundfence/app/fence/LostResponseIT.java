package dev.refundfence.app.fence;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.support.EndToEndTest;
import dev.refundfence.app.support.Metrics;
import dev.refundfence.app.support.SharedStack;
import dev.refundfence.app.support.Shop;
import dev.refundfence.client.Acceptance;
import dev.refundfence.client.Cancellation;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Refund;
import dev.refundfence.client.Refund.State;
import dev.refundfence.client.RefundClient;
import dev.refundfence.client.Registration;
import dev.refundfence.core.Money;
import dev.refundfence.engine.db.HeldStep;
import dev.refundfence.services.Stack;
import io.temporal.api.history.v1.HistoryEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** End-to-end refunds, with the application and the ledger as separate processes, a real database and Temporal. */
@EndToEndTest
class LostResponseIT {

    private static final String CALLER = "it-shop";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static Stack stack;
    private static Shop shop;
    private static Metrics numbers;

    @BeforeAll
    static void start() {
        stack = SharedStack.STACK;
        numbers = Metrics.of(stack);
        shop = Shop.at(stack, CALLER);
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    @Test
    void refund_is_looked_up_and_paid_once() throws Exception {
        shop.capture("pay-cut", 1500, "TWD");
        shop.ledger().inject("cut-1", "webhook_never", "cut_response times=1");

        Acceptance answer = shop.refunds().request(refundRequest("cut-1", "pay-cut", 1500));
        Refund result = shop.refunds().await("cut-1", PATIENCE);

        assertThat(answer).isInstanceOf(Acceptance.Accepted.class);
        assertThat(result.state()).isEqualTo(State.SUCCEEDED);
        assertThat(shop.attempts("cut-1")).containsExactly("send unknown", "reconcile succeeded");
        assertThat(shop.movedAtLedger("pay-cut")).containsExactly(1500L);
        assertThat(shop.events("cut-1")).contains("refund.accepted", "refund.succeeded");
    }

    /** The ledger's webhook is only a hint, so the dispatcher has it checked by a lookup, which can overtake the workflow's own. */
    @Test
    @Tag("slow")
    void provider_is_not_queried_again_if_webhook_already_triggered_lookup() throws Exception {
        shop.capture("pay-overtaken", 1500, "TWD");
        shop.ledger().inject("overtaken-1", "webhook_held", "cut_response times=1");

        try (HeldStep lookUp = HeldStep.of(CALLER, "overtaken-1", "reconcile")) {
            shop.refunds().request(refundRequest("overtaken-1", "pay-overtaken", 1500));
            lookUp.awaitReached();
            assertThat(shop.evidence("overtaken-1")).isEmpty();

            // The dispatcher leaves the webhook to the refund's worker until that worker's lease ends.
            shop.updates
                    .sql("UPDATE refund_jobs SET lease_until = UTC_TIMESTAMP(6) WHERE caller = ? AND operation_key = ?")
                    .params(CALLER, "overtaken-1")
                    .update();
            shop.ledger().clearFaults();
            shop.await(
                    "the webhook's confirmation",
                    "overtaken-1",
                    () -> shop.evidence("overtaken-1").contains("lookup succeeded"));
        }
        Refund result = shop.refunds().await("overtaken-1", PATIENCE);

        assertThat(result.state()).isEqualTo(State.SUCCEEDED);
        assertThat(shop.attempts("overtaken-1")).containsExactly("send unknown", null);
        assertThat(shop.rejectedCalls("overtaken-1")).containsExactly("reconcile look_up_first");
        assertThat(shop.evidence("overtaken-1")).containsExactly("event succeeded", "lookup succeeded");
        assertThat(shop.movedAtLedger("pay-overtaken")).containsExactly(1500L);
        assertThat(shop.booked("overtaken-1")).isEqualTo("1500, reserved 0");
        assertThat(shop.events("overtaken-1")).containsExactly("refund.accepted", "refund.succeeded");
    }

    @Test
    void refund_requested_over_http_uses_temporal_eager_workflow_start() {
        assumeFalse(stack.temporal().isEmbedded(), "needs a real Temporal server");
        shop.capture("pay-lean", 100, "TWD");
        shop.ledger().inject("lean-1", "webhook_never");
        shop.awaitNoDueWork();

        IntakeClient.of(stack, CALLER).refund("lean-1", "pay-lean", 100);
        shop.awaitState("lean-1", "succeeded");

        HistoryEvent start = shop.temporal
                .fetchHistory("refund/" + CALLER + "/lean-1")
                .getEvents()
                .getFirst();
        assertThat(start.getWorkflowExecutionStartedEventAttributes().getEagerExecutionAccepted())
                .isTrue();
    }

    @Test
    void prometheus_reports_refund_outcomes_and_database_health() throws Exception {
        shop.capture("pay-counted", 800, "TWD");
        shop.ledger().inject("counted-1", "webhook_never", "cut_response times=1");
        double closed = numbers.sum("refund_time_to_close_seconds_count{state=\"succeeded\"");

        shop.refunds().request(refundRequest("counted-1", "pay-counted", 800));
        shop.refunds().await("counted-1", PATIENCE);

        // The close is counted after its commit, so the caller can know of it first.
        shop.await(
                "the count of the close",
                "counted-1",
                () -> numbers.sum("refund_time_to_close_seconds_count{state=\"succeeded\"") > closed);
        assertThat(numbers.sum("refund_provider_calls_seconds_count{error=\"none\",kind=\"send\",outcome=\"unknown\""))
                .isPositive();
        assertThat(numbers.sum(
                        "refund_provider_calls_seconds_count{error=\"none\",kind=\"lookup\",outcome=\"succeeded\""))
                .isPositive();
        assertThat(numbers.sum("refund_provider_calls_seconds_bucket")).isPositive();
        assertThat(numbers.page()).contains("refund_provider_calls_active_seconds");
        assertThat(numbers.sum("refund_database_up")).isEqualTo(1);
    }

    @Test
    void unsigned_webhooks_are_rejected_and_not_stored() {
        long before = shop.observationsOfNoRefund();

        assertThat(shop.webhook("ledger", "{\"type\":\"refund.succeeded\"}")).isEqualTo("401 signature_invalid");
        assertThat(shop.webhook("nobody", "{}")).isEqualTo("404 not_found");
        assertThat(shop.webhook("ledger", "x".repeat(1024 * 1024 + 1))).isEqualTo("413 body_too_large");

        assertThat(shop.observationsOfNoRefund()).isEqualTo(before);
    }

    @Test
    void repeated_request_returns_same_finished_refund() throws Exception {
        shop.capture("pay-again", 900, "TWD");
        RefundClient refunds = shop.refunds();
        NewRefund request = refundRequest("again-1", "pay-again", 400);

        assertThat(refunds.request(request)).isInstanceOf(Acceptance.Accepted.class);
        refunds.await("again-1", PATIENCE);

        assertThat(refunds.request(request)).isInstanceOf(Acceptance.AlreadyAccepted.class);
        assertThat(refunds.request(refundRequest("again-1", "pay-again", 401))).isInstanceOf(Acceptance.Conflict.class);
        assertThat(shop.movedAtLedger("pay-again")).containsExactly(400L);
    }

    @Test
    void unsent_refund_can_be_cancelled() throws Exception {
        NewPayment payment = new NewPayment("pay-back", "ledger", "wallet-x/pay-back", new Money(900, "TWD"));
        assertThat(shop.refunds().register(payment)).isEqualTo(new Registration.Registered());
        assertThat(shop.refunds().register(new NewPayment("pay-odd", "ledger", "no-slash", payment.captured())))
                .as("nobody could refund it")
                .isInstanceOf(Registration.Rejected.class);
        shop.allowSends(false);
        try {
            shop.refunds().request(refundRequest("back-1", "pay-back", 900));
            assertThat(shop.refunds().cancel("back-1")).isEqualTo(Cancellation.CANCELLED);
            assertThat(shop.refunds().await("back-1", PATIENCE).state()).isEqualTo(State.CANCELLED);
            assertThat(shop.booked("back-1")).isEqualTo("0, reserved 0");
        } finally {
            shop.allowSends(true);
        }
        assertThat(shop.attempts("back-1")).isEmpty();
    }

    private static NewRefund refundRequest(String key, String payment, long amount) {
        return new NewRefund(key, payment, new Money(amount, "TWD"));
    }

    @Test
    void concurrent_http_and_workflow_requests_create_one_refund() throws Exception {
        String caller = stack.caller().caller();
        IntakeClient http = IntakeClient.of(stack);
        try (Shop both = Shop.at(stack, caller)) {
            both.capture("pay-both", 900, "TWD");
            NewRefund request = new NewRefund("both-1", "pay-both", new Money(400, "TWD"));
            AtomicInteger sent = new AtomicInteger();
            CyclicBarrier together = new CyclicBarrier(200);

            List<String> answers;
            try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                List<Future<String>> asked = IntStream.range(0, 200)
                        .mapToObj(n -> threads.submit(() -> {
                            together.await();
                            return n % 2 == 0
                                    ? both.refunds().request(request).getClass().getSimpleName()
                                    : statusOf(http, sent);
                        }))
                        .toList();
                answers = asked.stream().map(LostResponseIT::heard).toList();
            }

            Map<String, Long> counts = answers.stream().collect(groupingBy(answer -> answer, TreeMap::new, counting()));
            System.out.println("200 identical requests at once, HTTP and RefundClient mixed: " + counts);
            assertThat(answers.stream().filter(answer -> answer.matches("Accepted|HTTP 201.*")))
                    .as("the first, who hears a replay if it had to ask again")
                    .hasSizeBetween(sent.get() == 100 ? 1 : 0, 1);
            assertThat(counts.keySet()).isSubsetOf("Accepted", "HTTP 201", "AlreadyAccepted", "HTTP 200");
            assertThat(both.refunds().await("both-1", PATIENCE).state()).isEqualTo(State.SUCCEEDED);
            assertThat(both.storedRefunds("both-1")).isEqualTo(1);
            assertThat(both.movedAtLedger("pay-both")).containsExactly(400L);
        }
    }

    private static String statusOf(IntakeClient http, AtomicInteger sent) {
        var said = IntakeClient.despiteOverload(() -> {
            sent.incrementAndGet();
            return http.refund("both-1", "pay-both", 400);
        });
        assertThat(said.status()).as(said.raw().body()).isIn(200, 201);
        return "HTTP " + said.status();
    }

    private static String heard(Future<String> answer) {
        try {
            return answer.get();
        } catch (InterruptedException | ExecutionException broken) {
            throw new IllegalStateException(broken);
        }
    }
}
