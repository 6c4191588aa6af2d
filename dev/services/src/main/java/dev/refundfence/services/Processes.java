package dev.refundfence.services;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Finds programs, and waits for other processes. */
public final class Processes {
    private static final int POLL_MILLIS = 50;

    private Processes() {}

    public static Optional<Path> findOnPath(String name) {
        String path = System.getenv().getOrDefault("PATH", "");
        return Arrays.stream(path.split(File.pathSeparator, -1))
                .filter(folder -> !folder.isBlank())
                .map(folder -> Path.of(folder, name))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /** The command that runs the current JDK with these arguments. The caller may add more. */
    static List<String> javaCommand(List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        // Temporal's shaded Netty loads a native library.
        command.add("--enable-native-access=ALL-UNNAMED");
        command.addAll(arguments);
        return command;
    }

    /** Sends SIGTERM to a process that need not be our child, and returns whether it ended in time. */
    static boolean terminate(ProcessHandle process, Duration atMost) {
        process.destroy();
        return process.onExit()
                .thenApply(ended -> true)
                .completeOnTimeout(false, atMost.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Throws {@link ServiceMissingException} if the thread is interrupted. */
    static void sleepBetweenPolls() {
        try {
            Thread.sleep(POLL_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceMissingException("interrupted while a service was starting", e);
        }
    }
}
