package dev.refundfence.demo;

import dev.refundfence.app.cli.ProgressDisplay;
import dev.refundfence.client.HttpRefundClient;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.client.Registration;
import dev.refundfence.core.Money;
import dev.refundfence.demo.ExampleFile.ShopPayment;
import dev.refundfence.services.Stack;
import dev.refundfence.workflow.contract.WorkflowIds;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowNotFoundException;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Requests a shop's refunds at a faulty provider, and kills the application half way. It then compares three independent records: what was
 * requested, what the provider paid, and what the application recorded as paid.
 *
 * @param kill whether the application is killed and started again half way
 */
record FaultDemo(Stack stack, FaultyProvider provider, boolean kill, PrintStream out) {

    private static final Duration TIME_LIMIT = Duration.ofMinutes(5);
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration KILL_POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration SLOW_RESPONSE_TIMEOUT = Duration.ofSeconds(20);

    /**
     * Runs the demo, and returns whether the requested, paid and recorded refunds agree and none is unfinished.
     *
     * @param shopPayments all payments of the shop; only those that {@code requests} refer to are captured
     */
    boolean run(List<NewRefund> requests, List<ShopPayment> shopPayments) {
        return run(requests, shopPayments, payments -> FaultScenario.all(requests, payments, provider.hasLookup()));
    }

    /** Like the other {@code run}, with the faults that {@code plan} chooses for the payments. */
    boolean run(
            List<NewRefund> requests,
            List<ShopPayment> shopPayments,
            Function<List<ShopPayment>, List<FaultScenario>> plan) {
        Set<String> wanted = requests.stream().map(NewRefund::paymentId).collect(Collectors.toSet());
        List<ShopPayment> payments = shopPayments.stream()
                .filter(payment -> wanted.contains(payment.paymentId()))
                .toList();
        out.printf(Locale.ROOT, "%nA shop registers %d payments.%n", payments.size());
        CompletableFuture<Void> captures = CompletableFuture.runAsync(() -> payments.forEach(provider::capture));
        register(payments);
        captures.join();
        out.printf(
                Locale.ROOT,
                "The shop requests %d refunds from a provider that fails on purpose.%s%n",
                requests.size(),
                kill ? " Halfway through, the application is killed during a provider call." : "");
        List<FaultScenario> scenarios = plan.apply(payments);
        provider.setFaultScenarios(scenarios);

        RefundSubmitter.Result submitted = submit(requests, kill ? this::killAndRestart : () -> {});
        try (ApplicationTables tables = new ApplicationTables(stack.applicationSchema())) {
            long returns = scenarios.stream()
                    .filter(FaultScenario::simulatesBankReturn)
                    .count();
            decideReviewsUntilAllEnded(tables, submitted.accepted(), returns);
            List<Long> injectionCounts = provider.injectionCounts();
            // Clears the faults, because one of them hides refunds from the provider's responses, and the report must
            // count those too.
            provider.setFaultScenarios(List.of());
            Map<String, String> currencies =
                    payments.stream().collect(Collectors.toMap(ShopPayment::paymentId, ShopPayment::currency));
            Report report = new Report(
                    currencies,
                    submitted.totalsByPayment(),
                    provider.paidByPayment(payments),
                    provider.returnedByPayment(payments),
                    tables.recordedAsPaidByPayment(),
                    tables.countRefundsByState());
            printFaults(scenarios, injectionCounts.iterator());
            printCourses(tables.countRefundsByCourse());
            submitted.printRejections(out);
            report.print(out);
            return report.passed();
        }
    }

