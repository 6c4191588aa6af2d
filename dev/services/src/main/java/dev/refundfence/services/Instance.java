package dev.refundfence.services;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One service process that can be stopped, killed, suspended and restarted. Thread-safe. */
public final class Instance {

    private static final long SIGNAL_SECONDS = 10;

    private final Progress progress;
    private final JavaService.Recipe recipe;
    private @Nullable JavaService service;

    Instance(Progress progress, JavaService.Recipe recipe) {
        this.progress = progress;
        this.recipe = recipe;
    }

    /**
     * Starts it and waits until it is ready. Does nothing when it runs already.
     *
     * @throws ServiceMissingException if it ends or does not become ready, with what its log says
     */
    public synchronized void start() {
        if (service == null || !service.isAlive()) {
            launch().awaitReady();
        }
    }

    /** Starts it without waiting. */
    synchronized JavaService launch() {
        progress.say(recipe.name() + ": starting");
        service = JavaService.start(progress, recipe);
        return service;
    }

    /** Stops it gracefully with SIGTERM and waits for the exit. */
    public synchronized void stop() {
        if (service != null) {
            // A suspended process handles the signal only after it is resumed.
            resume();
            service.stop();
        }
    }

    /** Simulates a crash with SIGKILL and waits for the exit. Works on a suspended process too. */
    public synchronized void kill() {
        if (service != null) {
            progress.say(recipe.name() + ": killed (process " + service.pid() + ")");
            service.kill();
        }
    }

    /** Simulates a stalled machine with SIGSTOP. */
    public void suspend() {
        signal("STOP");
    }

    /** Resumes it with SIGCONT. */
    public void resume() {
        signal("CONT");
    }

    /** The process that runs now, empty after it was killed or stopped. */
    public synchronized Optional<ProcessHandle> process() {
        return service == null || !service.isAlive() ? Optional.empty() : ProcessHandle.of(service.pid());
    }

    /** Where it serves HTTP, without a slash at the end. */
    public String url() {
        return "http://127.0.0.1:" + recipe.port();
    }

    /** Java's process API can send only SIGTERM and SIGKILL. */
    private void signal(String name) {
        process().ifPresent(process -> run(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())));
    }

    private void run(ProcessBuilder command) {
        try {
            Process kill = command.inheritIO().start();
            if (!kill.waitFor(SIGNAL_SECONDS, TimeUnit.SECONDS) || kill.exitValue() != 0) {
                throw new IllegalStateException(recipe.name() + " took no signal: " + command.command());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot signal " + recipe.name(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
