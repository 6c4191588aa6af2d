package dev.refundfence.demo;

import static dev.refundfence.demo.StarterShop.AMOUNT;
import static io.temporal.api.enums.v1.WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_COMPLETED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.Refund;
import dev.refundfence.services.Waits;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.client.WorkflowExecutionMetadata;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Counts the workflow runs that the starter causes, of any type, on a real Temporal server. */
@Tag("service")
@Tag("long")
@Tag("shop")
@Timeout(600)
class StarterRunsIT {

    // Far longer than any retry delay, so that a row's due time shows whether the relay is working on it.
    private static final Duration LEASE = Duration.ofDays(10);

    @AutoClose
    private static StarterShop shop;

    private final Instant testStart = Instant.now();

    @BeforeAll
    static void startShop() throws IOException {
        shop = new StarterShop();
        shop.start(Map.of("refund-fence.transport", "temporal", "refund-fence.outbox.lease", LEASE.toString()));
    }

    @BeforeEach
    void requireRealServer() {
        assumeFalse(shop.stack.temporal().isEmbedded(), "Temporal's test server cannot list runs");
    }

    @Test
    void each_refund_starts_one_workflow_run() {
        List<String> keys = IntStream.range(0, 100).mapToObj(i -> "order" + i).toList();

        for (String key : keys) {
            NewPayment payment = shop.capture(key);
            shop.inTransaction(refunds -> {
                refunds.register(payment);
                refunds.request(key, key, AMOUNT);
            });
        }

        assertPaidOnce(keys);
        System.out.printf("%d refunds made %d runs%n", keys.size(), runs().size());
        assertThat(workflowIdsOfRuns()).containsExactlyInAnyOrderElementsOf(workflowIds(keys));
    }

    @Test
    void idle_spring_boot_starter_starts_no_workflows() {
        await(() -> count("kind = 'feed'") == 1);
        long readsBefore = feedReads();

        for (int minute = 0; minute < 10; minute++) {
            advanceClock(Duration.ofMinutes(1));
        }

        assertThat(feedReads() - readsBefore).isGreaterThanOrEqualTo(10);
        assertThat(count("problem IS NOT NULL")).isZero();
        // Temporal lists a run with a delay. Once it lists this refund's run, it has had time for any earlier one.
        shop.inTransaction(refunds -> refunds.request(shop.refundOfNewPayment("marker")));
        assertPaidOnce(List.of("marker"));
        System.out.printf("%d reads of the feed made %d runs%n", feedReads() - readsBefore, runs().size() - 1);
        assertThat(workflowIdsOfRuns()).isEqualTo(workflowIds(List.of("marker")));
    }

    @Test
    void outbox_stops_retrying_rejected_request_once_it_is_cancelled() {
        shop.inTransaction(refunds -> refunds.request("not-owed", "never-registered", AMOUNT));
        await(() -> shop.rejections.containsKey("not-owed"));
        assertThat(shop.rejections).containsEntry("not-owed", "payment_unknown");

        var caller = shop.stack.caller();
        new HttpRefundClient(URI.create(shop.stack.applicationUrl()), caller.caller(), caller.secret())
                .cancel("not-owed");
        advanceClock(Duration.ofMinutes(2));

        assertThat(shop.outcomes).containsEntry("not-owed", Refund.State.CANCELLED);
        assertThat(count("name = 'not-owed' AND due_at IS NULL AND problem IS NULL"))
                .isOne();
    }

    /** Waits for each refund's completed run and for its outcome at the shop, and checks what Stripe has paid. */
    private void assertPaidOnce(List<String> keys) {
        await(() -> runs().stream()
                .filter(run -> run.getStatus() == WORKFLOW_EXECUTION_STATUS_COMPLETED)
                .map(run -> run.getExecution().getWorkflowId())
                .toList()
                .containsAll(workflowIds(keys)));
        await(() -> {
            advanceClock(Duration.ofDays(1));
            return shop.outcomes.keySet().containsAll(keys);
        });
        assertThat(keys).allSatisfy(key -> {
            assertThat(shop.outcomes).containsEntry(key, Refund.State.SUCCEEDED);
            assertThat(paidAtStripe(key)).containsExactly(AMOUNT.minor());
        });
    }

    /** Ages the outbox's rows, and waits until the relay has sent the requests and read the feed, if they have become due. */
    private static void advanceClock(Duration time) {
        awaitIdleRelay();
        shop.database()
                .update(
                        "UPDATE refund_outbox SET created_at = created_at - %1$d, waiting_since = waiting_since - %1$d, due_at = due_at - %1$d"
                                .formatted(time.toMillis()));
        awaitIdleRelay();
    }

    private static void awaitIdleRelay() {
        await(() -> {
            long now = System.currentTimeMillis();
            return count("(kind = 'feed' OR NOT delivered) AND due_at NOT BETWEEN %d AND %d"
                            .formatted(now, now + LEASE.dividedBy(2).toMillis()))
                    == 0;
        });
    }

    private List<WorkflowExecutionMetadata> runs() {
        return shop.temporal
                .listExecutions("")
                .filter(run -> run.getStartTime().isAfter(testStart))
                .toList();
    }

    private List<String> workflowIdsOfRuns() {
        return runs().stream().map(run -> run.getExecution().getWorkflowId()).toList();
    }

    private static List<String> workflowIds(List<String> keys) {
        return keys.stream()
                .map(key -> WorkflowIds.forRefund(shop.stack.caller().caller(), key))
                .toList();
    }

    private static List<Long> paidAtStripe(String key) {
        return shop.stripe.paidOrPendingAmounts("pi_" + key);
    }

    private static long feedReads() {
        return shop.database().queryForObject("SELECT attempt FROM refund_outbox WHERE kind = 'feed'", Long.class);
    }

    private static int count(String condition) {
        return shop.database().queryForObject("SELECT COUNT(*) FROM refund_outbox WHERE " + condition, Integer.class);
    }

    private static void await(Callable<Boolean> condition) {
        Waits.await().atMost(Duration.ofMinutes(3)).until(condition);
    }
}
