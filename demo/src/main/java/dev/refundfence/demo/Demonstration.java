package dev.refundfence.demo;

import dev.refundfence.app.cli.submit.Bar;
import dev.refundfence.demo.ShopFiles.PaidOrder;
import dev.refundfence.services.Stack;
import dev.refundfence.workflow.contract.RefundOrder;
import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Refunds a shop's orders through a provider that does wrong whatever a provider can do wrong, kills the application on the way, and ends
 * with three independent records side by side.
 *
 * @param kill whether the application is killed and started again half way
 */
record Demonstration(Stack stack, FaultyProvider provider, boolean kill, PrintStream out) {

    private static final Duration LONGEST_END = Duration.ofMinutes(5);
    private static final Duration STUCK = Duration.ofMinutes(1);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    /**
     * Runs it; returns whether the records agree and nothing is left open.
     *
     * @param paid what the shop ever took; of these only the payments of {@code orders} are taken here
     */
    boolean run(List<RefundOrder> orders, List<PaidOrder> paid) throws SQLException {
        Set<String> wanted = orders.stream().map(RefundOrder::paymentId).collect(Collectors.toSet());
        List<PaidOrder> payments = paid.stream()
                .filter(payment -> wanted.contains(payment.paymentId()))
                .toList();
        out.printf(Locale.ROOT, "the shop takes %d payments%n", payments.size());
        CompletableFuture<Void> taken = CompletableFuture.runAsync(() -> payments.forEach(provider::take));
        PaymentsBook.register(stack, payments);
        taken.join();
        out.printf(
                Locale.ROOT,
                "the shop asks for %d refunds%s%n",
                orders.size(),
                kill ? "; half way the application is killed and started again" : "");
        List<Trouble> programme = Trouble.programme(orders, payments);
        provider.misbehave(programme);

        Submission.Result submitted = submit(orders);
        try (OurBooks books = new OurBooks(stack.applicationSchema())) {
            long bounces = programme.stream().filter(Trouble::isBounce).count();
            awaitEnd(books, new Expected(submitted.accepted(), bounces), Reviewer.of(stack));
            List<Long> misdeeds = provider.misdeeds();
            // What is hidden must be seen again before it is counted.
            provider.misbehave(List.of());
            Map<String, String> currencies =
                    payments.stream().collect(Collectors.toMap(PaidOrder::paymentId, PaidOrder::currency));
            Report report = new Report(
                    currencies,
                    submitted.asked(),
                    provider.movedByPayment(payments),
                    provider.returnedByPayment(payments),
                    books.bookedByPayment(),
                    books.states());
            submitted.printRefused(out);
            printFaults(programme, misdeeds.iterator(), books);
            report.print(out);
            return report.isClean();
        }
    }

    private Submission.Result submit(List<RefundOrder> orders) {
        Runnable half = kill ? this::killAndRestart : () -> {};
        try (Submission submission = Submission.to(
                stack.temporal().address(),
                stack.temporal().namespace(),
                stack.client().secret())) {
            return submission.submit(orders, half);
        }
    }

    private void killAndRestart() {
        stack.killApplication();
        stack.startApplication();
    }

    /** How it must end: these refunds closed, and of that many we know that the money came back. */
    private record Expected(List<RefundOrder> accepted, long returned) {}

    private void awaitEnd(OurBooks books, Expected expected, Reviewer reviewer) throws SQLException {
        long deadline = System.nanoTime() + LONGEST_END.toNanos();
        long stuckAt = System.nanoTime() + STUCK.toNanos();
        try (Bar bar = new Bar("closing", expected.accepted().size())) {
            while (System.nanoTime() < deadline) {
                Map<String, Long> states = books.states();
                bar.reach(expected.accepted().size() - Report.undecided(states));
                // Whose answer was lost, and whose money was back before we looked it up, was never booked: it failed.
                if (Report.undecided(states) == 0 && books.fruitless() >= expected.returned()) {
                    return;
                }
                reviewer.looksAgain();
                // On a busy machine that server can refuse a run's tasks for ever ("invalid history builder state").
                if (stack.temporal().isEmbedded() && System.nanoTime() > stuckAt) {
                    out.println("the embedded Temporal server may have lost track of a run: starting new runs");
                    expected.accepted().forEach(reviewer::unwedges);
                    stuckAt = System.nanoTime() + STUCK.toNanos();
                }
                LockSupport.parkNanos(BETWEEN_LOOKS.toNanos());
            }
        }
    }

    private void printFaults(List<Trouble> programme, Iterator<Long> misdeeds, OurBooks books) throws SQLException {
        out.printf("%nwhat went wrong, and what became of it%n");
        for (Trouble trouble : programme) {
            long times = trouble.faults().stream()
                    .mapToLong(fault -> misdeeds.next())
                    .min()
                    .orElse(0);
            tell(times, trouble.what(), trouble.then());
        }
        if (kill) {
            tell(
                    1,
                    "kill of the application",
                    books.unheard() + " calls that it had begun were never heard of, and looked up");
        }
        Map<String, Long> calls = books.calls();
        out.printf(
                Locale.ROOT,
                "calls: %d sends, %d look-ups%n",
                calls.getOrDefault("send", 0L),
                calls.getOrDefault("reconcile", 0L));
    }

    private void tell(long times, String what, String then) {
        out.printf(Locale.ROOT, "  %4d  %-38s %s%n", times, what, then);
    }
}
