package dev.refundfence.demo;

import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The demo's result. It compares three independent records by payment: what was requested, what the provider paid, and what we booked.
 *
 * @param payments currency by payment
 * @param asked accepted orders by payment
 * @param moved refunds at the provider by payment, without returned ones
 * @param returned returned refunds at the provider, by payment
 * @param booked refunds in our records by payment, without returned ones
 * @param states refunds by state
 */
record Report(
        Map<String, String> payments,
        Map<String, Sum> asked,
        Map<String, Sum> moved,
        Map<String, Sum> returned,
        Map<String, Sum> booked,
        Map<String, Long> states) {

    private static final String ROW = "  %-3s %20s %22s %16s %20s%n";
    private static final int MOST_NAMED = 10;
    private static final String REVIEW = "manual_review";
    private static final List<String> OPEN = List.of("ready", "running");
    private static final List<String> UNDECIDED = List.of("ready", "running", REVIEW);

    /** Counts the payments whose three records differ. */
    long differences() {
        return payments.keySet().stream().filter(payment -> !agree(payment)).count();
    }

    /** Counts the refunds at the provider beyond those that were requested. */
    long duplicates() {
        return payments.keySet().stream()
                .mapToLong(payment -> Math.max(
                        0,
                        of(moved, payment).plus(of(returned, payment)).count()
                                - of(asked, payment).count()))
                .sum();
    }

    boolean isClean() {
        return differences() == 0 && duplicates() == 0 && open() == 0 && inReview() == 0;
    }

    private long open() {
        return sum(OPEN, states);
    }

    /** Counts the refunds that are open or in review. */
    static long undecided(Map<String, Long> states) {
        return sum(UNDECIDED, states);
    }

    private static long sum(List<String> wanted, Map<String, Long> states) {
        return wanted.stream()
                .mapToLong(state -> states.getOrDefault(state, 0L))
                .sum();
    }

    private long inReview() {
        return states.getOrDefault(REVIEW, 0L);
    }

    void print(PrintStream out) {
        out.printf("%nThree independent records must agree. Each sum has its number of refunds in brackets.%n");
        out.printf(ROW, "", "asked for", "paid by the provider", "came back", "booked by us");
        byCurrency()
                .forEach((currency, row) -> out.printf(
                        ROW,
                        currency,
                        row[0].show(currency),
                        row[1].show(currency),
                        row[2].show(currency),
                        row[3].show(currency)));
        out.printf(
                Locale.ROOT,
                "%nopen: %d   in review: %d   differences: %d   duplicates: %d%n",
                open(),
                inReview(),
                differences(),
                duplicates());
        payments.keySet().stream()
                .filter(payment -> !agree(payment))
                .sorted()
                .limit(MOST_NAMED)
                .forEach(payment -> printDifference(out, payment, Objects.requireNonNull(payments.get(payment))));
    }

    private void printDifference(PrintStream out, String payment, String currency) {
        out.printf(
                "  %s, in %s: asked for %s, paid %s, came back %s, booked %s%n",
                payment,
                currency,
                of(asked, payment).show(currency),
                of(moved, payment).show(currency),
                of(returned, payment).show(currency),
                of(booked, payment).show(currency));
    }

    private Map<String, Sum[]> byCurrency() {
        Map<String, Sum[]> rows = new TreeMap<>();
        payments.forEach((payment, currency) -> {
            Sum[] row = rows.computeIfAbsent(
                    currency, any -> new Sum[] {Sum.NOTHING, Sum.NOTHING, Sum.NOTHING, Sum.NOTHING});
            row[0] = row[0].plus(of(asked, payment));
            row[1] = row[1].plus(of(moved, payment));
            row[2] = row[2].plus(of(returned, payment));
            row[3] = row[3].plus(of(booked, payment));
        });
        return rows;
    }

    private boolean agree(String payment) {
        return Objects.equals(of(asked, payment), of(moved, payment).plus(of(returned, payment)))
                && Objects.equals(of(moved, payment), of(booked, payment));
    }

    private static Sum of(Map<String, Sum> sums, String payment) {
        return sums.getOrDefault(payment, Sum.NOTHING);
    }
}
