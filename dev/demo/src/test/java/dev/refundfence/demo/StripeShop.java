package dev.refundfence.demo;

import static dev.refundfence.provider.stripe.StandInStripe.Fault.BAD_GATEWAY;
import static dev.refundfence.provider.stripe.StandInStripe.Fault.REPLY_IS_LOST;
import static dev.refundfence.provider.stripe.StandInStripe.Fault.WRONG_AMOUNT;

import dev.refundfence.demo.ShopFiles.PaidOrder;
import dev.refundfence.provider.stripe.StandInStripe;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.web.client.RestClientException;

/** Injects the demo's faults into the Stripe stand-in ({@code docs/ledger.md}, "Faults on request"). */
final class StripeShop implements FaultyProvider, AutoCloseable {

    private record Fault(Map<String, Object> spec, AtomicLong struck) {

        boolean strikes(String payment, long request) {
            if (struck.get() >= number("times", Long.MAX_VALUE)) {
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

    private final StandInStripe stripe;
    private final Consumer<String> webhook;
    private List<Fault> faults = List.of();
    private long requests;
    private volatile boolean closed;

    /** {@code webhook}: takes an event, or fails. */
    StripeShop(StandInStripe stripe, Consumer<String> webhook) {
        this.stripe = stripe;
        this.webhook = webhook;
        stripe.beforeRefunding(this::strike);
    }

    @Override
    public void take(PaidOrder order) {
        stripe.capture(order.debit(), order.capturedMinor(), order.currency().toLowerCase(Locale.ROOT));
    }

    @Override
    public synchronized void inject(List<Scenario> scenarios) {
        faults = scenarios.stream()
                .flatMap(scenario -> scenario.faults().stream())
                .map(spec -> new Fault(spec, new AtomicLong()))
                .toList();
        requests = 0;
    }

    @Override
    public synchronized List<Long> injectionCounts() {
        return faults.stream().map(fault -> fault.struck().get()).toList();
    }

    private synchronized void strike(String payment) {
        // What is to happen to one payment would be lost behind a cut reply.
        List<Fault> own = faults.stream().filter(fault -> fault.isFor(payment)).toList();
        if (own.isEmpty()) {
            requests++;
        }
        for (Fault fault : own.isEmpty() ? faults : own) {
            if (fault.strikes(payment, requests)) {
                fault.struck().incrementAndGet();
                act(payment, fault);
            }
        }
    }

    private void act(String payment, Fault fault) {
        Duration time = Duration.ofMillis(fault.number("ms", 0));
        switch (fault.spec().get("do").toString()) {
            case "cut_reply" -> stripe.injectFaults(payment, REPLY_IS_LOST);
            case "answer_502" -> stripe.injectFaults(payment, BAD_GATEWAY);
            case "wrong_amount" -> stripe.injectFaults(payment, WRONG_AMOUNT);
            case "delay_after" -> stripe.beforeAnswering(payment, () -> LockSupport.parkNanos(time.toNanos()));
            case "hide" -> stripe.hideRefunds(payment, 1);
            case "return" -> stripe.beforeAnswering(payment, () -> in(time, () -> bounce(payment)));
            default -> throw new IllegalArgumentException("the stand-in does no " + fault.spec());
        }
    }

    private static void in(Duration time, Runnable action) {
        CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS)
                .execute(action);
    }

    private void bounce(String payment) {
        stripe.setStatus(payment, "failed");
        deliver(stripe.event("evt_" + payment, "refund.failed", payment));
    }

    /** Retries until the event is delivered, because the application may be down. */
    private void deliver(String event) {
        try {
            webhook.accept(event);
        } catch (RestClientException away) {
            if (!closed) {
                in(Duration.ofSeconds(1), () -> deliver(event));
            }
        }
    }

    @Override
    public Map<String, Sum> movedByPayment(List<PaidOrder> orders) {
        return sums(orders, stripe::moved);
    }

    @Override
    public Map<String, Sum> returnedByPayment(List<PaidOrder> orders) {
        return sums(orders, stripe::returned);
    }

    private static Map<String, Sum> sums(List<PaidOrder> orders, Function<String, List<Long>> amounts) {
        return orders.stream()
                .collect(Collectors.toMap(
                        PaidOrder::paymentId,
                        order -> amounts.apply(order.debit()).stream().reduce(Sum.NOTHING, Sum::and, Sum::plus)));
    }

    @Override
    public void close() {
        closed = true;
    }
}
