package dev.refundfence.app.cli.submit;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A flag that keeps senders from starting new requests. Thread-safe. */
public final class Stop {

    private final CountDownLatch requested = new CountDownLatch(1);

    /** Requests the stop. Idempotent. */
    public void request() {
        requested.countDown();
    }

    boolean isRequested() {
        return requested.getCount() == 0;
    }

    /** Waits for the given time or until the stop; returns true if stopped. */
    boolean awaitStop(Duration wait) {
        try {
            return requested.await(wait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Turns Ctrl-C and SIGTERM into a stop, and delays the exit until the requests in flight have finished. */
    public static final class Signals implements AutoCloseable {

        private final Stop stop = new Stop();
        private final CountDownLatch done = new CountDownLatch(1);
        private final Thread hook;

        /** Installs the shutdown hook. */
        public Signals() {
            hook = new Thread(
                    () -> {
                        stop.request();
                        await();
                    },
                    "stop-sending");
            Runtime.getRuntime().addShutdownHook(hook);
        }

        /** The flag that a signal sets. */
        public Stop stop() {
            return stop;
        }

        private void await() {
            try {
                done.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        /** Lets the process exit. */
        @Override
        public void close() {
            done.countDown();
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException ending) {
                // The JVM is already shutting down.
            }
        }
    }
}
