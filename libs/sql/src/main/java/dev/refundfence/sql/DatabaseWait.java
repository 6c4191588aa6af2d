package dev.refundfence.sql;

import dev.refundfence.core.Causes;
import java.io.EOFException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a starting service wait for a database that is itself still starting, or slow on a busy machine. Thread-safe. */
public final class DatabaseWait {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseWait.class);

    /** Below the three minutes that the Helm chart, Compose and {@code ./refunds up} give a service to start. */
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

    private DatabaseWait() {}

    /**
     * Runs a startup step, and retries it for up to two minutes while the database does not respond. Logs each failure.
     *
     * @param step must be safe to repeat, and must not return null
     * @throws RuntimeException from the step: immediately for a permanent error such as a wrong password, otherwise when the time is up or the
     *     thread is interrupted
     */
    public static <T> T retry(Supplier<T> step) {
        return retry(LIMIT, step);
    }

    /** Like {@link #retry(Supplier)}, but stops retrying after {@code limit}. */
    public static <T> T retry(Duration limit, Supplier<T> step) {
        long deadline = System.nanoTime() + limit.toNanos();
        for (long pause = FIRST_PAUSE.toMillis(); ; pause = Math.min(2 * pause, LONGEST_PAUSE.toMillis())) {
            try {
                return step.get();
            } catch (RuntimeException failure) {
                Throwable cause = Causes.of(failure).getLast();
                Duration left = Duration.ofNanos(deadline - System.nanoTime());
                if (!isUnreachable(cause) || !left.isPositive()) {
                    throw failure;
                }
                LOG.warn("waiting up to {} s more for the database: {}", left.toSeconds(), cause.getMessage());
                try {
                    Thread.sleep(pause);
                } catch (InterruptedException stopped) {
                    Thread.currentThread().interrupt();
                    throw failure;
                }
            }
        }
    }

    // Does not use SQLSTATE 08, because the driver also reports it for permanent failures such as an untrusted
    // certificate.
    // An unknown host is not retried either: it is usually a typo, and its message may include the URL's password.
    private static boolean isUnreachable(Throwable cause) {
        return cause instanceof SocketException
                || cause instanceof SocketTimeoutException
                || cause instanceof EOFException
                || cause instanceof SQLTransientConnectionException;
    }
}
