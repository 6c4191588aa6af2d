package dev.refundfence.app.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.intake.IntakeClient;
import dev.refundfence.app.startup.DatabaseStartup;
import dev.refundfence.app.support.Http;
import dev.refundfence.app.support.Invariants;
import dev.refundfence.app.support.LedgerRecord;
import dev.refundfence.app.support.Shop;
import dev.refundfence.services.Instance;
import dev.refundfence.services.Progress;
import dev.refundfence.services.Stack;
import dev.refundfence.services.StackPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two instances share one rate limit and a backlog. The calls are counted at the ledger. */
@Tag("service")
@Tag("long")
@Tag("instances")
class RateLimitIT {

    private static final int BACKLOG = Integer.getInteger("rate-limit.backlog", 500);
    private static final int LIMIT = 20;
    private static final int CALLERS = 8;
    private static final int MOST_TRIES = 10;

    @TempDir
    private Path folder;

    private Stack stack;
    private Shop shop;
    private List<Instance> instances;
    // Many, so that they compete for their payment's lock.
    private int refundsPerPayment = 500;

    @BeforeEach
    void start() {
        stack = Stack.start(
                Progress.printingTo(System.out),
                StackPlan.temporary(folder).with("REFUNDS_PROVIDERS_LEDGER_REQUESTS_PER_SECOND", "" + LIMIT),
                DatabaseStartup::migrate);
        shop = Shop.at(stack, stack.caller().caller());
        instances = List.of(stack.application(), stack.addApplication());
        instances.forEach(Instance::start);
    }

    @AfterEach
    void stop() {
        shop.close();
        stack.close();
    }

    /** Requests the refunds while sends are paused, then resumes sends. */
    private void backlog(String name, int refunds) {
        shop.allowSends(false);
        ask(name, refunds);
        shop.allowSends(true);
    }

    /** Requests the refunds from both instances in turn, as fast as they respond. */
    private void ask(String name, int refunds) {
        for (int first = 0; first < refunds; first += refundsPerPayment) {
            shop.capture(payment(name, first), refundsPerPayment, "TWD");
        }
        List<IntakeClient> apis = instances.stream()
                .map(instance -> IntakeClient.of(stack).at(instance))
                .toList();
        try (ExecutorService callers = Executors.newFixedThreadPool(CALLERS)) {
            IntStream.range(0, refunds)
                    .forEach(i -> callers.execute(() -> request(apis.get(i % apis.size()), name, i)));
        }
        assertThat(shop.storedRefunds(name)).isEqualTo(refunds);
    }

    /** Repeats after any 429 and 503, as the API tells callers to. Hundreds of requests wait for the lock of one payment. */
    private void request(IntakeClient api, String name, int number) {
        for (int tries = 0; tries < MOST_TRIES; tries++) {
            Http.Response response = api.refund(name + "-" + number, payment(name, number), 1);
            if (response.status() != 429 && response.status() != 503) {
                return;
            }
            System.out.println("asking again after " + response.brief() + ": " + response.text("detail"));
        }
    }

    private String payment(String name, int number) {
        return "pay-" + name + "-" + number / refundsPerPayment;
    }

    @Test
    @Tag("full-size-only") // Calls per refund are meaningless for a small backlog.
    void recovered_provider_gets_no_burst_of_requests() {
        int refunds = 1_000;
        // After a timeout, the payment's other refunds wait for a lookup. That is not measured here.
        refundsPerPayment = 1;
        backlog("still", refunds);
        shop.awaitZero("refunds of the first third", () -> Math.max(0, refunds / 3 - shop.count("succeeded")));
        stack.ledger().suspend();
        LockSupport.parkNanos(Duration.ofSeconds(10).toNanos());
        stack.ledger().resume();
        shop.awaitIdle();

        LedgerRecord ledger = LedgerRecord.of(Invariants.asOwner(stack.ledgerSchema()));
        double callsPerRefund = (double) ledger.calls() / refunds;
        System.out.printf("calls per refund, with ten seconds of silence: %.2f%n", callsPerRefund);
        assertThat(shop.count("succeeded")).isEqualTo(refunds);
        assertThat(callsPerRefund).as("two for the read and one for the send").isLessThan(3.5);
    }

    @Test
    void draining_refund_backlog_respects_rate_limit() {
        backlog("many", BACKLOG);
        shop.awaitIdle();

        LedgerRecord ledger = LedgerRecord.of(Invariants.asOwner(stack.ledgerSchema()));
        Map<Long, Long> seconds = ledger.secondsByCalls();
        System.out.printf("%d refunds, a rate limit of %d requests a second, two instances%n", BACKLOG, LIMIT);
        System.out.println("calls that arrived within a second: in how many seconds");
        seconds.forEach((calls, times) -> System.out.printf("%6d: %5d%n", calls, times));
        System.out.printf("most in any sliding second: %d%n", ledger.mostInOneSecond());
        assertThat(shop.count("succeeded")).isEqualTo(BACKLOG);
        assertThat(ledger.mostInOneSecond())
                .as("the rate limit, and a burst of one second's worth")
                .isLessThanOrEqualTo(2 * LIMIT);
    }

    @Test
    void burst_of_new_refunds_is_rate_limited() {
        // Only the sole open refund of a payment may start at once.
        refundsPerPayment = 1;
        ask("burst", BACKLOG);
        shop.awaitIdle();

        long most = LedgerRecord.of(Invariants.asOwner(stack.ledgerSchema())).mostInOneSecond();
        System.out.printf("most in any sliding second: %d, of a rate limit of %d%n", most, LIMIT);
        assertThat(shop.count("succeeded")).isEqualTo(BACKLOG);
        assertThat(most).isLessThanOrEqualTo(2 * LIMIT);
    }
}
