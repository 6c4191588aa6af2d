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
        description = "Runs the application, configured by the environment. Several instances can run side by side.",
        footer = {
            "Needs REFUNDS_DB_URL (jdbc:mysql://host:port/schema), REFUNDS_DB_USER and REFUNDS_DB_PASSWORD;",
            "tables made by the command migrate (the launcher runs it first if REFUNDS_DB_MIGRATION_USER is set); TEMPORAL_ADDRESS",
            "(127.0.0.1:7233), TEMPORAL_NAMESPACE (default); at least one provider (docs/providers);",
            "SERVER_PORT (8080), MANAGEMENT_SERVER_PORT (8081).",
            "Any --key=value is a setting of the application too, e.g. --server.port=8080."
        })
final class Serve implements Callable<Integer> {
    /** Returned instead of an exit status, so that {@link Main} does not exit and the server keeps running. */
    static final int KEEP_RUNNING = -1;

    @Mixin
    private final SettingArguments settings = new SettingArguments();

    @Override
    public Integer call() {
        // Spring's own shutdown hook waits for the start to end, and that may wait minutes for the database or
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
