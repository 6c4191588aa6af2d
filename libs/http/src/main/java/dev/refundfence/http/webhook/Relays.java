package dev.refundfence.http.webhook;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Runs this instance's webhook senders ({@link Relay}), one thread per receiver, so a slow receiver delays no other. Spring starts them
 * after all other beans and stops them first; stopping waits for deliveries in progress.
 */
public final class Relays implements SmartLifecycle {

    private static final long IDLE_POLL_MILLIS = 1_000;

    // How long events are kept: long enough for an operator to look for one that a receiver missed.
    private static final Duration RETENTION = Duration.ofDays(30);

    private final List<Relay> relays;
    private final Consumer<Duration> deleteOlderThan;
    private final CountDownLatch stopSignal = new CountDownLatch(1);
    private volatile List<Thread> relayThreads = List.of();

    /** {@code deleteOlderThan} deletes old events of all receivers, delivered or not. */
    public Relays(List<Relay> relays, Consumer<Duration> deleteOlderThan) {
        this.relays = List.copyOf(relays);
        this.deleteOlderThan = deleteOlderThan;
    }

    @Override
    public void start() {
        relayThreads = relays.stream()
                .map(relay -> Thread.ofVirtual().name("webhooks").start(() -> runUntilStopped(relay)))
                .toList();
    }

    private void runUntilStopped(Relay relay) {
        long pause = IDLE_POLL_MILLIS;
        while (!awaitStop(pause)) {
            pause = relay.deliverPage() ? 0 : IDLE_POLL_MILLIS;
        }
    }

    private boolean awaitStop(long millis) {
        try {
            return stopSignal.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public void stop() {
        stopSignal.countDown();
        try {
            for (Thread thread : relayThreads) {
                thread.join();
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        relayThreads = List.of();
    }

    @Override
    public boolean isRunning() {
        return !relayThreads.isEmpty();
    }

    @Scheduled(initialDelay = 1, fixedDelay = 60, timeUnit = TimeUnit.MINUTES)
    void prune() {
        deleteOlderThan.accept(RETENTION);
    }
}
