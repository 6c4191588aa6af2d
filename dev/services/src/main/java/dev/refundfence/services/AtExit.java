package dev.refundfence.services;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Stops services when this JVM ends, newest first. There is one hook for all, because the JVM runs hooks concurrently and an
 * application must stop before its database. Thread-safe.
 */
final class AtExit {
    private static final Deque<Runnable> STOP_ACTIONS = new ArrayDeque<>();
    private static boolean hookInstalled;

    private AtExit() {}

    /** Registers a stop action, which must be idempotent. */
    static synchronized void add(Runnable stop) {
        if (!hookInstalled) {
            Runtime.getRuntime().addShutdownHook(new Thread(AtExit::stopAll, "stop-services"));
            hookInstalled = true;
        }
        STOP_ACTIONS.push(stop);
    }

    static synchronized void remove(Runnable stop) {
        STOP_ACTIONS.remove(stop);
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
        return STOP_ACTIONS.poll();
    }
}
