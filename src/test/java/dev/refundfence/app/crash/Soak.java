package dev.refundfence.app.crash;

import dev.refundfence.app.support.Invariants;
import dev.refundfence.app.support.LedgerRecord;
import dev.refundfence.app.support.OperatorProbe;
import dev.refundfence.app.support.RefundProbe;
import dev.refundfence.app.support.Shop;
import dev.refundfence.services.Instance;
import dev.refundfence.services.ServiceMissingException;
import dev.refundfence.services.Stack;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Runs refunds under load against a faulty ledger while application processes are killed and stalled.
 *
 * @param killed the instances that are killed in turn, each while the previous one restarts
 * @param stalled the instance that is suspended repeatedly, so that its writes and calls come too late
 */
record Soak(Stack stack, Shop shop, RefundProbe probe, List<Instance> killed, Instance stalled) {

    private static final Duration BETWEEN_KILLS = Duration.ofSeconds(20);

    /** A stall lasts two kills, so that Temporal can time out the stalled steps and another instance can finish the refunds. */
    private static final int KILLS_PER_STALL = 3;

    /** Long enough for Temporal to hand work to the suspended process. */
    private static final Duration UNTIL_LOST = Duration.ofSeconds(3);

    private static final int MOST_STARTS = 5;

    private static final Duration CALM = Duration.ofSeconds(8);

    /**
     * The result of a run.
     *
     * @param accepted the number of accepted refunds
     * @param kills the number of killed application processes
     * @param longestPause the longest time between two kills, including the midway fault
     * @param toQuiet the time from the last request until every refund was closed or in review
     */
    record Run(long accepted, int kills, Duration longestPause, Duration toQuiet) {}

    /** Runs the soak. {@code midway} is an additional fault that is injected once, half way through. */
    Run run(String name, Duration length, Runnable midway) {
        shop.ledger().injectRandomFaults();
        // At least one kill before and one after the midway fault.
        int kills = (int) Math.max(2, length.dividedBy(BETWEEN_KILLS));
        Duration longestPause;
        long accepted;
        List<Instance> all = Stream.concat(killed.stream(), Stream.of(stalled)).toList();
        try (Load load = Load.start(stack, shop, name, all)) {
            longestPause = disturb(kills, midway);
            shop.ledger().clearFaults();
            // Keep the load up while pending refunds finish and returns arrive.
            LockSupport.parkNanos(CALM.toNanos());
            accepted = load.stop();
        }
        long since = System.nanoTime();
        shop.awaitIdle();
        Duration toQuiet = Duration.ofNanos(System.nanoTime() - since);
        awaitWebhooksSettled(stack, shop);
        return new Run(accepted, kills, longestPause, toQuiet);
    }

    private Duration disturb(int kills, Runnable midway) {
        List<CompletableFuture<Void>> starts = new ArrayList<>();
        long longest = 0;
        long last = System.nanoTime();
        for (int turn = 0; turn < kills; turn++) {
            if (turn == kills / 2) {
                midway.run();
            }
            Instance victim = killed.get(turn % killed.size());
            // Blocks until its previous start has finished.
            victim.kill();
            long now = System.nanoTime();
            longest = Math.max(longest, now - last);
            last = now;
            // Restarts in the background; only its next kill waits for this.
            starts.add(CompletableFuture.runAsync(
                    () -> restart(victim), start -> Thread.ofPlatform().start(start)));
            stall(turn % KILLS_PER_STALL);
            LockSupport.parkNanos(now + BETWEEN_KILLS.toNanos() - System.nanoTime());
        }
        stalled.resume();
        starts.forEach(CompletableFuture::join);
        return Duration.ofNanos(longest);
    }

    /** Waits until the ledger has delivered all webhooks and the application has evaluated them. */
    static void awaitWebhooksSettled(Stack stack, Shop shop) {
        LedgerRecord ledger = LedgerRecord.of(Invariants.asOwner(stack.ledgerSchema()));
        ledger.retryWebhooksNow();
        shop.awaitZero("events that the ledger has not delivered yet", ledger::undelivered);
        shop.awaitZero("outflows in doubt", new OperatorProbe(stack)::hints);
        shop.awaitZero("refunds with unread evidence", shop::unread);
        shop.awaitIdle();
    }

    /** Like a production supervisor, retries a start that fails, for example because the database is down. */
    private static void restart(Instance victim) {
        for (int tries = 1; ; tries++) {
            try {
                victim.start();
                return;
            } catch (ServiceMissingException ended) {
                if (tries == MOST_STARTS) {
                    throw ended;
                }
            }
        }
    }

    private void stall(int turn) {
        if (turn == 0) {
            stalled.suspend();
            LockSupport.parkNanos(UNTIL_LOST.toNanos());
            // Otherwise the refunds would just wait for the process, and none of its writes would come too late.
            probe.loseHolders();
        } else if (turn == KILLS_PER_STALL - 1) {
            LockSupport.parkNanos(UNTIL_LOST.toNanos());
            stalled.resume();
        }
    }
}
