package dev.refundfence.app.cli;

import dev.refundfence.app.Application;
import dev.refundfence.app.settings.RefundsProperties;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs the application. {@link RefundsProperties} lists its settings. */
@Command(
        name = "serve",
        mixinStandardHelpOptions = true,
        description = "Runs the application. You can run several instances.",
        footer = "Requires a migrated database (REFUNDS_DB_URL, REFUNDS_DB_USER, REFUNDS_DB_PASSWORD),"
                + " Temporal (TEMPORAL_ADDRESS) and at least one provider. See docs/reference/settings.md.")
final class Serve implements Callable<Integer> {
    /** Returned instead of an exit status, so that {@link Main} does not exit and the server keeps running. */
    static final int KEEP_RUNNING = -1;

    @Mixin
    private final SettingArguments settings = new SettingArguments();

    @Override
    public Integer call() {
        // Spring's own shutdown hook waits until startup finishes, and startup may wait minutes for the database or
        // Temporal.
        Thread starting = Thread.currentThread();
        var isStarting = new AtomicBoolean(true);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (isStarting.get()) {
                starting.interrupt();
            }
        }));
        try {
            Application.main(settings.toArray());
        } finally {
            isStarting.set(false);
        }
        return KEEP_RUNNING;
    }
}
