package dev.refundfence.services;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A running Temporal server that we started. The refund workflow's search attributes are registered on it. Thread-safe. */
public final class TemporalServer implements AutoCloseable {
    /** The name and type of each search attribute that the refund workflow uses. */
    public static final Map<String, String> SEARCH_ATTRIBUTES =
            ComposeFile.optionValues("temporal", "--search-attribute").stream()
                    .map(attribute -> attribute.split("=", 2))
                    .collect(Collectors.toUnmodifiableMap(pair -> pair[0], pair -> pair[1]));

    /** The id of the workflow in which the application records which database a Temporal namespace belongs to. */
    public static final String DATABASE_BINDING_WORKFLOW_ID = "refund-fence-database";

    /** The only namespace that a new server has. */
    static final String NAMESPACE = "default";

    private final String address;
    private final @Nullable String uiUrl;
    private final ServerSource source;
    private final ServerControl control;
    private final Runnable closeAtExit = this::close;

    TemporalServer(String address, @Nullable String uiUrl, ServerSource source, ServerControl control) {
        this.address = address;
        this.uiUrl = uiUrl;
        this.source = source;
        this.control = control;
        AtExit.add(closeAtExit);
    }

    /** The one server that all tests of this JVM share: in memory, without UI; stopped when the JVM ends. */
    public static TemporalServer shared() {
        return Shared.SERVER;
    }

    /**
     * Starts a server from the first {@link ServerSource} that works. The choice and each failure are reported to {@code progress}.
     *
     * @throws ServiceMissingException if none works
     */
    public static TemporalServer start(Progress progress, TemporalOptions options) {
        return ServerSource.startFirstAvailable(
                "temporal",
                "Start Docker, or put Temporal's command-line tool on the PATH.",
                progress,
                source -> switch (source) {
                    case DOCKER -> Containers.startTemporal(progress, options);
                    case PATH ->
                        Processes.findOnPath("temporal").map(tool -> TemporalProcess.start(tool, options, source));
                    case CONDA_FORGE ->
                        CondaForge.TEMPORAL
                                .findOrInstall(progress)
                                .map(tool -> TemporalProcess.start(tool, options, source));
                    case DOWNLOAD ->
                        Optional.of(TemporalProcess.start(
                                TemporalDownload.findOrDownload(
                                        progress, Folders.cache().resolve("temporal")),
                                options,
                                source));
                    case EMBEDDED -> Optional.of(inJvm(options.port()));
                });
    }

    /**
     * Starts Temporal's test server inside this JVM, even if a real one is available. It has no UI, and cannot list or
     * reset workflows. A {@code port} of 0 takes a free one.
     */
    public static TemporalServer inJvm(int port) {
        return InJvmTemporal.startAt(Ports.reserveFreeIfZero(port));
    }

    /** Whether this is Temporal's in-JVM test server, which cannot list, reset or delete workflows, add namespaces or limit a rate. */
    public boolean isEmbedded() {
        return source == ServerSource.EMBEDDED;
    }

    /** The server's {@code host:port}, the format of the environment variable {@code TEMPORAL_ADDRESS}. */
    public String address() {
        return address;
    }

    public String namespace() {
        return NAMESPACE;
    }

    /** The address of the web UI, empty where there is none. */
    public Optional<String> uiUrl() {
        return Optional.ofNullable(uiUrl);
    }

    /** The path of Temporal's command-line tool, if we downloaded it. A shell that has read caller.env has that one on its PATH. */
    Optional<Path> downloadedCli() {
        return control instanceof TemporalProcess process && process.program.startsWith(Folders.cache())
                ? Optional.of(process.program)
                : Optional.empty();
    }

    /** Ends the server without warning, as a crash does. */
    public synchronized void kill() {
        control.kill();
    }

    /** Starts the killed server at the same address. A server that keeps its workflows in memory has lost them all. */
    public synchronized void restart() {
        control.start();
    }

    /** Stops the server. Idempotent. */
    @Override
    public synchronized void close() {
        AtExit.remove(closeAtExit);
        control.stop();
    }

    @Override
    public String toString() {
        return isEmbedded()
                ? "Temporal's test server at " + address + " (embedded: no UI, no list of workflows, no rate limits)"
                : "Temporal at " + address + " (" + source + ")" + (uiUrl == null ? "" : ", UI " + uiUrl);
    }

    private static final class Shared {
        static final TemporalServer SERVER = start(
                Progress.printingTo(System.out),
                new TemporalOptions(Folders.createTemporary("refunds-temporal"), 0, 0, TemporalOptions.Storage.MEMORY));
    }
}
