package dev.refundfence.demo;

import static dev.refundfence.fake.FakeProvider.Fault.BAD_GATEWAY;
import static dev.refundfence.fake.FakeProvider.Fault.REPLY_IS_LOST;
import static dev.refundfence.fake.FakeProvider.Fault.WRONG_AMOUNT;

import dev.refundfence.demo.ExampleFile.ShopPayment;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeProviderWithoutKeys;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import dev.refundfence.workflow.contract.RefundRequest;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One of the fake providers as the demo's provider. It translates the demo's faults, which are written for the ledger
 * ({@code docs/reference/ledger.md}), into the fake's own.
 */
final class FakeProviderShop implements FaultyProvider, AutoCloseable {

    private record Fault(Map<String, Object> spec, AtomicLong injected) {

        boolean applies(String payment, long request) {
            if (injected.get() >= number("times", Long.MAX_VALUE)) {
                return false;
            }
            return spec.containsKey("every") ? request % number("every", 1) == 0 : isFor(payment);
        }

        boolean isFor(String payment) {
            return payment.equals(spec.get("for_ref_tx"));
        }

        long number(String field, long otherwise) {
            return ((Number) spec.getOrDefault(field, otherwise)).longValue();
        }
    }

    private static final long CENTS = 100;

    private final String name;
    private final FakeProvider fake;
    private List<Fault> faults = List.of();
    private long requests;

    /** Starts that provider's fake. Throws {@link IllegalArgumentException} if it has none. */
    FakeProviderShop(String name) throws IOException {
        this.name = name;
        fake = FakeProvider.start(name);
        fake.beforeRefunding(this::injectInto);
    }

    /** Adds this provider to the plan. The contract's waits are cut from minutes and hours to what a fake needs. */
    StackPlan addTo(StackPlan plan) {
        String contract = "REFUNDS_PROVIDERS_" + name.toUpperCase(Locale.ROOT) + "_CONTRACT_";
        // The demo's shop never refunds in the provider's dashboard, so any rise of a refunded total is our refund.
        return (hasIdempotencyKeys() ? plan : plan.with(contract + "ONLY_REFUNDER", "true"))
                .with(fake.environment(name))
                // The fault "hide" hides a refund from one look-up. A second look-up must find it, or it would be sent
                // again.
                .with(contract + "NOT_FOUND_TIMES", "2")
                .with(contract + "POLLING", "2s")
                // With the default of one hour, Mollie's key expires before a resend is allowed. A send that the kill
                // stopped would then need a person.
                .with(contract + "MAX_IN_FLIGHT", "10s");
    }

    void sendWebhooksTo(Stack stack) {
        fake.sendWebhooksTo(URI.create(stack.applicationUrl() + "/webhooks/" + name));
    }

    /** The example's payments as if this provider had taken them, all in euros, or in whole dollars of TWD at a provider without keys. */
    List<ShopPayment> payments(List<ShopPayment> atTheLedger) {
        return IntStream.range(0, atTheLedger.size())
                .mapToObj(number -> new ShopPayment(
                        atTheLedger.get(number).paymentId(),
                        name,
                        fake.paymentId(number),
                        hasIdempotencyKeys()
                                ? atTheLedger.get(number).capturedMinor()
                                : inTaiwanDollars(
                                        atTheLedger.get(number).capturedMinor(),
                                        atTheLedger.get(number).currency()),
                        hasIdempotencyKeys() ? "EUR" : "TWD"))
                .toList();
    }

    /** The example's refunds for these payments. NewebPay refunds only whole payments, so there each has one. */
    List<RefundRequest> requests(List<RefundRequest> atTheLedger, List<ShopPayment> payments) {
        if (hasIdempotencyKeys()) {
            return requests(atTheLedger);
        }
        Map<String, Long> captured =
                payments.stream().collect(Collectors.toMap(ShopPayment::paymentId, ShopPayment::capturedMinor));
        boolean whole = name.equals("newebpay");
        Set<String> refunded = new HashSet<>();
        return atTheLedger.stream()
                .filter(request -> refunded.add(request.paymentId()) || !whole)
                .map(request -> RefundRequest.of(
                        request.caller(),
                        request.operationKey(),
                        request.paymentId(),
                        whole
                                ? Objects.requireNonNull(captured.get(request.paymentId()))
                                : inTaiwanDollars(request.amountMinor(), request.currency()),
                        "TWD"))
                .toList();
    }

