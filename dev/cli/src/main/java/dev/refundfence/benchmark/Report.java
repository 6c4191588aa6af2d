package dev.refundfence.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The results of {@code ./refunds bench}, as a Markdown table and as an SVG bar chart. */
final class Report {
    private static final List<Metric> PLOTTED_METRICS =
            List.of(Metric.THROUGHPUT, Metric.TOTAL_CPU, Metric.DUPLICATES_PER_THOUSAND_CALLS);

    private record Cell(Metric metric, Design design) {}

    private final Map<Cell, Samples> cells = new HashMap<>();
    private final List<Design> designs;
    private final String conditionsText;

    Report(List<Design> designs, String conditionsText) {
        this.designs = designs;
        this.conditionsText = conditionsText;
    }

    void add(Design design, Map<Metric, Double> figures) {
        figures.forEach((metric, value) -> samples(metric, design).add(value));
    }

    /** The median of that metric over the benchmark's rounds; NaN if it was not measured. */
    double median(Metric metric, Design design) {
        return samples(metric, design).median();
    }

    private Samples samples(Metric metric, Design design) {
        return cells.computeIfAbsent(new Cell(metric, design), cell -> new Samples());
    }

    String text() {
        StringBuilder text =
                new StringBuilder(row("median (range)", design -> design.title)).append(row("---", design -> "---:"));
        for (Metric metric : Metric.values()) {
            if (largestMedian(metric).isPresent()) {
                text.append(row(metric.title, design -> samples(metric, design).format(metric)));
            }
        }
        double ratio = median(Metric.THROUGHPUT, Design.PRODUCT) / median(Metric.THROUGHPUT, Design.NAIVE);
        if (!Double.isNaN(ratio)) {
            text.append(String.format(
                    Locale.ROOT, "\nRefund Fence has %.2f times the throughput of the naive workflow.\n", ratio));
        }
        return text + "\n" + conditionsText;
    }

    private String row(String title, Function<Design, String> cell) {
        return designs.stream()
                .map(design -> String.format(Locale.ROOT, " %23s |", cell.apply(design)))
                .collect(Collectors.joining("", String.format(Locale.ROOT, "| %-36s |", title), "\n"));
    }

    private OptionalDouble largestMedian(Metric metric) {
        return designs.stream()
                .mapToDouble(design -> median(metric, design))
                .filter(Double::isFinite)
                .max();
    }

    /** Replaces the main table in {@code docs/explanation/benchmark.md}, and its picture. */
    void write(Path docs) throws IOException {
        replaceInPage(docs, "results", "![The main rows of the table as bars](../images/benchmark.svg)\n\n" + text());
        Files.writeString(docs.resolve("images/benchmark.svg"), barChartSvg());
    }

    /** Replaces the text between the HTML comments "PART" and "end of PART" in {@code docs/explanation/benchmark.md}. */
    static void replaceInPage(Path docs, String part, String text) throws IOException {
        String begin = "<!-- " + part + " -->\n";
        String end = "<!-- end of " + part + " -->";
        Path page = docs.resolve("explanation/benchmark.md");
        String old = Files.readString(page);
        if (!old.contains(begin) || !old.contains(end)) {
            throw new IOException(page + " must have the lines " + begin + end);
        }
        Files.writeString(page, old.substring(0, old.indexOf(begin)) + begin + text + old.substring(old.indexOf(end)));
    }

    private String barChartSvg() {
        StringBuilder shapes = new StringBuilder();
        int y = 0;
        for (Metric metric : PLOTTED_METRICS) {
            y += 36;
            shapes.append("<text x='16' y='" + y + "' font-weight='bold'>" + metric.title + "</text>\n");
            for (Design design : designs) {
                y += 24;
                shapes.append(bar(metric, design, y));
            }
        }
        return String.format(Locale.ROOT, """
                <svg xmlns='http://www.w3.org/2000/svg' width='760' height='%d' font-family='sans-serif' font-size='14'>
                <rect width='100%%' height='100%%' fill='white'/>
                %s</svg>
                """, y + 24, shapes);
    }

    private String bar(Metric metric, Design design, int y) {
        long width = Math.round(
                400 * median(metric, design) / Math.max(1, largestMedian(metric).orElse(1)));
        String colour = design == Design.PRODUCT ? "#0969da" : "#afb8c1";
        return "<text x='16' y='" + y + "'>" + design.title + "</text>"
                + "<rect x='180' y='" + (y - 14) + "' width='" + width + "' height='18' fill='" + colour + "'/>"
                + "<text x='" + (186 + width) + "' y='" + y + "'>"
                + samples(metric, design).format(metric) + "</text>\n";
    }
}
