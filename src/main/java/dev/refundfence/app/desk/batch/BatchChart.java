package dev.refundfence.app.desk.batch;

import dev.refundfence.app.desk.page.BarPart;
import dev.refundfence.engine.batch.BatchReports.ChartPoint;
import dev.refundfence.engine.batch.BatchReports.Progress;
import dev.refundfence.engine.batch.LineResult.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The charts of a started batch: a bar of its lines by outcome, and an SVG plot of 240 by 40 units that shows its ended
 * refunds over time. The plot's x axis runs from the start to the expected end, and its y axis up to the number of
 * payable lines. Templates call the public methods.
 *
 * @param points the counts over time; not empty
 * @param expectedEnd null if no end can be estimated
 */
record BatchChart(
        Progress progress,
        List<ChartPoint> points,
        @Nullable Instant expectedEnd) {

    private static final double WIDTH = 240;
    private static final double HEIGHT = 40;

    // The order of the bar's parts. Ended refunds come first, so that the bar fills from the left.
    private static final List<Outcome> BAR_ORDER = List.of(
            Outcome.PAID,
            Outcome.FAILED,
            Outcome.CANCELLED,
            Outcome.NEEDS_PERSON,
            Outcome.WAITING,
            Outcome.WITHDRAWN,
            Outcome.SKIPPED,
            Outcome.REJECTED);

    public List<BarPart> parts() {
        List<BarPart> parts = new ArrayList<>();
        double start = 0;
        for (Outcome outcome : BAR_ORDER) {
            double width = 100.0 * lineCount(outcome) / progress.batch().lines();
            if (width > 0) {
                parts.add(new BarPart(
                        "line_outcome." + outcome.word(), outcome.word(), lineCount(outcome), start, width));
            }
            start += width;
        }
        return parts;
    }

    public int paid() {
        return lineCount(Outcome.PAID);
    }

    public int rejected() {
        return lineCount(Outcome.REJECTED);
    }

    public int withdrawn() {
        return lineCount(Outcome.WITHDRAWN);
    }

    /** The number of lines that are to be paid: all except the rejected, the withdrawn and the skipped ones. */
    public int payable() {
        return progress.batch().lines() - rejected() - withdrawn() - lineCount(Outcome.SKIPPED);
    }

    public int unpaid() {
        return lineCount(Outcome.FAILED) + lineCount(Outcome.CANCELLED);
    }

    /** The number of lines that have yet to become refunds. {@code openRefunds} is counted a moment later, so it may be too high. */
    public int unsubmitted(int openRefunds) {
        return Math.max(0, payable() - paid() - unpaid() - openRefunds);
    }

    private int lineCount(Outcome outcome) {
        return progress.lines().getOrDefault(outcome, 0);
    }

    public Instant start() {
        return points.getFirst().at();
    }

    public Instant end() {
        return Objects.requireNonNullElse(expectedEnd, points.getLast().at());
    }

    /** The points of the SVG polygon under the curve of paid refunds. */
    public String paidArea() {
        return polygonUnder(ChartPoint::paid);
    }

    /** The points of the SVG polygon under the curve of all ended refunds. The paid area is drawn over it. */
    public String endedArea() {
        return polygonUnder(point -> point.paid() + point.unpaid());
    }

    /** The points of the SVG line from now to the expected end, when all waiting lines will have ended. */
    public String forecast() {
        ChartPoint now = points.getLast();
        int ended = now.paid() + now.unpaid();
        return svgPoint(now.at(), ended) + " " + svgPoint(end(), ended + lineCount(Outcome.WAITING));
    }

    private String polygonUnder(ToIntFunction<ChartPoint> lines) {
        return points.stream()
                        .map(point -> svgPoint(point.at(), lines.applyAsInt(point)))
                        .collect(Collectors.joining(" "))
                + " " + svgPoint(points.getLast().at(), 0);
    }

    private String svgPoint(Instant at, int lines) {
        return String.format(
                Locale.ROOT,
                "%.2f,%.2f",
                WIDTH * millisFromStartTo(at) / Math.max(1, millisFromStartTo(end())),
                HEIGHT - HEIGHT * lines / Math.max(1, payable()));
    }

    private long millisFromStartTo(Instant time) {
        return Duration.between(start(), time).toMillis();
    }
}
