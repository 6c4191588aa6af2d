package dev.refundfence.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

final class Wait {
    /** Long enough for a JVM's cold start and for the recovery of a killed worker's refunds, on a busy machine. */
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private Wait() {}

    static void until(String what, int everyMillis, Callable<Boolean> condition) throws Exception {
        long began = System.nanoTime();
        while (!condition.call()) {
            if (secondsSince(began) > TIMEOUT.toSeconds()) {
                throw new TimeoutException("timed out waiting until " + what + "; see " + SharedServers.LOG_FOLDER);
            }
            Thread.sleep(everyMillis);
        }
    }

    /** Runs {@code count} tasks concurrently, and throws if one of them failed. */
    static <T> List<T> inParallel(int count, IntFunction<Callable<T>> task) throws Exception {
        List<T> results = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<T> result :
                    threads.invokeAll(IntStream.range(0, count).mapToObj(task).toList())) {
                results.add(result.get());
            }
        }
        return results;
    }

    static double secondsSince(long nanoTime) {
        return (System.nanoTime() - nanoTime) / 1e9;
    }
}
