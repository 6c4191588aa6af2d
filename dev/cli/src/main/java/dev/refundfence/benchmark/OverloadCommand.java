package dev.refundfence.benchmark;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "overload",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        showDefaultValues = true,
        usageHelpWidth = 120,
        description = {
            "Measures how fast a backlog drains after a burst of 3 and then 10 times the capacity.",
            "The provider's rate limit is never reached. Exits with status 1 if a payment was refunded twice."
        })
final class OverloadCommand implements Callable<Integer> {

    private static final int RATE_LIMIT = 200;
    private static final int CLIENTS = 32;
    private static final int WARM_UP_SECONDS = 25;
    private static final int PHASE_SECONDS = 10;
    private static final int MAX_DRAIN_SECONDS = 40;

    @ParentCommand
    BenchCommand bench;

    @Option(names = "--provider", paramLabel = "NAME", description = "The fake provider.")
    String provider = "adyen";

    @Option(names = "--http", description = "Request the refunds over HTTP, instead of starting workflows.")
    boolean overHttp;

    @Override
    public Integer call() throws Exception {
        return new Run().measure();
    }

    private final class Run {
        final SharedServers servers = new SharedServers(bench);
        final FakeAccount account = FakeAccount.start(provider);
        final Contender application = new Contender(Design.PRODUCT, servers, account.settings(RATE_LIMIT), false);
        final AtomicInteger requested = new AtomicInteger();
        final Set<String> sent = ConcurrentHashMap.newKeySet();

        Run() throws IOException, SQLException {}

        int measure() throws Exception {
            account.fake().beforeRefunding(sent::add);
            application.worker.awaitReady();
            awaitSent(request());
            sendsPerSecond("warming up", () -> requestOneAfterAnother(WARM_UP_SECONDS));
            double capacity = sendsPerSecond("capacity", () -> requestOneAfterAnother(PHASE_SECONDS));
            double threefold = sendsPerSecond("threefold load", () -> requestAt(3 * capacity, PHASE_SECONDS));
            double tenfold = sendsPerSecond("tenfold load", () -> requestAt(10 * capacity, PHASE_SECONDS / 2));
            int backlog = requested.get() - sent.size();
            double drain = sendsPerSecond("draining " + backlog, this::awaitDrain);
            double claims = (double) servers.database.countClaims() / sent.size();
            application.worker.kill();
            long paidTwice =
                    sent.stream().filter(id -> account.timesPaid(id) > 1).count();
            account.fake().close();
            System.out.printf(
                    Locale.ROOT,
                    """

                    Refunds per second at %s, requested %s:
                    capacity %.1f, threefold load %.1f, tenfold load %.1f, draining a backlog of %d: %.1f (%.0f %% of capacity).
                    Claims per refund: %.2f. Paid twice: %d.
                    %s""",
                    provider,
                    overHttp ? "over HTTP" : "as workflows",
                    capacity,
                    threefold,
                    tenfold,
                    backlog,
                    drain,
                    100 * drain / capacity,
                    claims,
                    paidTwice,
                    servers.describeMachine() + bench.describeOptions());
            return paidTwice == 0 ? 0 : 1;
        }

        double sendsPerSecond(String title, Callable<?> phase) throws Exception {
            servers.progress.say(title);
            int before = sent.size();
            long began = System.nanoTime();
            phase.call();
            return (sent.size() - before) / Wait.secondsSince(began);
        }

        /** Each client waits until its refund has reached the provider, so no backlog builds up. */
        Object requestOneAfterAnother(int seconds) throws Exception {
            long began = System.nanoTime();
            return Wait.inParallel(CLIENTS, client -> () -> {
                while (Wait.secondsSince(began) < seconds) {
                    awaitSent(request());
                }
                return client;
            });
        }

        /** Takes longer than that if the requests are not accepted as fast. */
        Object requestAt(double perSecond, int seconds) throws Exception {
            long began = System.nanoTime();
            var next = new AtomicInteger();
            return Wait.inParallel(CLIENTS, client -> () -> {
                for (int number; (number = next.getAndIncrement()) < perSecond * seconds; ) {
                    TimeUnit.NANOSECONDS.sleep(began + (long) (number / perSecond * 1e9) - System.nanoTime());
                    request();
                }
                return client;
            });
        }

        Object awaitDrain() throws Exception {
            long began = System.nanoTime();
            Wait.until(
                    "the backlog has drained",
                    50,
                    () -> sent.size() == requested.get() || Wait.secondsSince(began) > MAX_DRAIN_SECONDS);
            return sent.size();
        }

        String request() throws Exception {
            String payment = account.capture(requested.incrementAndGet());
            if (overHttp) {
                account.post(servers.http, application, payment);
            } else {
                account.startWorkflow(application, payment);
            }
            return payment;
        }

        void awaitSent(String payment) throws Exception {
            Wait.until(payment + " has reached the provider", 20, () -> sent.contains(payment));
        }
    }
}
