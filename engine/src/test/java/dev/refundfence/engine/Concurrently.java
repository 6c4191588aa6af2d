package dev.refundfence.engine;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs calls concurrently, each on its own thread, and starts them all at the same moment. */
public final class Concurrently {
    private Concurrently() {}

    /** Returns its argument, so that the compiler can infer the type of a lambda. */
    public static <T> Callable<T> call(Callable<T> call) {
        return call;
    }

    /** Runs the calls, and returns their results in the same order. */
    public static <T> List<T> run(List<Callable<T>> calls) {
        CyclicBarrier start = new CyclicBarrier(calls.size());
        try (ExecutorService threads = Executors.newFixedThreadPool(calls.size())) {
            List<Future<T>> running = calls.stream()
                    .map(call -> threads.submit(() -> {
                        start.await();
                        return call.call();
                    }))
                    .toList();
            return running.stream().map(Concurrently::resultOf).toList();
        }
    }

    private static <T> T resultOf(Future<T> future) {
        try {
            return future.get();
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError("a concurrent call failed", e);
        }
    }
}
