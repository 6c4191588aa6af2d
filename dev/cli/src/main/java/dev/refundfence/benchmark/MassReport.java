package dev.refundfence.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** The results of the benchmark that requests a large burst of refunds at a rate-limited provider, as a Markdown table and a plot. */
final class MassReport {
    private static final int INTERVAL_SECONDS = 10;

    /** The rows of the table, in order, each with the format of its cells. */
    enum Row {
        REFUNDS("refunds in the burst", "%,.0f"),
        MEASURED_SECONDS("watched for", "%,.0f s"),
        ACCEPTED_PER_SECOND("accepted a second", "%,.0f"),
        PAID_PER_SECOND("paid a second", "%.1f"),
        RETRIED_REQUESTS("requests repeated after a 429 or 503", "%,.0f"),
        SHARE_OF_RATE_LIMIT("share of the limit used", "%.1f %%"),
        BUSIEST_INTERVAL("most calls in ten seconds", "%.2f times the limit"),
        SLOWEST_SAME_CALLER("slowest single refund, same caller", "%.1f s"),
        SLOWEST_OTHER_CALLER("slowest single refund, other caller", "%.1f s"),
        SLOWEST_RETURN_NOTICE("slowest notice of a returned refund", "%.1f s"),
        BILLABLE_ACTIONS("billable actions a refund", "%.1f"),
        SQL_STATEMENTS("statements a refund, in the first burst", "%.1f"),
        HEAP_BEFORE("live heap before the burst", "%.0f MiB"),
        HEAP_AFTER("live heap at the end", "%.0f MiB"),
        PAID("all refunds: paid", "%,.0f"),
        UNPAID("- not yet paid", "%,.0f"),
        PAID_TWICE("- paid twice", "%,.0f"),
        LOST("- lost", "%,.0f"),
        NEEDED_A_PERSON("- needed a person", "%,.0f");

        private final String title;
        private final String format;

        Row(String title, String format) {
            this.title = title;
            this.format = format;
        }

        String format(double value) {
            return String.format(Locale.ROOT, format, value);
        }
    }

    /** The kinds of probe. A probe times an unrelated refund, or how soon a bank's bounce of a paid refund is noticed, during the burst. */
    enum ProbeKind {
        SAME_CALLER(Row.SLOWEST_SAME_CALLER, "single refund, same caller", "#0969da"),
        OTHER_CALLER(Row.SLOWEST_OTHER_CALLER, "single refund, other caller", "#1a7f37"),
        RETURN(Row.SLOWEST_RETURN_NOTICE, "returned refund", "#bc4c00");

        final Row row;
        final String title;
        final String colour;

        ProbeKind(Row row, String title, String colour) {
            this.row = row;
            this.title = title;
            this.colour = colour;
        }
    }

    /**
     * One timed probe (see {@link ProbeKind}). {@code startSecond} counts from the burst's start. {@code done} is false if the probe was
     * still waiting when the measurement ended.
     */
    record Probe(ProbeKind kind, double startSecond, double waitedSeconds, boolean done) {}

    /**
     * The measured period of one design's burst.
     *
     * @param calls when each call reached the provider, in seconds after the burst's start, ascending
     */
    record MeasuredPeriod(int seconds, List<Double> calls, List<Probe> probes) {}

    private final Map<Design, Map<Row, String>> cells = new EnumMap<>(Design.class);
    private final Map<Design, MeasuredPeriod> periods = new EnumMap<>(Design.class);
    private final int limitPerSecond;
    private final String conditionsText;

    MassReport(int limitPerSecond, String conditionsText) {
        this.limitPerSecond = limitPerSecond;
        this.conditionsText = conditionsText;
    }

    void putCell(Design design, Row row, double value) {
        cellsOf(design).put(row, row.format(value));
    }

    void addMeasuredPeriod(Design design, MeasuredPeriod period) {
        periods.put(design, period);
        putCell(design, Row.MEASURED_SECONDS, period.seconds());
        putCell(
                design,
                Row.SHARE_OF_RATE_LIMIT,
                100.0 * countCallsCappedAtRateLimit(period) / limitPerSecond / period.seconds());
        putCell(
                design,
                Row.BUSIEST_INTERVAL,
                (double) mostCallsInAnInterval(period.calls()) / limitPerSecond / INTERVAL_SECONDS);
        for (ProbeKind kind : ProbeKind.values()) {
            List<Probe> probes = period.probes().stream()
                    .filter(probe -> probe.kind() == kind)
                    .toList();
            String over = probes.stream().allMatch(Probe::done) ? "" : "over ";
            probes.stream()
                    .max(Comparator.comparingDouble(Probe::waitedSeconds))
                    .ifPresent(
                            slowest -> cellsOf(design).put(kind.row, over + kind.row.format(slowest.waitedSeconds())));
        }
    }

    /**
     * Counts the provider calls, capping each ten seconds at what the rate limit allows, so that a spike cannot make up for an idle time.
     * Example: at a limit of 25 requests a second, 500 calls in one interval and none in the next count as 250.
     */
    private long countCallsCappedAtRateLimit(MeasuredPeriod period) {
        int[] counts = new int[Math.ceilDiv(period.seconds(), INTERVAL_SECONDS)];
        period.calls().forEach(time -> counts[time.intValue() / INTERVAL_SECONDS]++);
        long within = 0;
        for (int interval = 0; interval < counts.length; interval++) {
            int seconds = Math.min(INTERVAL_SECONDS, period.seconds() - interval * INTERVAL_SECONDS);
            within += Math.min(counts[interval], limitPerSecond * seconds);
        }
        return within;
    }

    private static int mostCallsInAnInterval(List<Double> calls) {
        int most = 0;
        for (int first = 0, last = 0; last < calls.size(); last++) {
            while (calls.get(last) - calls.get(first) >= INTERVAL_SECONDS) {
                first++;
            }
            most = Math.max(most, last - first + 1);
        }
        return most;
    }

    private Map<Row, String> cellsOf(Design design) {
        return cells.computeIfAbsent(design, any -> new EnumMap<>(Row.class));
    }

    String text() {
        StringBuilder text = new StringBuilder(formatTableRow("", design -> design.title))
                .append(formatTableRow("---", design -> "---:"));
        for (Row row : Row.values()) {
            text.append(formatTableRow(row.title, design -> cellsOf(design).getOrDefault(row, "-")));
        }
        return text + "\n" + conditionsText;
    }

    private String formatTableRow(String title, Function<Design, String> cell) {
        return Report.row(String.format(Locale.ROOT, "%-39s", title), cells.keySet(), cell);
    }

    String plotSvg() {
        return MassPlot.svg(periods, limitPerSecond);
    }

    /** Replaces the mass refund's table in {@code docs/explanation/benchmark.md}, and its picture. */
    void writeToDocs(Path docs) throws IOException {
        String image = "![Calls at the provider and waiting times, during the burst](../images/benchmark-mass.svg)";
        Report.replaceInPage(docs, "mass results", image + "\n\n" + text());
        Files.writeString(docs.resolve("images/benchmark-mass.svg"), plotSvg());
    }
}
