package dev.refundfence.http.task;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Tracks which background tasks hang or keep throwing an {@link Error}. Exceptions do not count, because a database outage causes one in
 * every run. Thread-safe.
 */
public final class TaskWatch {

    /** For a task that may call another service many times in one run. */
    public static final Duration USUAL_LIMIT = Duration.ofMinutes(15);

    // A task gets this long to recover. It also lets a new instance serve for a while if the error comes from stored
    // data.
    private static final Duration ERROR_LIMIT = Duration.ofMinutes(1);

    private final LongSupplier nanoClock;
    private final Set<Run> runs = ConcurrentHashMap.newKeySet();
    private final Map<String, Errors> errorsInARow = new ConcurrentHashMap<>();

    private record Errors(long since, boolean isRepeated) {}

    // Not a record, because two runs of one task are different runs.
    private static final class Run {
        final String task;
        final Duration limit;
        volatile long since;

        Run(String task, Duration limit, long since) {
            this.task = task;
            this.limit = limit;
            this.since = since;
        }
    }

    /** {@code nanoClock} is like {@link System#nanoTime}. */
    public TaskWatch(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Runs {@code work} on this thread, and throws what it throws. The task hangs while a run has lasted longer than {@code limit}. */
    public void run(String task, Duration limit, Runnable work) {
        Run run = new Run(task, limit, nanoClock.getAsLong());
        runs.add(run);
        try {
            work.run();
            errorsInARow.remove(task);
        } catch (RuntimeException e) {
            errorsInARow.remove(task);
            throw e;
        } catch (Error e) {
            errorsInARow.merge(
                    task, new Errors(nanoClock.getAsLong(), false), (first, next) -> new Errors(first.since(), true));
            throw e;
        } finally {
            runs.remove(run);
        }
    }

    /**
     * The sorted names of the tasks that threw an {@link Error} over a minute ago, and again in every run since. A single Error is not
     * enough, even for a task that runs only once an hour.
     */
    public List<String> failing() {
        return errorsInARow.entrySet().stream()
                .filter(task ->
                        task.getValue().isRepeated() && isOver(task.getValue().since(), ERROR_LIMIT))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** The sorted names of the tasks that hang. */
    public List<String> hanging() {
        return runs.stream()
                .filter(run -> isOver(run.since, run.limit))
                .map(run -> run.task)
                .distinct()
                .sorted()
                .toList();
    }

    /** Restarts the time limits of the runs in progress, because they may be waiting for a service that is unavailable. */
    public void restartLimits() {
        runs.forEach(run -> run.since = nanoClock.getAsLong());
    }

    private boolean isOver(long since, Duration limit) {
        return nanoClock.getAsLong() - since > limit.toNanos();
    }
}
