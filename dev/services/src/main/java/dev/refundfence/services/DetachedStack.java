package dev.refundfence.services;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts a stack (the application and the servers that it needs) in a background process, and prints its log until it is ready. That
 * process, the owner, starts all the others, so ending it stops the stack.
 */
public final class DetachedStack {
    private DetachedStack() {}

    /**
     * Returns when the stack is ready. If this JVM is stopped before that, the stack is stopped too.
     *
     * @param folder the stack's folder, in which the owner must save its {@link StackState} when everything is up
     * @param settings variables for the application. The owner gets them in its environment, with {@code TEST_} before each name
     * @param command the main class of the owner process, followed by its arguments
     * @throws ServiceMissingException if the owner exits early; its output has been passed to {@code progress}
     */
    public static StackState start(Progress progress, Path folder, Map<String, String> settings, String... command) {
        Path log = Folders.createPrivate(folder).resolve("stack.log");
        Folders.delete(log);
        Process owner = launchStackProcess(folder, settings, List.of(command), log);
        Runnable stop = owner::destroy;
        AtExit.add(stop);
        int linesRead = 0;
        while (true) {
            // Checked before reading the log, so that the last lines of an owner that exited are not lost.
            boolean alive = owner.isAlive();
            Optional<StackState> state = StackState.findRunning(folder);
            List<String> lines = Folders.readLines(log);
            // Indented lines list the stack's addresses. They are skipped, because "./refunds up" prints them itself.
            lines.stream()
                    .skip(linesRead)
                    .filter(line -> !line.matches(" {2}[a-z].*"))
                    .forEach(progress::say);
            linesRead = lines.size();
            if (state.isPresent()) {
                AtExit.remove(stop);
                return state.get();
            }
            if (!alive) {
                AtExit.remove(stop);
                throw new ServiceMissingException("the stack failed to start; its output is in " + log
                        + ". If its data is damaged, reset it by deleting " + folder);
            }
            Processes.sleepBetweenPolls();
        }
    }

    /** This JVM's class path with copies of the project's own jars, which the next build would overwrite under the running process. */
    private static String copiedClassPath(Path folder) {
        return Stream.of(System.getProperty("java.class.path", "").split(File.pathSeparator, -1))
                .map(Path::of)
                .map(entry -> Files.isRegularFile(entry) && entry.endsWith("target/" + entry.getFileName())
                        ? Jars.copy(entry, folder.resolve("owner"))
                        : entry)
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static Process launchStackProcess(
            Path folder, Map<String, String> settings, List<String> arguments, Path log) {
        List<String> command = new ArrayList<>();
        Processes.findOnPath("setsid").ifPresent(setsid -> command.add(setsid.toString()));
        command.addAll(
                Processes.javaCommand(List.of("-Drefunds.home=" + Folders.home(), "-cp", copiedClassPath(folder))));
        command.addAll(arguments);
        try {
            // The owner gets no pipe to this JVM, because it must outlive this JVM.
            ProcessBuilder builder = new ProcessBuilder(command)
                    .redirectInput(
                            ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            ProductionVariables.removeFrom(builder.environment());
            settings.forEach((name, value) -> builder.environment().put(ProductionVariables.TEST_PREFIX + name, value));
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start the stack's process", e);
        }
    }
}
