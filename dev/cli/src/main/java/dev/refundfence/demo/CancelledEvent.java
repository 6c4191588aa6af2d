package dev.refundfence.demo;

import dev.refundfence.client.Acceptance;
import dev.refundfence.client.NewPayment;
import dev.refundfence.client.NewRefund;
import dev.refundfence.core.Money;
import dev.refundfence.csv.CsvRow;
import dev.refundfence.fake.FakeProvider;
import dev.refundfence.fake.FakeStripe;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The mass demo's scenario: a cancelled event whose tickets were paid at a fake Stripe. The fake loses a fifth of its responses to the
 * tickets' refunds, and forgets its idempotency keys when a refunded ticket is requested again, so that any resend pays twice. "Single"
 * refunds are unrelated ones, timed to show that the tickets do not hold them up. Thread-safe.
 */
final class CancelledEvent implements AutoCloseable {

    private static final String PROVIDER = "stripe";
    private static final String TICKET_PREFIX = "pi_ticket";
    private static final int LOSE_EVERY_NTH_RESPONSE = 5;
    private static final List<Long> PRICES_MINOR = List.of(4_500L, 8_900L, 12_900L);
    // More than twice any price, so that Stripe would not reject a second refund.
    private static final long CAPTURED_MINOR = 30_000;

    final int ticketCount;
    private final FakeStripe stripe = new FakeStripe();
    private final Set<String> ticketsReceived = new HashSet<>();
    private final Set<String> ticketsRejectedForFunds = new HashSet<>();
    private final Map<String, Long> waitingSinceNanosBySinglePayment = new HashMap<>();
    private int ticketRequestCount;
    private int lostResponses;
    private int singleRefundCount;
    private long longestSingleWaitNanos;
    private boolean isBalanceEmpty;

    CancelledEvent(int tickets) throws IOException {
        this.ticketCount = tickets;
        IntStream.range(0, tickets).forEach(number -> stripe.capture(TICKET_PREFIX + number, CAPTURED_MINOR, "EUR"));
        stripe.beforeRefunding(this::onRefundRequest);
    }

    /**
     * Configures the demo's application for this fake, with a rate limit at which refunding 500 or more tickets takes at least 40 seconds.
     */
    StackPlan addSettingsTo(StackPlan plan) {
        return plan.with(stripe.environment(PROVIDER))
                .with("REFUNDS_PROVIDERS_STRIPE_REQUESTS_PER_SECOND", "" + Math.max(25, ticketCount / 20));
    }

    /** Returns the CSV file to upload: a line for each ticket, with its refund and the details of its payment. */
    String refundsCsv() {
        return IntStream.range(0, ticketCount)
                .mapToObj(number -> "ticket-" + number + "," + PROVIDER + "," + TICKET_PREFIX + number + ","
                        + CAPTURED_MINOR + "," + ticketPriceMinor(number) + ",EUR\n")
                .collect(Collectors.joining(
                        "", "operation_key,provider,provider_payment_id,captured_minor,amount_minor,currency\n", ""));
    }

    private static long ticketPriceMinor(int number) {
        return PRICES_MINOR.get(number % PRICES_MINOR.size());
    }

    private synchronized void onRefundRequest(String payment) {
        if (!payment.startsWith(TICKET_PREFIX)) {
            Long requestedAt = waitingSinceNanosBySinglePayment.remove(payment);
            if (requestedAt != null) {
                longestSingleWaitNanos = Math.max(longestSingleWaitNanos, System.nanoTime() - requestedAt);
            }
            return;
        }
        ticketsReceived.add(payment);
        if (!stripe.paidOrPendingAmounts(payment).isEmpty()) {
            stripe.forgetIdempotencyKeys();
        }
        if (isBalanceEmpty) {
            ticketsRejectedForFunds.add(payment);
            stripe.simulateLowBalance(payment);
        }
        ticketRequestCount++;
        if (lostResponses < ticketRequestCount / LOSE_EVERY_NTH_RESPONSE) {
            lostResponses++;
            stripe.injectFaults(payment, FakeProvider.Fault.RESPONSE_IS_LOST);
        }
    }

