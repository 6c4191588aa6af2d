package dev.refundfence.app.intake;

import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.report.AwaitedRefunds;
import dev.refundfence.engine.report.RefundQueries.RefundWithExtras;
import dev.refundfence.http.task.PollingTask;
import dev.refundfence.http.task.TaskWatch;
import dev.refundfence.sql.DatabaseFailedException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/**
 * This instance's refund requests that wait for their provider's first response (docs/how-to/http-api.md). A request's thread is virtual, so
 * it simply blocks. One task polls the database for all of them, and so also sees what another instance has sent. Thread-safe.
 */
@Component
final class WaitingRequests implements InitializingBean, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WaitingRequests.class);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    // Each waiting request keeps an HTTP connection. The rest are left for webhooks, the desk and other requests.
    private static final int PERCENT_OF_HTTP_CONNECTIONS = 60;

    /**
     * How a wait has ended.
     *
     * @param limit how long the request was allowed to wait
     * @param refund as it is now; empty after a timeout, a failure of the database or a shutdown
     */
    record Result(Duration limit, Optional<RefundWithExtras> refund) {}

    private record Waiter(RefundKey key, CompletableFuture<Optional<RefundWithExtras>> answer) {}

    private final AwaitedRefunds answers;
    private final Duration maxWait;
    private final Semaphore slots;
    private final PollingTask polls;
    private final Set<Waiter> waiters = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    @Autowired
    WaitingRequests(
            AwaitedRefunds answers,
            RefundsProperties properties,
            @Value("${server.tomcat.max-connections}") int httpConnections,
            TaskWatch watch) {
        // For Tomcat, a negative number means no limit.
        this(
                answers,
                properties.maxWait(),
                httpConnections < 0 ? Integer.MAX_VALUE : (int) (httpConnections / 100.0 * PERCENT_OF_HTTP_CONNECTIONS),
                watch);
    }

    WaitingRequests(AwaitedRefunds answers, Duration maxWait, int maxWaiters, TaskWatch watch) {
        this.answers = answers;
        this.maxWait = maxWait;
        this.slots = new Semaphore(maxWaiters);
        this.polls = new PollingTask("waiting-requests", TaskWatch.USUAL_LIMIT, watch);
    }

    @Override
    public void afterPropertiesSet() {
        polls.start(POLL_INTERVAL, () -> {
            poll();
            return false;
        });
    }

    /**
     * Blocks until there is no reason to keep waiting for the refund, but no longer than {@code wanted} or {@code refunds.max-wait}. Never
     * throws: the refund is already accepted, and an error might make the caller retry with a new key.
     *
     * @return null, without waiting, if the limit is zero or too many requests are already waiting
     */
    @Nullable
    Result await(RefundKey key, Duration wanted) {
        Duration limit =
                Duration.ofSeconds(Collections.min(List.of(wanted, maxWait)).toSeconds());
        if (limit.isZero() || !slots.tryAcquire()) {
            return null;
        }
        var waiter = new Waiter(key, new CompletableFuture<>());
        try {
            waiters.add(waiter);
            // Checked after the add, so that close() either sees this waiter or is seen here.
            if (isClosed) {
                return new Result(limit, Optional.empty());
            }
            return new Result(
                    limit,
                    waiter.answer()
                            .completeOnTimeout(Optional.empty(), limit.toSeconds(), TimeUnit.SECONDS)
                            .join());
        } finally {
            waiters.remove(waiter);
            slots.release();
        }
    }

    /** How many requests wait now. */
    int count() {
        return waiters.size();
    }

    /** Wakes the requests that no longer need to wait. Runs one SQL statement, or none if no request is waiting. */
    void poll() {
        List<Waiter> waiting = List.copyOf(waiters);
        if (waiting.isEmpty()) {
            return;
        }
        try {
            Map<RefundKey, RefundWithExtras> over =
                    answers.findReadyToReturn(waiting.stream().map(Waiter::key).collect(Collectors.toSet()), maxWait);
            waiting.stream()
                    .filter(waiter -> over.containsKey(waiter.key()))
                    .forEach(waiter -> waiter.answer().complete(Optional.ofNullable(over.get(waiter.key()))));
        } catch (DatabaseFailedException e) {
            LOG.warn(
                    "{} requests stop waiting for the provider and return their refund as accepted, because the database failed: {}",
                    waiting.size(),
                    e.getMessage());
            waiting.forEach(waiter -> waiter.answer().complete(Optional.empty()));
        }
    }

    /**
     * Wakes all waiting requests, and keeps later ones from waiting. Spring publishes this event before the web server starts to drain its
     * requests.
     */
    @Override
    @EventListener(ContextClosedEvent.class)
    public void close() {
        isClosed = true;
        polls.stop();
        waiters.forEach(waiter -> waiter.answer().complete(Optional.empty()));
    }
}
