package dev.refundfence.services;

import io.temporal.testing.TemporalDevServerOptions;
import io.temporal.testing.internal.devserver.TemporalDevServerDownloader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Fetches Temporal's command-line tool for this platform, with the downloader behind the SDK's {@code TemporalDevServer}.
 *
 * <p>{@link TemporalProcess} runs the tool, because {@code TemporalDevServer} cannot simulate a crash, and its server would outlive a
 * killed JVM and keep port 7233. The downloader is in an internal package; {@code TemporalDownloadTest} notices if an update changes it.
 */
final class TemporalDownload {
    /** The same version as in docker-compose.yml. */
    static final String VERSION = ComposeFile.image("temporal").replaceFirst(".*?:(.*)@.*", "$1");

    /** Where a firewall drops packets, the downloader gives up only after 15 seconds. Not every start should wait for that. */
    private static final Duration RETRY_AFTER = Duration.ofHours(1);

    private TemporalDownload() {}

    /**
     * Returns the tool's path under {@code folder}, downloading it at first use.
     *
     * @throws ServiceMissingException if the download fails, or has failed within the last hour
     */
    static Path findOrDownload(Progress progress, Path folder) {
        try (FolderLock lock = FolderLock.acquireWhenFree(folder)) {
            Path failure = lock.folder().resolve("failed.log");
            if (System.currentTimeMillis() - failure.toFile().lastModified() > RETRY_AFTER.toMillis()) {
                try {
                    return prepare(progress, folder);
                } catch (RuntimeException failed) {
                    // Any kind: a proxy's login page, for example, fails as malformed JSON.
                    Folders.write(failure, Objects.requireNonNullElse(failed.getCause(), failed) + "\n");
                }
            }
            throw new ServiceMissingException(String.join(" ", Folders.readLines(failure))
                    + ". To get the Temporal UI, put the temporal CLI on the PATH, or delete " + failure
                    + " to retry the download");
        }
    }

    private static Path prepare(Progress progress, Path folder) {
        try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
            Future<?> reports = timer.scheduleAtFixedRate(
                    () -> progress.say("temporal: downloading version " + VERSION + " (once)"),
                    1,
                    10,
                    TimeUnit.SECONDS);
            try {
                return TemporalDevServerDownloader.prepare(TemporalDevServerOptions.newBuilder()
                        .setDownloadVersion("v" + VERSION)
                        .setDownloadDestination(folder.toString())
                        .build());
            } finally {
                reports.cancel(false);
            }
        }
    }
}
