package dev.refundfence.services;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The addresses of a local stack that runs in the background, and its owner: the process that started the stack's services. It is saved in
 * a file, which the command line's {@code LocalStack} reads too.
 *
 * @param pid the owner's process id; ending that process stops the stack
 * @param startedAt the owner's start time in a platform-specific unit, to detect a reused process id
 * @param addresses as {@link Stack#addresses} gives them
 */
public record StackState(long pid, long startedAt, Map<String, String> addresses) {
    private static final String FILE = "stack.properties";
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(2);

    public StackState {
        addresses = Collections.unmodifiableMap(new LinkedHashMap<>(addresses));
    }

    public static StackState ofThisProcess(Map<String, String> addresses) {
        ProcessHandle owner = ProcessHandle.current();
        return new StackState(owner.pid(), startTime(owner), addresses);
    }

    /** The state of the stack in that folder; empty unless its owner process is alive. */
    public static Optional<StackState> findRunning(Path folder) {
        return read(folder.resolve(FILE)).filter(state -> state.owner().isPresent());
    }

    /** Atomically writes the file that {@link #findRunning} reads. */
    public void save(Path folder) {
        Properties properties = new Properties();
        properties.setProperty("pid", "" + pid);
        properties.setProperty("started-at", "" + startedAt);
        int position = 0;
        for (Map.Entry<String, String> address : addresses.entrySet()) {
            properties.setProperty("address." + position++ + "." + address.getKey(), address.getValue());
        }
        try {
            StringWriter text = new StringWriter();
            properties.store(text, "The stack of ./refunds up; ./refunds down stops it.");
            Path staging = folder.resolve(FILE + ".new");
            Folders.write(staging, text.toString());
            Files.move(staging, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the state of the stack in " + folder, e);
        }
    }

    /** Sends SIGTERM to the owner process, waits up to two minutes, and deletes the state file. Returns false if the process lives on. */
    public boolean stop(Path folder) {
        if (!owner().map(owner -> Processes.terminate(owner, STOP_TIMEOUT)).orElse(true)) {
            return false;
        }
        Folders.delete(folder.resolve(FILE));
        return true;
    }

    private Optional<ProcessHandle> owner() {
        return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(process -> startTime(process) == startedAt);
    }

    /** The process's start time. On Linux it is in ticks since boot, because the JDK's value shifts when the clock is set. */
    private static long startTime(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            // The start time is the 20th field after the process's name, which is in brackets and may contain spaces.
            return Long.parseLong(stat.replaceFirst("(?s).*\\) ", "").split(" ", -1)[19]);
        } catch (IOException notThere) {
            return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        }
    }

    private static Optional<StackState> read(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Properties properties = Folders.readProperties(file);
        Map<String, String> addresses = new LinkedHashMap<>();
        properties.stringPropertyNames().stream()
                .filter(name -> name.startsWith("address."))
                .sorted()
                .forEach(name ->
                        addresses.put(name.replaceFirst("address\\.\\d+\\.", ""), properties.getProperty(name)));
        return Optional.of(new StackState(
                Long.parseLong(properties.getProperty("pid", "0")),
                Long.parseLong(properties.getProperty("started-at", "0")),
                addresses));
    }
}