    /**
     * Leaves two refunds in manual review, by making the provider respond with wrong amounts. One waits for an operator's decision, and the
     * other for a second operator to approve a decision.
     */
    void leaveTwoRefundsInReview() {
        List<ShopPayment> payments = List.of(
                new ShopPayment("pay-9001", "ledger", "shopper-9001/order-9001", 24_900, "EUR"),
                new ShopPayment("pay-9002", "ledger", "shopper-9002/order-9002", 6_450, "GBP"));
        payments.forEach(provider::capture);
        register(payments);
        provider.setFaultScenarios(
                payments.stream().map(FaultScenario::causingReview).toList());
        List<NewRefund> requests = payments.stream()
                .map(payment -> new NewRefund(
                        payment.paymentId().replace("pay", "refund"),
                        payment.paymentId(),
                        new Money(payment.capturedMinor(), payment.currency()),
                        "arrived damaged",
                        Map.of()))
                .toList();
        submit(requests, () -> {});
        DemoOperators operators = new DemoOperators(stack);
        long deadline = System.nanoTime() + STALL_TIMEOUT.toNanos();
        while (operators.openReviewCount() < requests.size() && System.nanoTime() < deadline) {
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        operators.proposeConfirmingPaid(requests.getLast());
        out.printf(
                Locale.ROOT,
                "%n%d more refunds are waiting for your review at the desk%n",
                operators.openReviewCount());
    }

    private void register(List<ShopPayment> orders) {
        HttpRefundClient shop = Demo.client(stack);
        for (ShopPayment order : orders) {
            var captured = new Money(order.capturedMinor(), order.currency());
            var payment = new NewPayment(order.paymentId(), order.provider(), order.providerPaymentId(), captured);
            if (shop.register(payment) instanceof Registration.Rejected rejected) {
                throw new IllegalStateException(order.paymentId() + " was not registered: " + rejected.message());
            }
        }
    }

    private RefundSubmitter.Result submit(List<NewRefund> requests, Runnable atHalfWay) {
        try (RefundSubmitter submitter = new RefundSubmitter(stack)) {
            return submitter.submit(requests, atHalfWay);
        }
    }

    /** Kills the application while it waits for a slow response, if one comes before all refunds have ended. */
    private void killAndRestart() {
        long deadline = System.nanoTime() + SLOW_RESPONSE_TIMEOUT.toNanos();
        try (ApplicationTables tables = new ApplicationTables(stack.applicationSchema())) {
            while (!tables.isWaitingForSlowResponse()
                    && Report.countUnfinished(tables.countRefundsByState()) > 0
                    && System.nanoTime() < deadline) {
                LockSupport.parkNanos(KILL_POLL_INTERVAL.toNanos());
            }
        }
        stack.application().kill();
        stack.application().start();
    }

    /**
     * Waits until all accepted refunds have ended, and at least {@code returned} of them have failed or were sent back by the bank, or
     * until {@link #TIME_LIMIT}. Meanwhile it plays the operators who decide manual reviews.
     */
    private void decideReviewsUntilAllEnded(ApplicationTables tables, List<NewRefund> accepted, long returned) {
        DemoOperators operators = new DemoOperators(stack);
        long deadline = System.nanoTime() + TIME_LIMIT.toNanos();
        long stuckAt = System.nanoTime() + STALL_TIMEOUT.toNanos();
        try (ProgressDisplay bar = new ProgressDisplay("finishing", accepted.size())) {
            while (System.nanoTime() < deadline) {
                Map<String, Long> states = tables.countRefundsByState();
                bar.stepTo(accepted.size() - Report.countUnfinished(states));
                // Failed refunds count as returned too: if the provider's response is lost and the bank sends the money
                // back before the application asks again, the refund ends as failed.
                if (Report.countUnfinished(states) == 0 && tables.countAttemptedThenFailedOrReturned() >= returned) {
                    return;
                }
                operators.resolveByNewLookup();
                // On a busy machine, Temporal's embedded test server can reject a workflow run's tasks for ever
                // ("invalid history builder state"). The application replaces a terminated run.
                if (stack.temporal().isEmbedded() && System.nanoTime() > stuckAt) {
                    out.println("the embedded Temporal server may be stuck; restarting the workflows");
                    terminateRuns(accepted);
                    stuckAt = System.nanoTime() + STALL_TIMEOUT.toNanos();
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    private void terminateRuns(List<NewRefund> refunds) {
        WorkflowServiceStubs temporal = WorkflowServiceStubs.newServiceStubs(WorkflowServiceStubsOptions.newBuilder()
                .setTarget(stack.temporal().address())
                .build());
        WorkflowClient client = WorkflowClient.newInstance(temporal);
        try {
            for (NewRefund refund : refunds) {
                try {
                    client.newUntypedWorkflowStub(
                                    WorkflowIds.forRefund(stack.caller().caller(), refund.key()))
                            .terminate("no progress");
                } catch (WorkflowNotFoundException closed) {
                    // This refund has no open run, so there is nothing to replace.
                }
            }
        } finally {
            temporal.shutdownNow();
        }
    }

    private void printFaults(List<FaultScenario> scenarios, Iterator<Long> injectionCounts) {
        out.printf("%nFaults injected (one refund can have several)%n");
        for (FaultScenario scenario : scenarios) {
            long times = scenario.faults().stream()
                    .mapToLong(fault -> injectionCounts.next())
                    .min()
                    .orElse(0);
            printRow(times, scenario.description());
        }
        if (kill) {
            printRow(1, "application killed");
        }
    }

    private void printCourses(Map<String, Long> refundsByCourse) {
        out.printf("%nFinal state of the refunds, and the provider calls made for them%n");
        refundsByCourse.forEach((course, refunds) -> printRow(refunds, course));
        out.println(
                "A resend uses the same idempotency key. If no call shows the final state, it came from a webhook or an operator.");
    }

    private void printRow(long count, String text) {
        out.printf(Locale.ROOT, "  %4d  %s%n", count, text);
    }
}
