package dev.refundfence.demo;

import java.io.PrintStream;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/**
 * The demo's result. It compares three independent records: the refund requests that were accepted, what the provider paid, and what the
 * application recorded as paid. Refunds that the bank returned are only in {@code requested} and {@code returned}.
 * Every map except {@code countsByState} has the payment's id as its key.
 */
record Report(
        Map<String, String> currencyByPayment,
        Map<String, RefundTotal> requested,
        Map<String, RefundTotal> paid,
        Map<String, RefundTotal> returned,
        Map<String, RefundTotal> recordedAsPaid,
        Map<String, Long> countsByState) {

    private static final String ROW_FORMAT = "  %-3s %20s %22s %16s %20s%n";
    private static final int MAX_PRINTED_DIFFERENCES = 10;
    private static final String REVIEW_STATE = "manual_review";

    long countDisagreeingPayments() {
        return currencyByPayment.keySet().stream()
                .filter(payment -> !recordsAgree(payment))
                .count();
    }

    /** Counts the refunds that the provider has paid beyond those that were requested. */
    long countDuplicatePayouts() {
        return currencyByPayment.keySet().stream()
                .mapToLong(payment -> Math.max(
                        0,
                        totalFor(paid, payment)
                                        .plus(totalFor(returned, payment))
                                        .count()
                                - totalFor(requested, payment).count()))
                .sum();
    }

    boolean passed() {
        return countDisagreeingPayments() == 0
                && countDuplicatePayouts() == 0
                && countInProgress(countsByState) == 0
                && countInReview() == 0;
    }

    /** Counts the refunds that are still waiting, running or in manual review. */
    static long countUnfinished(Map<String, Long> states) {
        return countInProgress(states) + states.getOrDefault(REVIEW_STATE, 0L);
    }

    private static long countInProgress(Map<String, Long> states) {
        return states.getOrDefault("ready", 0L) + states.getOrDefault("running", 0L);
    }

    private long countInReview() {
        return countsByState.getOrDefault(REVIEW_STATE, 0L);
    }

    void print(PrintStream out) {
        out.printf("%nThree independent records must agree: requested = paid + returned, and paid = recorded.%n");
        out.println("The number of refunds is in parentheses.");
        out.printf(ROW_FORMAT, "", "requested", "paid by the provider", "returned", "recorded by us");
        for (String currency : new TreeSet<>(currencyByPayment.values())) {
            out.printf(
                    ROW_FORMAT,
                    currency,
                    formatTotal(requested, currency),
                    formatTotal(paid, currency),
                    formatTotal(returned, currency),
                    formatTotal(recordedAsPaid, currency));
        }
        out.printf(
                Locale.ROOT,
                "%nopen: %d   in review: %d   differences: %d   duplicates: %d%n",
                countInProgress(countsByState),
                countInReview(),
                countDisagreeingPayments(),
                countDuplicatePayouts());
        currencyByPayment.keySet().stream()
                .filter(payment -> !recordsAgree(payment))
                .sorted()
                .limit(MAX_PRINTED_DIFFERENCES)
                .forEach(payment ->
                        printDifference(out, payment, Objects.requireNonNull(currencyByPayment.get(payment))));
    }

    private void printDifference(PrintStream out, String payment, String currency) {
        out.printf(
                "  %s, in %s: requested %s, paid %s, returned %s, recorded %s%n",
                payment,
                currency,
                totalFor(requested, payment).format(currency),
                totalFor(paid, payment).format(currency),
                totalFor(returned, payment).format(currency),
                totalFor(recordedAsPaid, payment).format(currency));
    }

    private String formatTotal(Map<String, RefundTotal> sums, String currency) {
        return currencyByPayment.keySet().stream()
                .filter(payment -> currency.equals(currencyByPayment.get(payment)))
                .map(payment -> totalFor(sums, payment))
                .reduce(RefundTotal.ZERO, RefundTotal::plus)
                .format(currency);
    }

    private boolean recordsAgree(String payment) {
        return Objects.equals(
                        totalFor(requested, payment), totalFor(paid, payment).plus(totalFor(returned, payment)))
                && Objects.equals(totalFor(paid, payment), totalFor(recordedAsPaid, payment));
    }

    private static RefundTotal totalFor(Map<String, RefundTotal> sums, String payment) {
        return sums.getOrDefault(payment, RefundTotal.ZERO);
    }
}
