package dev.refundfence.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The results, as a Markdown table and as a picture. */
final class Report {
    private static final List<Metric> PLOTTED = List.of(Metric.THROUGHPUT, Metric.CPU, Metric.DUPLICATES);

    private record Cell(Metric figure, Design design) {}

    private final Map<Cell, Samples> cells = new HashMap<>();
    private final List<Design> designs;
    private final String conditions;

    Report(List<Design> designs, String conditions) {
        this.designs = designs;
        this.conditions = conditions;
    }

    void add(Design design, Map<Metric, Double> figures) {
        figures.forEach((figure, value) -> samples(figure, design).add(value));
    }

    /** The median of that figure over the rounds; NaN if it was not measured. */
    double median(Metric figure, Design design) {
        return samples(figure, design).median();
    }

    private Samples samples(Metric figure, Design design) {
        return cells.computeIfAbsent(new Cell(figure, design), cell -> new Samples());
    }

    String text() {
        StringBuilder text =
                new StringBuilder(row("median (range)", design -> design.title)).append(row("---", design -> "---:"));
        for (Metric figure : Metric.values()) {
            if (largestMedian(figure).isPresent()) {
                text.append(row(figure.title, design -> samples(figure, design).format(figure)));
            }
        }
        double ratio = median(Metric.THROUGHPUT, Design.PRODUCT) / median(Metric.THROUGHPUT, Design.NAIVE);
        if (!Double.isNaN(ratio)) {
            text.append(String.format(
                    Locale.ROOT, "\nRefund Fence closes %.2f times the naive workflow's refunds a second.\n", ratio));
        }
        return text + "\n" + conditions;
    }

    private String row(String title, Function<Design, String> cell) {
        return row(String.format(Locale.ROOT, "%-36s", title), designs, cell);
    }

    /** One line of a Markdown table, with a column for each design. */
    static String row(String title, Collection<Design> designs, Function<Design, String> cell) {
        return designs.stream()
                .map(design -> String.format(Locale.ROOT, " %23s |", cell.apply(design)))
                .collect(Collectors.joining("", "| " + title + " |", "\n"));
    }

    private OptionalDouble largestMedian(Metric figure) {
        return designs.stream()
                .mapToDouble(design -> median(figure, design))
                .filter(Double::isFinite)
                .max();
    }

    /** Replaces the main table in {@code docs/explanation/benchmark.md}, and its picture. */
    void write(Path docs) throws IOException {
        replaceInPage(docs, "results", "![The main rows of the table as bars](../images/benchmark.svg)\n\n" + text());
        Files.writeString(docs.resolve("images/benchmark.svg"), picture());
    }

    /** Replaces the text between the two HTML comments in the benchmark's page that mark this part's begin and end. */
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

    private String picture() {
        StringBuilder shapes = new StringBuilder();
        int y = 0;
        for (Metric figure : PLOTTED) {
            y += 36;
            shapes.append("<text x='16' y='" + y + "' font-weight='bold'>" + figure.title + "</text>\n");
            for (Design design : designs) {
                y += 24;
                shapes.append(bar(figure, design, y));
            }
        }
        return String.format(Locale.ROOT, """
                <svg xmlns='http://www.w3.org/2000/svg' width='760' height='%d' font-family='sans-serif' font-size='14'>
                <rect width='100%%' height='100%%' fill='white'/>
                %s</svg>
                """, y + 24, shapes);
    }

    private String bar(Metric figure, Design design, int y) {
        long width = Math.round(
                400 * median(figure, design) / Math.max(1, largestMedian(figure).orElse(1)));
        String colour = design == Design.PRODUCT ? "#0969da" : "#afb8c1";
        return "<text x='16' y='" + y + "'>" + design.title + "</text>"
                + "<rect x='180' y='" + (y - 14) + "' width='" + width + "' height='18' fill='" + colour + "'/>"
                + "<text x='" + (186 + width) + "' y='" + y + "'>"
                + samples(figure, design).format(figure) + "</text>\n";
    }
}
