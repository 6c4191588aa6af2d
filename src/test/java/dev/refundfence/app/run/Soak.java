package dev.refundfence.app.run;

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
 * Refunds under load while processes of the application are killed and stalled, at a ledger that does its worst.
 *
 * @param killed one after the other, each while the one before it starts again
 * @param stalled again and again: what it does afterwards comes too late
 */
record Soak(Stack stack, Shop shop, Watch watch, List<Instance> killed, Instance stalled) {

    private static final Duration BETWEEN_KILLS = Duration.ofSeconds(20);

    /** Two of them are long enough for others, once one is up, to end what a process held: Temporal must first miss each step that it handed to it. */
    private static final int KILLS_PER_STALL = 3;

    /** Enough to hand something to a process that does nothing. */
    private static final Duration UNTIL_LOST = Duration.ofSeconds(3);

    private static final int MOST_STARTS = 5;

    private static final Duration CALM = Duration.ofSeconds(8);

    /**
     * What a run came to.
     *
     * @param accepted refunds
     * @param kills of processes of the application
     * @param longestPause from a kill to the next, with what happens midway
     * @param toQuiet from the last request until every refund was closed or in review
     */
    record Run(long accepted, int kills, Duration longestPause, Duration toQuiet) {}

    /** {@code midway}: what else goes wrong, once. */
    Run run(String name, Duration length, Runnable midway) {
        shop.ledger().doesItsWorst();
        // One before and one after what happens midway.
        int kills = (int) Math.max(2, length.dividedBy(BETWEEN_KILLS));
        Duration longestPause;
        long accepted;
        List<Instance> all = Stream.concat(killed.stream(), Stream.of(stalled)).toList();
        try (Load load = Load.start(stack, shop, name, all)) {
            longestPause = disturb(kills, midway);
            shop.ledger().behaves();
            // Refunds that are still to end or to bounce do so while others come.
            LockSupport.parkNanos(CALM.toNanos());
            accepted = load.stop();
        }
        long since = System.nanoTime();
        shop.comesToRest();
        Duration toQuiet = Duration.ofNanos(System.nanoTime() - since);
        awaitLastWord(stack, shop);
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
            // Waits for its last start.
            victim.kill();
            long now = System.nanoTime();
            longest = Math.max(longest, now - last);
            last = now;
            // Nobody waits for this one, but who kills it the next time.
            starts.add(CompletableFuture.runAsync(
                    () -> restart(victim), start -> Thread.ofPlatform().start(start)));
            stall(turn % KILLS_PER_STALL);
            LockSupport.parkNanos(now + BETWEEN_KILLS.toNanos() - System.nanoTime());
        }
        stalled.resume();
        starts.forEach(CompletableFuture::join);
        return Duration.ofNanos(longest);
    }

    /** The ledger tells of a bounce when it gets through, and what it tells is looked up. */
    static void awaitLastWord(Stack stack, Shop shop) {
        LedgerRecord ledger = LedgerRecord.of(Invariants.asOwner(stack.ledgerSchema()));
        ledger.triesToTellNow();
        shop.runsOut("events that the ledger has not told yet", ledger::untold);
        shop.runsOut("refunds with unread evidence", shop::unread);
        shop.comesToRest();
    }

    /** As whatever watches over processes in production: one that ends while it starts, because the database is away, starts anew. */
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
            // With their runs alone the refunds would wait for the process, and no write of it would come too late.
            watch.loseHolders();
        } else if (turn == KILLS_PER_STALL - 1) {
            LockSupport.parkNanos(UNTIL_LOST.toNanos());
            stalled.resume();
        }
    }
}
