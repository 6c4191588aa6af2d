package dev.refundfence.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * A child process that logs to a file and never outlives this JVM. It is tied to a pipe that only this JVM holds open, so it ends even
 * after {@code kill -9}. Thread-safe.
 */
public final class ChildProcess {
    /**
     * A shell wrapper. A background watcher waits for standard input to close, which happens when this JVM ends. It then sends SIGTERM
     * to the program (which has the shell's process id because of exec), and SIGKILL ten seconds later.
     */
    private static final String DIE_WITH_PARENT_SCRIPT = "exec 3<&0; (cat <&3 >/dev/null; kill -TERM $$ || exit; n=0;"
            + " while [ $n -lt 10 ] && kill -0 $$; do sleep 1; n=$((n+1)); done; kill -KILL $$) >/dev/null 2>&1 &"
            + " exec \"$@\" </dev/null 3<&-";

    /**
     * What to run. {@code name} appears in messages, and the process's output is appended to {@code log}.
     *
     * @param arguments the program and its arguments
     * @param environment added to this JVM's environment, from which the {@link ProductionVariables} are removed first
     */
    public record Command(String name, List<String> arguments, Map<String, String> environment, Path log) {
        public Command {
            arguments = List.copyOf(arguments);
            environment = Map.copyOf(environment);
        }

        /** Omits the environment, which holds passwords. */
        @Override
        public String toString() {
            return name + " " + arguments;
        }
    }

    private final Command command;
    private final Process process;
    private final Duration stopTimeout;
    private final long logSizeAtStart;
    private final Runnable stopAtExit = this::stop;

    private ChildProcess(Command command, Process process, Duration stopTimeout, long logSizeAtStart) {
        this.command = command;
        this.process = process;
        this.stopTimeout = stopTimeout;
        this.logSizeAtStart = logSizeAtStart;
    }

    /** Starts the process. {@code stopTimeout} is how long it may take to end after SIGTERM before it is killed. */
    public static ChildProcess start(Command command, Duration stopTimeout) {
        List<String> line = new ArrayList<>();
        // setsid keeps the terminal's Ctrl-C from the child, so that this JVM can stop its children in order.
        Processes.findOnPath("setsid").ifPresent(setsid -> line.add(setsid.toString()));
        line.addAll(List.of("sh", "-c", DIE_WITH_PARENT_SCRIPT, command.name()));
        line.addAll(command.arguments());
        ProcessBuilder builder = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(command.log().toFile()));
        ProductionVariables.removeFrom(builder.environment());
        builder.environment().putAll(command.environment());
        try {
            Files.createDirectories(command.log().toAbsolutePath().getParent());
            long logSizeAtStart = command.log().toFile().length();
            ChildProcess child = new ChildProcess(command, builder.start(), stopTimeout, logSizeAtStart);
            AtExit.add(child.stopAtExit);
            return child;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + command.name() + ": " + command.arguments(), e);
        }
    }

    /** Runs a program to its end. Throws {@link ServiceMissingException}, quoting its log, if it fails or takes too long. */
    static void run(List<String> command, Path log, Duration atMost) {
        run(command, Map.of(), log, atMost);
    }

    static void run(List<String> command, Map<String, String> environment, Path log, Duration atMost) {
        ChildProcess child = start(new Command(command.getFirst(), command, environment, log), Duration.ofSeconds(5));
        if (child.awaitExitOrStop(atMost) != 0) {
            throw new ServiceMissingException(String.join(" ", command) + " failed: " + child.errorSummary());
        }
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public long pid() {
        return process.pid();
    }

    public Path log() {
        return command.log();
    }

    /** The first three errors in the process's log, for a message about its failure; without any, the log's last line. */
    String errorSummary() {
        List<String> lines = Folders.readLines(log(), logSizeAtStart);
        List<String> errors = lines.stream()
                .filter(line -> line.contains("[ERROR]") || line.contains("ERROR:") || line.contains("rror:"))
                .map(line -> line.replaceFirst("^.*\\[ERROR] ", "").strip())
                .limit(3)
                .toList();
        if (!errors.isEmpty()) {
            return String.join(" | ", errors);
        }
        return lines.isEmpty() ? "no output" : lines.getLast();
    }

    /** Waits for it to exit and returns its status. On a timeout it is stopped and {@code -1} is returned. */
    public int awaitExitOrStop(Duration atMost) {
        try {
            if (process.waitFor(atMost.toMillis(), TimeUnit.MILLISECONDS)) {
                AtExit.remove(stopAtExit);
                return process.exitValue();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        stop();
        return -1;
    }

    /**
     * Waits until the process listens on the port and {@code isReady} returns true. The port is tried first, because a
     * failed connect of the JDBC driver or of gRPC is slow.
     *
     * @throws ServiceMissingException if the process ends or the time runs out; the process is then stopped
     */
    void awaitReady(int port, Duration atMost, BooleanSupplier isReady) {
        long deadline = System.nanoTime() + atMost.toNanos();
        try {
            while (!Ports.isBusy(port) || !isReady.getAsBoolean()) {
                if (!isAlive() || System.nanoTime() - deadline > 0) {
                    throw new ServiceMissingException(command.name() + " is not responding on" + " port " + port
                            + "; from " + log() + ": " + errorSummary());
                }
                Processes.sleepBetweenPolls();
            }
        } catch (ServiceMissingException e) {
            stop();
            throw e;
        }
    }

    /** Sends SIGTERM, then SIGKILL after the stop timeout, and waits for the exit. Idempotent. */
    public void stop() {
        process.destroy();
        try {
            if (!process.waitFor(stopTimeout.toMillis(), TimeUnit.MILLISECONDS)) {
                kill();
            }
        } catch (InterruptedException e) {
            kill();
            Thread.currentThread().interrupt();
        }
        AtExit.remove(stopAtExit);
    }

    /** Suspends the process with SIGSTOP, or resumes it with SIGCONT, if it is alive. Java's process API can send neither signal. */
    void setSuspended(boolean suspended) {
        if (isAlive()) {
            run(List.of("sh", "-c", "kill -" + (suspended ? "STOP " : "CONT ") + pid()), log(), Duration.ofSeconds(10));
        }
    }

    /** Sends SIGKILL and waits for the exit. */
    public void kill() {
        process.destroyForcibly();
        process.onExit().join();
        AtExit.remove(stopAtExit);
    }
}
