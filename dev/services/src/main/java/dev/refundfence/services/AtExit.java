package dev.refundfence.services;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Stops services when this JVM ends, newest first. There is one hook for all, because the JVM runs hooks concurrently and an
 * application must stop before its database. Thread-safe.
 */
final class AtExit {
    private static final Deque<Runnable> STOPS = new ArrayDeque<>();
    private static boolean hooked;

    private AtExit() {}

    /** Registers a stop action, which must be idempotent. */
    static synchronized void add(Runnable stop) {
        if (!hooked) {
            Runtime.getRuntime().addShutdownHook(new Thread(AtExit::stopAll, "stop-services"));
            hooked = true;
        }
        STOPS.push(stop);
    }

    static synchronized void remove(Runnable stop) {
        STOPS.remove(stop);
    }

    private static void stopAll() {
        for (Runnable next = pop(); next != null; next = pop()) {
            try {
                next.run();
            } catch (RuntimeException e) {
                // A failure to stop one service must not leave the others running.
                System.err.println("could not stop a service: " + e.getMessage());
            }
        }
    }

    private static synchronized @Nullable Runnable pop() {
        return STOPS.poll();
    }
}
