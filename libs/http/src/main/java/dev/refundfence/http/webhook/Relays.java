package dev.refundfence.http.webhook;

import dev.refundfence.http.task.PollingTask;
import dev.refundfence.http.task.TaskWatch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Runs this instance's webhook senders ({@link Relay}), one thread per receiver, so a slow receiver delays no other. Spring starts them
 * after all other beans and stops them first; stopping waits for deliveries in progress.
 */
public final class Relays implements SmartLifecycle {

    private static final Duration IDLE_PAUSE = Duration.ofSeconds(1);

    // How long events are kept: long enough for an operator to look for one that a receiver missed.
    private static final Duration RETENTION = Duration.ofDays(30);

    private final List<Relay> relays;
    private final Consumer<Duration> deleteOlderThan;
    private final TaskWatch watch;
    private volatile List<PollingTask> tasks = List.of();

    /** {@code deleteOlderThan} deletes old events of all receivers, delivered or not. */
    public Relays(List<Relay> relays, Consumer<Duration> deleteOlderThan, TaskWatch watch) {
        this.relays = List.copyOf(relays);
        this.deleteOlderThan = deleteOlderThan;
        this.watch = watch;
    }

    @Override
    public void start() {
        tasks = relays.stream().map(this::startDelivering).toList();
    }

    private PollingTask startDelivering(Relay relay) {
        var task = new PollingTask("webhooks-" + relay.receiver(), TaskWatch.USUAL_LIMIT, watch);
        task.start(IDLE_PAUSE, relay::deliverPage);
        return task;
    }

    /** Waits no longer than the events' lease, after which another relay sends them anyway. */
    @Override
    public void stop() {
        tasks.forEach(PollingTask::stop);
        tasks.forEach(task -> task.awaitEnd(Relay.LEASE));
        tasks = List.of();
    }

    @Override
    public boolean isRunning() {
        return !tasks.isEmpty();
    }

    @Scheduled(initialDelay = 1, fixedDelay = 60, timeUnit = TimeUnit.MINUTES)
    void prune() {
        deleteOlderThan.accept(RETENTION);
    }
}
