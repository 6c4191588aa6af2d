package dev.refundfence.app.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the step logs of the application's processes in the stack's {@code folder}. Needs {@link #SETTING} at {@code debug}. */
record ProcessLogs(Path folder) {

    static final String SETTING = "LOGGING_LEVEL_DEV_REFUNDFENCE_ACTIVITY";

    private static final Duration LOG_TIMEOUT = Duration.ofSeconds(20);
    private static final long POLL_INTERVAL = Duration.ofMillis(100).toNanos();

    private static final Pattern WRITE =
            Pattern.compile("\"(complete|reschedule|fail|manualReview) returned .*SUPERSEDED");
    private static final Pattern CALL = Pattern.compile("\"(send|reconcile) returned .*(SUPERSEDED|already_sent)");

    /** The number of writes that were rejected as superseded. */
    long blockedWrites() {
        return count(WRITE);
    }

    /** The number of calls that were rejected as superseded or already begun. */
    long rejectedCalls() {
        return count(CALL);
    }

    /** The number of rejected writes and calls of one refund. */
    long blocked(String operationKey) {
        return count(Pattern.compile(" returned .*(SUPERSEDED|already_sent).*/" + operationKey + "\""));
    }

    /** Waits until the step has ended more than {@code before} times. Gives up silently, because an aborted step logs nothing. */
    void awaitEnd(String operationKey, String step, long before) {
        long limit = System.nanoTime() + LOG_TIMEOUT.toNanos();
        while (ended(operationKey, step) <= before && System.nanoTime() < limit) {
            LockSupport.parkNanos(POLL_INTERVAL);
        }
    }

    /** How often this step of the refund has ended, with any result. */
    long ended(String operationKey, String step) {
        String end = step + " returned|step " + step + " failed with";
        return count(Pattern.compile("\"(" + end + ") .*/" + operationKey + "\""));
    }

    private long count(Pattern line) {
        return files().stream()
                .mapToLong(file -> {
                    try (Stream<String> lines = Files.lines(file)) {
                        return lines.filter(text -> line.matcher(text).find()).count();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                })
                .sum();
    }

    private List<Path> files() {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(file -> file.getFileName().toString().matches("application.*\\.log"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
