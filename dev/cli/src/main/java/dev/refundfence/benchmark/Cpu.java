package dev.refundfence.benchmark;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Optional;

/** CPU time (user and system) since a process started, in milliseconds. NaN if the system does not provide it. */
final class Cpu {
    private static final int MILLIS_PER_TICK = 10;

    private Cpu() {}

    static double millis(Optional<ProcessHandle> process) {
        return process.flatMap(found -> found.info().totalCpuDuration())
                .map(time -> time.toNanos() / 1e6)
                .orElse(Double.NaN);
    }

    /** Finds the child process whose {@code --port} argument is the port of {@code address}; empty if that server runs in a container. */
    static Optional<ProcessHandle> findServerProcess(String address) {
        String line = ".* --port[ =]" + address.substring(address.lastIndexOf(':') + 1) + " .*";
        return ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").matches(line))
                .findFirst();
    }

    /** The CPU time of the JIT compiler's threads in that JVM. It is read from /proc, so it is NaN except on Linux. */
    static double compilerMillis(long pid) throws IOException {
        File[] threads = new File("/proc/" + pid + "/task").listFiles();
        if (threads == null) {
            return Double.NaN;
        }
        double millis = 0;
        for (File thread : threads) {
            try {
                millis += compilerThreadMillis(
                        Files.readString(thread.toPath().resolve("stat"), StandardCharsets.ISO_8859_1));
            } catch (IOException e) {
                // Skips a thread that has just ended. The benchmark's JVM options keep compiler threads alive.
                if (thread.exists()) {
                    throw e;
                }
            }
        }
        return millis;
    }

    /**
     * The user and system time in one thread's {@code stat} line (fields 14 and 15 of proc_pid_stat(5)); 0 unless it is
     * a compiler thread. Fields are counted from the end of the thread's name, which may contain spaces.
     */
    static long compilerThreadMillis(String stat) {
        String[] fieldsAfterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return stat.contains(" CompilerThre")
                ? (Long.parseLong(fieldsAfterName[11]) + Long.parseLong(fieldsAfterName[12])) * MILLIS_PER_TICK
                : 0;
    }
}
