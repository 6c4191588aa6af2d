package dev.refundfence.services;

import java.io.PrintStream;
import java.util.Locale;

/** Receives progress messages for the user, one line each and never a password. Must be thread-safe. */
@FunctionalInterface
public interface Progress {
    /** Reports one line, given without a line break. */
    void say(String line);

    /** Reports that a service is up, with the time since {@code beganNanos} ({@link System#nanoTime}). */
    default void reportStarted(long beganNanos, String line) {
        say(String.format(Locale.ROOT, "%s; started in %.1f s", line, (System.nanoTime() - beganNanos) / 1e9));
    }

    /** Prints and flushes each line, so that a slow step is visible while it runs. */
    static Progress printingTo(PrintStream out) {
        return line -> {
            out.println(line);
            out.flush();
        };
    }
}
