package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.submit.Answer.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts lines by result. Thread-safe. */
public final class Tally {

    private final Map<Row, Long> lines = new TreeMap<>(Comparator.comparing(Row::status)
            .thenComparing(Row::code, Comparator.nullsFirst(Comparator.naturalOrder())));

    private record Row(Status status, @Nullable String code) {}

    /**
     * The number of lines with one result.
     *
     * @param code the refusal code; null for accepted lines
     */
    public record Sum(String answer, @Nullable String code, long lines) {}

    synchronized void count(Answer answer) {
        lines.merge(new Row(answer.status(), answer.code()), 1L, Long::sum);
    }

    /** Returns one sum per result and code, accepted lines first. */
    public synchronized List<Sum> sums() {
        return lines.entrySet().stream()
                .map(row -> new Sum(row.getKey().status().word(), row.getKey().code(), row.getValue()))
                .toList();
    }

    /** Counts the lines with any result. */
    public synchronized long all() {
        return lines.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Counts the lines that were refused or in conflict. */
    public synchronized long notTaken() {
        return lines.entrySet().stream()
                .filter(row -> !row.getKey().status().isTaken())
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