    /** Converts an amount into whole Taiwan dollars, in minor units. Example: 42.37 EUR becomes 4,237.00 TWD. */
    private static long inTaiwanDollars(long minor, String currency) {
        return currency.equals("TWD") ? minor : minor * CENTS;
    }

    @Override
    public boolean hasIdempotencyKeys() {
        return !(fake instanceof FakeProviderWithoutKeys);
    }

    /**
     * The example's refunds in euros. Equal refunds of one payment are made to differ by a cent, because Mollie refuses
     * the second of two equal refunds for an hour.
     */
    private static List<RefundRequest> requests(List<RefundRequest> atTheLedger) {
        Map<List<Object>, Long> equal = new HashMap<>();
        List<RefundRequest> requests = new ArrayList<>();
        for (RefundRequest request : atTheLedger) {
            long earlier = equal.merge(List.of(request.paymentId(), request.amountMinor()), 1L, Long::sum) - 1;
            requests.add(RefundRequest.of(
                    request.caller(),
                    request.operationKey(),
                    request.paymentId(),
                    request.amountMinor() - earlier,
                    "EUR"));
        }
        return requests;
    }

    @Override
    public boolean hasLookUp() {
        return !name.equals("adyen");
    }

    @Override
    public void capture(ShopPayment order) {
        fake.capture(order.debit(), order.capturedMinor(), order.currency());
    }

    @Override
    public synchronized void inject(List<FaultScenario> scenarios) {
        faults = scenarios.stream()
                .flatMap(scenario -> scenario.faults().stream())
                .map(spec -> new Fault(spec, new AtomicLong()))
                .toList();
        requests = 0;
    }

    @Override
    public synchronized List<Long> injectionCounts() {
        return faults.stream().map(fault -> fault.injected().get()).toList();
    }

    private synchronized void injectInto(String payment) {
        // A payment with faults of its own gets no others, because a cut reply could hide their effect.
        List<Fault> own = faults.stream().filter(fault -> fault.isFor(payment)).toList();
        if (own.isEmpty()) {
            requests++;
        }
        for (Fault fault : own.isEmpty() ? faults : own) {
            if (fault.applies(payment, requests)) {
                fault.injected().incrementAndGet();
                apply(payment, fault);
            }
        }
    }

    private void apply(String payment, Fault fault) {
        Duration time = Duration.ofMillis(fault.number("ms", 0));
        switch (String.valueOf(fault.spec().get("do"))) {
            case "cut_reply" -> fake.injectFaults(payment, REPLY_IS_LOST);
            case "answer_502" -> fake.injectFaults(payment, BAD_GATEWAY);
            case "wrong_amount" -> fake.injectFaults(payment, WRONG_AMOUNT);
            case "delay_after" -> fake.beforeAnswering(payment, () -> LockSupport.parkNanos(time.toNanos()));
            case "hide" -> fake.hideRefunds(payment, 1);
            case "return" -> fake.beforeAnswering(payment, () -> runAfter(time, () -> fake.returnRefunds(payment)));
            default -> throw new IllegalArgumentException("the fake cannot inject the fault " + fault.spec());
        }
    }

    private static void runAfter(Duration time, Runnable action) {
        CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS)
                .execute(action);
    }

    @Override
    public Map<String, RefundTotal> paidByPayment(List<ShopPayment> orders) {
        return sums(orders, fake::moved);
    }

    @Override
    public Map<String, RefundTotal> returnedByPayment(List<ShopPayment> orders) {
        return sums(orders, fake::returned);
    }

    private static Map<String, RefundTotal> sums(List<ShopPayment> orders, Function<String, List<Long>> amounts) {
        return orders.stream()
                .collect(Collectors.toMap(
                        ShopPayment::paymentId,
                        order -> amounts.apply(order.debit()).stream()
                                .reduce(RefundTotal.ZERO, RefundTotal::plusRefund, RefundTotal::plus)));
    }

    @Override
    public void close() {
        fake.close();
    }
}
