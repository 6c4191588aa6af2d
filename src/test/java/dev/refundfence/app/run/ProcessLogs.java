package dev.refundfence.app.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the application's processes wrote down of each step, with {@link #SETTING} set to {@code debug}. {@code folder}: the stack's. */
record ProcessLogs(Path folder) {

    static final String SETTING = "LOGGING_LEVEL_DEV_REFUNDFENCE_ACTIVITY";

    private static final Duration LAST_WORD = Duration.ofSeconds(20);
    private static final long BETWEEN_LOOKS = Duration.ofMillis(100).toNanos();

    private static final Pattern WRITE =
            Pattern.compile("\"(complete|reschedule|fail|manualReview) answered .*SUPERSEDED");
    private static final Pattern CALL = Pattern.compile("\"(send|reconcile) answered .*(SUPERSEDED|already_begun)");

    /** Writes of holders that were no longer the newest. */
    long blockedWrites() {
        return count(WRITE);
    }

    /** Calls that were not let through because their claim was over, or a copy had called. */
    long refusedCalls() {
        return count(CALL);
    }

    /** The same of one refund, whichever of the two it was. */
    long blocked(String operationKey) {
        return count(Pattern.compile(" answered .*(SUPERSEDED|already_begun).*/" + operationKey + "\""));
    }

    /** Returns once one more step of that kind ended than {@code before}; or not, after a while: one that broke off says nothing. */
    void awaitEnd(String operationKey, String step, long before) {
        long limit = System.nanoTime() + LAST_WORD.toNanos();
        while (ended(operationKey, step) <= before && System.nanoTime() < limit) {
            LockSupport.parkNanos(BETWEEN_LOOKS);
        }
    }

    /** Steps of that refund that ended, whatever came of them. */
    long ended(String operationKey, String step) {
        return count(Pattern.compile("\"" + step + " (answered|met) .*/" + operationKey + "\""));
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
