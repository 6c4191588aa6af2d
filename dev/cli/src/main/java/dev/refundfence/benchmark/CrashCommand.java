package dev.refundfence.benchmark;

import dev.refundfence.fake.FakeProvider.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "crash",
        mixinStandardHelpOptions = true,
        usageHelpWidth = 120,
        description = {
            "Measures how long refunds take after their worker is killed during the send, at a fake Stripe.",
            "Exits with status 1 if a payment was not refunded exactly once."
        })
final class CrashCommand implements Callable<Integer> {

    private static final int REFUNDS_OF_EACH_KIND = 4;
    private static final Duration MAX_RECOVERY = Duration.ofMinutes(10);

    @ParentCommand
    BenchCommand bench;

    @Override
    public Integer call() throws Exception {
        SharedServers servers = new SharedServers(bench);
        FakeAccount stripe = FakeAccount.start("stripe");
        var application =
                new Contender(Design.PRODUCT, servers, stripe.settings(FakeAccount.DEFAULT_STRIPE_LIMIT), false);
        application.worker.awaitReady();
        List<String> payments = IntStream.rangeClosed(1, 2 * REFUNDS_OF_EACH_KIND)
                .mapToObj(stripe::capture)
                .toList();
        List<String> lost = payments.subList(0, REFUNDS_OF_EACH_KIND);
        var inFlight = new CountDownLatch(payments.size());
        var killed = new CompletableFuture<Long>();
        lost.forEach(payment -> stripe.fake().injectFaults(payment, Fault.REQUEST_IS_LOST));
        for (String payment : payments) {
            stripe.fake().onceBeforeNextResponse(payment, () -> {
                inFlight.countDown();
                killed.join();
            });
            stripe.startWorkflow(application, payment);
        }
        Wait.until("all sends are in flight", 20, () -> inFlight.getCount() == 0);
        application.worker.kill();
        killed.complete(System.nanoTime());
        servers.progress.say("killed, and starting again");
        application.worker.launch();

        Map<String, Double> seconds = new ConcurrentHashMap<>();
        while (seconds.size() < payments.size() && Wait.secondsSince(killed.join()) < MAX_RECOVERY.toSeconds()) {
            Thread.sleep(200);
            payments.stream()
                    .filter(payment -> servers.database.hasSucceeded(Design.PRODUCT, payment))
                    .forEach(payment -> seconds.putIfAbsent(payment, Wait.secondsSince(killed.join())));
        }
        application.worker.kill();
        long wrong = payments.stream().filter(id -> stripe.timesPaid(id) != 1).count();
        stripe.fake().close();
        System.out.printf(
                Locale.ROOT,
                "%nFrom the kill until the last refund has succeeded: %.0f s if Stripe had paid, and %.0f s if it had not."
                        + "%nNot paid exactly once: %d.%n%s",
                slowest(payments.subList(lost.size(), payments.size()), seconds),
                slowest(lost, seconds),
                wrong,
                servers.describeMachine() + bench.describeOptions());
        return wrong == 0 ? 0 : 1;
    }

    private static double slowest(List<String> payments, Map<String, Double> seconds) {
        return payments.stream()
                .mapToDouble(payment -> seconds.getOrDefault(payment, Double.POSITIVE_INFINITY))
                .max()
                .orElseThrow();
    }
}
