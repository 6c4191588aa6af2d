package dev.refundfence.services;

import java.io.PrintStream;
import java.util.Locale;

/**
 * Where the choices made while looking for services are told to a person, one line each. Never gets a password. A stack calls it
 * from several threads.
 */
@FunctionalInterface
public interface Progress {
    /** Tells one line, without its line end. */
    void say(String line);

    /** Tells that a service is up, and how long that took since {@code beganNanos} of {@link System#nanoTime}. The test runner sums these. */
    default void started(long beganNanos, String line) {
        say(String.format(Locale.ROOT, "%s; started in %.1f s", line, (System.nanoTime() - beganNanos) / 1e9));
    }

    /** Prints each line at once, so that a person sees a slow step while it runs and not after it. */
    static Progress to(PrintStream out) {
        return line -> {
            out.println(line);
            out.flush();
        };
    }
}
