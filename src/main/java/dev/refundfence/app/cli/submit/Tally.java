package dev.refundfence.app.cli.submit;

import dev.refundfence.app.cli.submit.Answer.Status;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** How many lines were answered how. Thread-safe. */
public final class Tally {

    private final Map<Row, Long> lines = new TreeMap<>(
            Comparator.comparing(Row::what).thenComparing(Row::code, Comparator.nullsFirst(Comparator.naturalOrder())));

    private record Row(Status what, @Nullable String code) {}

    /**
     * One sum.
     *
     * @param code the refusals' code; null for what was taken in
     */
    public record Sum(String answer, @Nullable String code, long lines) {}

    synchronized void count(Answer answer) {
        lines.merge(new Row(answer.what(), answer.code()), 1L, Long::sum);
    }

    /** One for each answer and code, what was taken in first. */
    public synchronized List<Sum> sums() {
        return lines.entrySet().stream()
                .map(row -> new Sum(row.getKey().what().word(), row.getKey().code(), row.getValue()))
                .toList();
    }

    /** Lines with any answer. */
    public synchronized long all() {
        return lines.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Lines that were refused or in conflict. */
    public synchronized long notTaken() {
        return lines.entrySet().stream()
                .filter(row -> !row.getKey().what().isTaken())
                .mapToLong(Map.Entry::getValue)
                .sum();
    }
}
