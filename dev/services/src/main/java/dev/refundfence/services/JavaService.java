package dev.refundfence.services;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The application or the ledger as a child process on the current JDK. Not thread-safe. */
final class JavaService {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();

    /** Covers a cold start on a busy machine with the first migration. */
    private static final Duration READY = Duration.ofMinutes(3);

    /** Long enough for a graceful shutdown, which waits for provider calls in flight. */
    private static final Duration STOP = Duration.ofSeconds(30);

    /**
     * How to run it.
     *
     * @param name for messages
     * @param program what java is to run: {@code -jar} and an executable jar, or a class path and a main class
     * @param arguments after the program
     * @param environment variables added to ours
     * @param port where it serves
     * @param managementPort where its health is
     * @param log gets its output
     */
    record Recipe(
            String name,
            List<String> program,
            List<String> arguments,
            Map<String, String> environment,
            int port,
            int managementPort,
            Path log) {
        Recipe {
            program = List.copyOf(program);
            arguments = List.copyOf(arguments);
            environment = Map.copyOf(environment);
        }

        /** A recipe for another instance, with free ports and its own log. */
        Recipe another(String name, Map<String, String> changed) {
            int port = Ports.free();
            int management = Ports.free();
            Map<String, String> own = new HashMap<>(environment);
            own.putAll(changed);
            own.put("SERVER_PORT", "" + port);
            own.put("MANAGEMENT_SERVER_PORT", "" + management);
            return new Recipe(name, program, arguments, own, port, management, log.resolveSibling(name + ".log"));
        }

        /** Without the environment: it holds passwords. */
        @Override
        public String toString() {
            return name + " " + arguments;
        }
    }

    private final Recipe recipe;
    private final Progress progress;
    private final Child child;
    private final long started = System.nanoTime();

    private JavaService(Recipe recipe, Progress progress, Child child) {
        this.recipe = recipe;
        this.progress = progress;
        this.child = child;
    }

    /** Starts it without waiting; see {@link #awaitReady}. */
    static JavaService start(Progress progress, Recipe recipe) {
        List<String> command = new ArrayList<>();
        command.add(ProcessHandle.current().info().command().orElse("java"));
        // The first: Temporal's shaded Netty loads a native library. The second: a stack shares one machine.
        command.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-Xmx512m"));
        command.addAll(recipe.program());
        command.addAll(recipe.arguments());
        Child.Command line = new Child.Command(recipe.name(), command, recipe.environment(), recipe.log());
        return new JavaService(recipe, progress, Child.start(line, STOP));
    }

    /** @throws ServiceMissingException if it ends or is not ready in time, with what its log says */
    void awaitReady() {
        long reported = started;
        while (!Ports.isBusy(recipe.managementPort()) || !isReady()) {
            long now = System.nanoTime();
            if (!child.isAlive() || now - started > READY.toNanos()) {
                child.stop();
                throw new ServiceMissingException("the " + recipe.name() + " did not become ready at " + recipe.port()
                        + "; " + recipe.log() + " ends with:\n" + lastLines());
            }
            if (now - reported > Duration.ofSeconds(10).toNanos()) {
                reported = now;
                progress.say(recipe.name() + ": still starting after "
                        + Duration.ofNanos(now - started).toSeconds() + " s (" + recipe.log() + ")");
            }
            Processes.pause();
        }
        progress.started(
                started,
                recipe.name() + ": ready at " + url() + " (process " + child.pid() + ", log " + recipe.log() + ")");
    }

    private String lastLines() {
        List<String> lines = Folders.lines(recipe.log());
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 12), lines.size()));
    }

    private boolean isReady() {
        URI readiness = URI.create("http://127.0.0.1:" + recipe.managementPort() + "/actuator/health/readiness");
        try {
            HttpRequest request = HttpRequest.newBuilder(readiness)
                    .timeout(Duration.ofSeconds(3))
                    .build();
            return HTTP.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException notYet) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ServiceMissingException("interrupted while the " + recipe.name() + " was starting", e);
        }
    }

    String url() {
        return "http://127.0.0.1:" + recipe.port();
    }

    boolean isAlive() {
        return child.isAlive();
    }

    long pid() {
        return child.pid();
    }

    void stop() {
        child.stop();
    }

    void kill() {
        child.kill();
    }
}
