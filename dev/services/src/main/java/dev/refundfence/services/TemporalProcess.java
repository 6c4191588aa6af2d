package dev.refundfence.services;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Runs the development server of Temporal's command-line tool. */
final class TemporalProcess implements ServerControl {
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    /**
     * Temporal server settings that differ from its defaults. Without the higher poll rate, each workflow step waits 50 ms. With one
     * partition, a task queue's rate limit is applied evenly, which a benchmark needs.
     */
    static final List<String> DYNAMIC_CONFIG = ComposeFile.optionValues("temporal", "--dynamic-config-value");

    /** Settings of the Go runtime that trade memory, up to 2 GiB, for fewer garbage collections. */
    static final Map<String, String> GO_ENVIRONMENT = Map.of("GOGC", "400", "GOMEMLIMIT", "2GiB");

    final Path program;

    private final ChildProcess.Command command;
    private final int port;
    private @Nullable ChildProcess child;

    private TemporalProcess(Path program, ChildProcess.Command command, int port) {
        this.program = program;
        this.command = command;
        this.port = port;
    }

    static TemporalServer start(Path program, TemporalOptions options, ServerSource source) {
        int port = Ports.reserveFreeIfZero(options.port());
        int uiPort = options.withUi() ? Ports.reserveFreeIfZero(options.uiPort()) : 0;
        List<String> commandLine = new ArrayList<>(List.of(program.toString()));
        commandLine.addAll(arguments("127.0.0.1", port, uiPort));
        if (options.storage() == TemporalOptions.Storage.FILE_WITH_UI) {
            commandLine.addAll(List.of("--db-filename", "" + options.folder().resolve("temporal.db")));
            // SQLite's default journal flushes to disk several times for each commit.
            commandLine.addAll(List.of("--sqlite-pragma", "journal_mode=WAL"));
        }
        Path log = Folders.create(options.folder()).resolve("temporal.log");
        var process = new TemporalProcess(
                program, new ChildProcess.Command("temporal", commandLine, GO_ENVIRONMENT, log), port);
        process.start();
        return new TemporalServer(
                "127.0.0.1:" + port, options.withUi() ? "http://127.0.0.1:" + uiPort : null, source, process);
    }

    /** The arguments of the {@code temporal} command. With a {@code uiPort} of 0 the server has no UI. */
    static List<String> arguments(String ip, int port, int uiPort) {
        List<String> arguments = new ArrayList<>(List.of("server", "start-dev"));
        arguments.addAll(List.of("--ip", ip, "--port", "" + port, "--log-level", "error"));
        arguments.addAll(uiPort == 0 ? List.of("--headless") : List.of("--ui-port", "" + uiPort));
        TemporalServer.SEARCH_ATTRIBUTES.forEach(
                (name, type) -> arguments.addAll(List.of("--search-attribute", name + "=" + type)));
        DYNAMIC_CONFIG.forEach(setting -> arguments.addAll(List.of("--dynamic-config-value", setting)));
        return arguments;
    }

    @Override
    public void start() {
        child = ChildProcess.start(command, Duration.ofSeconds(15));
        child.awaitReady(port, START_TIMEOUT, new TemporalAdminClient("127.0.0.1:" + port)::hasNamespace);
    }

    @Override
    public void kill() {
        if (child != null) {
            child.kill();
        }
    }

    @Override
    public void stop() {
        if (child != null) {
            child.stop();
        }
    }
}