    /** Makes Stripe reject the tickets' refunds for lack of funds, until {@link #topUp}. */
    synchronized void emptyBalance() {
        isBalanceEmpty = true;
    }

    /** Refills the Stripe balance, and returns how many tickets' refunds were rejected while it was empty. */
    synchronized int topUp() {
        isBalanceEmpty = false;
        ticketsRejectedForFunds.forEach(stripe::topUp);
        return ticketsRejectedForFunds.size();
    }

    /** Requests the refund of a payment that has nothing to do with the event, and does not wait until it reaches Stripe. */
    void requestSingleRefund(Stack stack) {
        String payment;
        synchronized (this) {
            payment = "pi_single" + singleRefundCount++;
        }
        var amount = new Money(ticketPriceMinor(0), "EUR");
        stripe.capture(payment, amount.minor(), amount.currency());
        var shop = Demo.client(stack);
        shop.register(new NewPayment(payment, PROVIDER, payment, amount));
        synchronized (this) {
            waitingSinceNanosBySinglePayment.put(payment, System.nanoTime());
        }
        Acceptance answer = shop.request(new NewRefund("return-" + payment, payment, amount));
        if (!(answer instanceof Acceptance.Accepted || answer instanceof Acceptance.AlreadyAccepted)) {
            throw new IllegalStateException("a single refund was not accepted: " + answer);
        }
    }

    synchronized boolean haveSinglesReachedStripe() {
        return waitingSinceNanosBySinglePayment.isEmpty();
    }

    synchronized int singleRefundCount() {
        return singleRefundCount;
    }

    synchronized Duration longestSingleRefundWait() {
        return Duration.ofNanos(longestSingleWaitNanos);
    }

    synchronized int ticketsReceivedByStripe() {
        return ticketsReceived.size();
    }

    synchronized int lostResponses() {
        return lostResponses;
    }

    /**
     * The comparison of the batch's result file with what the fake Stripe has really paid.
     *
     * @param outcomes the file's lines by outcome
     * @param paidTwice Stripe's refunds beyond the first of each ticket
     * @param differences tickets whose line is missing, or names another outcome, amount or refund than Stripe has
     */
    record Comparison(
            RefundTotal atProvider, RefundTotal inFile, Map<String, Long> outcomes, long paidTwice, long differences) {}

    Comparison compareWithResultFile(Path result) {
        List<CsvRow> lines = ExampleFile.read(result);
        Map<String, CsvRow> byPayment =
                lines.stream().collect(Collectors.toMap(line -> line.text("provider_payment_id"), line -> line));
        RefundTotal atProvider = RefundTotal.ZERO;
        RefundTotal inFile = RefundTotal.ZERO;
        long paidTwice = 0;
        long differences = 0;
        for (int number = 0; number < ticketCount; number++) {
            List<Long> moved = stripe.paidOrPendingAmounts(TICKET_PREFIX + number);
            CsvRow line = byPayment.get(TICKET_PREFIX + number);
            atProvider = moved.stream().reduce(atProvider, RefundTotal::plusRefund, RefundTotal::plus);
            paidTwice += Math.max(0, moved.size() - 1);
            if (line != null && line.text("outcome").equals("paid")) {
                inFile = inFile.plusRefund(line.minorUnits("amount_minor"));
                boolean agrees = moved.equals(List.of(line.minorUnits("amount_minor")))
                        && stripe.refundIds(TICKET_PREFIX + number).equals(List.of(line.text("provider_refund_id")));
                differences += agrees ? 0 : 1;
            } else if (line == null || !moved.isEmpty()) {
                differences++;
            }
        }
        Map<String, Long> outcomes = lines.stream()
                .collect(Collectors.groupingBy(line -> line.text("outcome"), TreeMap::new, Collectors.counting()));
        return new Comparison(atProvider, inFile, outcomes, paidTwice, differences);
    }

    @Override
    public void close() {
        stripe.close();
    }
}
