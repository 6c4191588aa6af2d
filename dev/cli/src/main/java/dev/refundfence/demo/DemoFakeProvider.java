package dev.refundfence.demo;

import static dev.refundfence.fake.FakeProvider.Fault.BAD_GATEWAY;
import static dev.refundfence.fake.FakeProvider.Fault.RESPONSE_IS_LOST;
import static dev.refundfence.fake.FakeProvider.Fault.WRONG_AMOUNT;

import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.demo.ExampleFile.ShopPayment;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lets the demo run against the fake of a real provider, such as Stripe. The demo's payments and faults are written for the ledger, our
 * reference provider ({@code docs/reference/ledger.md}); this class translates them for the fake.
 */
final class DemoFakeProvider implements FaultyProvider, AutoCloseable {

    private record Fault(Map<String, Object> spec, AtomicLong timesInjected) {

        boolean applies(String payment, long requestNumber) {
            if (timesInjected.get() >= numericField("times", Long.MAX_VALUE)) {
                return false;
            }
            return spec.containsKey("every") ? requestNumber % numericField("every", 1) == 0 : isFor(payment);
        }

        boolean isFor(String payment) {
            return payment.equals(spec.get("for_ref_tx"));
        }

        long numericField(String field, long otherwise) {
            return ((Number) spec.getOrDefault(field, otherwise)).longValue();
        }
    }

    private final String name;
    private final FakeProvider fake;
    private List<Fault> faults = List.of();
    private long requestCount;

    /** Starts the fake of the provider with this name. Throws {@link IllegalArgumentException} if there is no such fake. */
    DemoFakeProvider(String name) throws IOException {
        this.name = name;
        fake = FakeProvider.start(name);
        fake.beforeRefunding(this::injectDueFaults);
    }

    /** Configures the demo's application for this fake, with waiting times cut from minutes and hours to seconds. */
    StackPlan addSettingsTo(StackPlan plan) {
        String contract = "REFUNDS_PROVIDERS_" + name.toUpperCase(Locale.ROOT) + "_CONTRACT_";
        return plan.with(fake.environment(name))
                // The fault "hide" makes one lookup miss a paid refund, so the application may resend only after two
                // "not found" answers.
                .with(contract + "NOT_FOUND_TIMES", "2")
                .with(contract + "POLLING", "2s")
                // How long the provider may still execute a request; a resend waits that long. With the default of one
                // hour, Mollie would have forgotten the idempotency key by then, and interrupted refunds would need a
                // manual review.
                .with(contract + "MAX_IN_FLIGHT", "10s");
    }

    void sendWebhooksTo(Stack stack) {
        fake.sendWebhooksTo(URI.create(stack.applicationUrl() + "/webhooks/" + name));
    }

    /** Converts the example payments for this provider: all in euros. */
    List<ShopPayment> convertPayments(List<ShopPayment> examples) {
        return IntStream.range(0, examples.size())
                .mapToObj(number -> new ShopPayment(
                        examples.get(number).paymentId(),
                        name,
                        fake.paymentId(number),
                        examples.get(number).capturedMinor(),
                        "EUR"))
                .toList();
    }

    /**
     * The example's refunds in euros. Equal refunds of one payment are made to differ by a cent, because Mollie rejects
     * the second of two equal refunds for an hour.
     */
    static List<NewRefund> inEuros(List<NewRefund> examples) {
        Map<List<Object>, Long> timesSeen = new HashMap<>();
        List<NewRefund> requests = new ArrayList<>();
        for (NewRefund request : examples) {
            long minor = request.amount().minor();
            long earlier = timesSeen.merge(List.of(request.paymentId(), minor), 1L, Long::sum) - 1;
            requests.add(new NewRefund(request.key(), request.paymentId(), new Money(minor - earlier, "EUR")));
        }
        return requests;
    }

    @Override
    public boolean hasLookup() {
        return !name.equals("adyen");
    }

    @Override
    public void capture(ShopPayment payment) {
        fake.capture(payment.idAtProvider(), payment.capturedMinor(), payment.currency());
    }

    @Override
    public synchronized void setFaultScenarios(List<FaultScenario> scenarios) {
        faults = scenarios.stream()
                .flatMap(scenario -> scenario.faults().stream())
                .map(spec -> new Fault(spec, new AtomicLong()))
                .toList();
        requestCount = 0;
    }

    @Override
    public synchronized List<Long> injectionCounts() {
        return faults.stream().map(fault -> fault.timesInjected().get()).toList();
    }

    private synchronized void injectDueFaults(String payment) {
        // Faults that hit every n-th request skip a payment that has faults of its own, because losing the response
        // could
        // hide what its own faults are meant to show, such as a wrong amount.
        List<Fault> own = faults.stream().filter(fault -> fault.isFor(payment)).toList();
        if (own.isEmpty()) {
            requestCount++;
        }
        for (Fault fault : own.isEmpty() ? faults : own) {
            if (fault.applies(payment, requestCount)) {
                fault.timesInjected().incrementAndGet();
                injectIntoFake(payment, fault);
            }
        }
    }

    private void injectIntoFake(String payment, Fault fault) {
        Duration time = Duration.ofMillis(fault.numericField("ms", 0));
        switch (String.valueOf(fault.spec().get("do"))) {
            case "cut_response" -> fake.injectFaults(payment, RESPONSE_IS_LOST);
            case "answer_502" -> fake.injectFaults(payment, BAD_GATEWAY);
            case "wrong_amount" -> fake.injectFaults(payment, WRONG_AMOUNT);
            case "delay_after" -> fake.onceBeforeNextResponse(payment, () -> LockSupport.parkNanos(time.toNanos()));
            case "hide" -> fake.emptyNextRefundLists(payment, 1);
            case "return" ->
                fake.onceBeforeNextResponse(payment, () -> runAfter(time, () -> fake.failAllRefunds(payment)));
            default -> throw new IllegalArgumentException("the fake cannot inject the fault " + fault.spec());
        }
    }

    private static void runAfter(Duration time, Runnable action) {
        CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS)
                .execute(action);
    }

    @Override
    public Map<String, RefundTotal> paidByPayment(List<ShopPayment> payments) {
        return totalsByPayment(payments, fake::paidOrPendingAmounts);
    }

    @Override
    public Map<String, RefundTotal> returnedByPayment(List<ShopPayment> payments) {
        return totalsByPayment(payments, fake::failedAmounts);
    }

    private static Map<String, RefundTotal> totalsByPayment(
            List<ShopPayment> payments, Function<String, List<Long>> amounts) {
        return payments.stream()
                .collect(Collectors.toMap(
                        ShopPayment::paymentId,
                        payment -> amounts.apply(payment.idAtProvider()).stream()
                                .reduce(RefundTotal.ZERO, RefundTotal::plusRefund, RefundTotal::plus)));
    }

    @Override
    public void close() {
        fake.close();
    }
}
