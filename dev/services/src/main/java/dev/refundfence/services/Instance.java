package dev.refundfence.services;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One Java service in a child process that can be stopped, killed, suspended and restarted. Thread-safe. */
public final class Instance {

    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();

    /** Long enough for a first start on a busy machine, including the database's migration. */
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);

    /** Long enough for a graceful shutdown, which waits for unanswered calls to payment providers. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    /**
     * How to run a Java service. {@code name} appears in messages, and {@code managementPort} serves its health endpoint.
     *
     * @param arguments everything after {@code java} on the command line
     * @param environment added to this JVM's environment
     */
    public record LaunchSpec(
            String name,
            List<String> arguments,
            Map<String, String> environment,
            int port,
            int managementPort,
            Path log) {
        public LaunchSpec {
            arguments = List.copyOf(arguments);
            environment = Map.copyOf(environment);
        }

        /** A copy for another instance, with free ports and its own log. */
        LaunchSpec forAnotherInstance(String name, Map<String, String> overrides) {
            int port = Ports.reserveFree();
            int management = Ports.reserveFree();
            Map<String, String> variables = new HashMap<>(environment);
            variables.putAll(overrides);
            variables.put("SERVER_PORT", "" + port);
            variables.put("MANAGEMENT_SERVER_PORT", "" + management);
            return new LaunchSpec(name, arguments, variables, port, management, log.resolveSibling(name + ".log"));
        }

        /** Omits the environment, which holds passwords. */
        @Override
        public String toString() {
            return name + " " + arguments;
        }
    }

    private final Progress progress;
    private final LaunchSpec spec;
    private @Nullable ChildProcess child;
    private long launchedAtNanos;
    private boolean hasBecomeReady;

    public Instance(Progress progress, LaunchSpec spec) {
        this.progress = progress;
        this.spec = spec;
    }

    /**
     * Starts the service and waits until it is ready. Does nothing if it is already running.
     *
     * @throws ServiceMissingException if it ends or does not become ready, with what its log says
     */
    public synchronized void start() {
        if (process().isEmpty()) {
            launch();
            awaitReady();
        }
    }

    /** Starts the service's process and returns without waiting for it; see {@link #awaitReady}. */
    public synchronized void launch() {
        progress.say(spec.name() + ": starting");
        // The heap is limited, because all services of a stack share one machine.
        List<String> command = Processes.javaCommand(List.of("-Xmx512m"));
        command.addAll(spec.arguments());
        child = ChildProcess.start(
                new ChildProcess.Command(spec.name(), command, spec.environment(), spec.log()), STOP_TIMEOUT);
        launchedAtNanos = System.nanoTime();
        hasBecomeReady = false;
    }

    /**
     * Waits until the launched process passes its readiness check. Returns at once if it has passed before.
     *
     * @throws ServiceMissingException if it ends or is not ready in time, with what its log says
     */
    public synchronized void awaitReady() {
        ChildProcess starting = Objects.requireNonNull(child, "not launched");
        if (hasBecomeReady) {
            return;
        }
        long lastReportNanos = launchedAtNanos;
        while (!Ports.isBusy(spec.managementPort()) || !passesReadinessCheck()) {
            long now = System.nanoTime();
            if (!starting.isAlive() || now - launchedAtNanos > READY_TIMEOUT.toNanos()) {
                starting.stop();
                throw new ServiceMissingException("the " + spec.name() + " did not become ready on port " + spec.port()
                        + "; " + spec.log() + " ends with:\n" + lastLogLines());
            }
            if (now - lastReportNanos > Duration.ofSeconds(10).toNanos()) {
                lastReportNanos = now;
                progress.say(spec.name() + ": still starting after "
                        + Duration.ofNanos(now - launchedAtNanos).toSeconds() + " s");
            }
            Processes.sleepBetweenPolls();
        }
        hasBecomeReady = true;
        progress.reportStarted(
                launchedAtNanos, spec.name() + ": ready at " + url() + " (process " + starting.pid() + ")");
    }

    private String lastLogLines() {
        List<String> lines = Folders.readLines(spec.log()).stream()
                .filter(line -> !line.startsWith("\tat "))
                .toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 12), lines.size()));
    }

    private boolean passesReadinessCheck() {
        URI readiness = URI.create(managementUrl() + "/actuator/health/readiness");
        try {
            HttpRequest request = HttpRequest.newBuilder(readiness)
                    .timeout(Duration.ofSeconds(3))
                    .build();
            return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceMissingException("interrupted while the " + spec.name() + " was starting", e);
        }
    }

    /** Stops the service gracefully with SIGTERM and waits for the exit. */
    public synchronized void stop() {
        if (child != null) {
            // A suspended process handles the signal only after it is resumed.
            resume();
            child.stop();
        }
    }

    /** Simulates a crash with SIGKILL and waits for the exit. Works on a suspended process too. */
    public synchronized void kill() {
        if (child != null) {
            progress.say(spec.name() + ": killed (process " + child.pid() + ")");
            child.kill();
        }
    }

    /** Simulates a stalled machine with SIGSTOP. */
    public void suspend() {
        setSuspended(true);
    }

    public void resume() {
        setSuspended(false);
    }

    /** The process that runs now, empty after it was killed or stopped. */
    public synchronized Optional<ProcessHandle> process() {
        return child == null || !child.isAlive() ? Optional.empty() : ProcessHandle.of(child.pid());
    }

    /** Runs a full garbage collection in the running service, which stops it briefly, and returns how much heap is still in use. */
    public double liveHeapMebibytes() throws IOException, InterruptedException {
        String jcmd = "" + Path.of(System.getProperty("java.home"), "bin", "jcmd");
        Process histogram = new ProcessBuilder(
                        jcmd, "" + process().orElseThrow().pid(), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        String text = new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        if (histogram.waitFor() != 0) {
            throw new IOException(jcmd + " could not measure the heap: " + text);
        }
        // The last line has the total bytes.
        return Long.parseLong(text.substring(text.lastIndexOf(' ') + 1)) / (1024.0 * 1024);
    }

    /** The service's base URL, without a slash at the end. */
    public String url() {
        return "http://127.0.0.1:" + spec.port();
    }

    public Path log() {
        return spec.log();
    }

    /** The base URL of the service's health and metrics endpoints. */
    public String managementUrl() {
        return "http://127.0.0.1:" + spec.managementPort();
    }

    private synchronized void setSuspended(boolean suspended) {
        if (child != null) {
            child.setSuspended(suspended);
        }
    }
}
