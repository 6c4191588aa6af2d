package dev.refundfence.app.cli.submit;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Once asked for, nothing new is begun. Thread-safe. */
public final class Stop {

    private final CountDownLatch asked = new CountDownLatch(1);

    /** May be called again. */
    public void ask() {
        asked.countDown();
    }

    boolean isAsked() {
        return asked.getCount() == 0;
    }

    /** Waits so long, and no longer than until the stop; true if it came. */
    boolean comesWithin(Duration wait) {
        try {
            return asked.await(wait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Ctrl-C and its like while something is being sent: the process ends, but not before what is in flight has its answer. */
    public static final class Signals implements AutoCloseable {

        private final Stop stop = new Stop();
        private final CountDownLatch done = new CountDownLatch(1);
        private final Thread hook;

        /** From now on a signal asks for the {@link #stop}. */
        public Signals() {
            hook = new Thread(
                    () -> {
                        stop.ask();
                        await();
                    },
                    "stop-sending");
            Runtime.getRuntime().addShutdownHook(hook);
        }

        /** What a signal asks for. */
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

        /** Everything is said: the process may end. */
        @Override
        public void close() {
            done.countDown();
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException ending) {
                // The signal has come, and the hook did its work.
            }
        }
    }
}
