package dev.refundfence.benchmark;

import dev.refundfence.benchmark.MassReport.MeasuredPeriod;
import dev.refundfence.benchmark.MassReport.Probe;
import dev.refundfence.benchmark.MassReport.ProbeKind;
import java.util.Locale;
import java.util.Map;

/**
 * Draws the results of a burst of refunds as SVG. Each design gets two charts: the provider's requests a second on the left, and on the
 * right how long each probe waited. A probe is an unrelated refund, or a bank's bounce of one, that is timed during the burst.
 */
final class MassPlot {
    private static final int LEFT_CHART_X = 50;
    private static final int RIGHT_CHART_X = 490;
    private static final int CHART_WIDTH = 370;
    private static final int CHART_HEIGHT = 160;
    private static final int ROW_HEIGHT = 240;

    // The left y-axis ends at this multiple of the rate limit. The right one is logarithmic: four powers of ten, from
    // 0.1 to 1,000 seconds.
    private static final int MAX_LIMIT_MULTIPLE = 3;
    private static final int AXIS_POWERS_OF_TEN = 4;

    private final StringBuilder shapes = new StringBuilder();
    private final int limitPerSecond;
    private int bottomY = CHART_HEIGHT + 50 - ROW_HEIGHT;

    private MassPlot(int limitPerSecond) {
        this.limitPerSecond = limitPerSecond;
    }

    static String svg(Map<Design, MeasuredPeriod> periods, int limitPerSecond) {
        MassPlot plot = new MassPlot(limitPerSecond);
        periods.forEach((design, period) -> {
            plot.bottomY += ROW_HEIGHT;
            plot.drawProviderCallsChart(design, period);
            plot.drawProbeWaitsChart(period);
        });
        plot.drawLegend();
        return String.format(Locale.ROOT, """
                <svg xmlns='http://www.w3.org/2000/svg' width='880' height='%d' font-family='sans-serif' font-size='12'>
                <rect width='100%%' height='100%%' fill='white'/>
                %s</svg>
                """, plot.bottomY + 66, plot.shapes);
    }

    private void drawProviderCallsChart(Design design, MeasuredPeriod period) {
        drawChartLabels(
                LEFT_CHART_X,
                design.title + ": requests a second at the provider (limit " + limitPerSecond + ")",
                period);
        int[] counts = new int[period.seconds()];
        period.calls().forEach(time -> counts[time.intValue()]++);
        double width = (double) CHART_WIDTH / counts.length;
        for (int second = 0; second < counts.length; second++) {
            double height = CHART_HEIGHT * Math.min(1, (double) counts[second] / (MAX_LIMIT_MULTIPLE * limitPerSecond));
            appendSvgElement(
                    "<rect x='%.1f' y='%.1f' width='%.1f' height='%.1f' fill='#afb8c1'/>",
                    LEFT_CHART_X + second * width, bottomY - height, width, height);
        }
        for (int times = 0; times <= MAX_LIMIT_MULTIPLE; times++) {
            drawGridLine(
                    LEFT_CHART_X,
                    (double) times / MAX_LIMIT_MULTIPLE,
                    "" + times * limitPerSecond,
                    times == 1 ? "#cf222e" : "#d0d7de");
        }
    }

    private void drawProbeWaitsChart(MeasuredPeriod period) {
        drawChartLabels(RIGHT_CHART_X, "seconds waited, by the time of the request", period);
        for (int decade = 0; decade <= AXIS_POWERS_OF_TEN; decade++) {
            String label = decade == 0 ? "0.1" : "1" + "0".repeat(decade - 1);
            drawGridLine(RIGHT_CHART_X, (double) decade / AXIS_POWERS_OF_TEN, label, "#d0d7de");
        }
        for (Probe probe : period.probes()) {
            double share = Math.clamp(Math.log10(10 * probe.waitedSeconds()) / AXIS_POWERS_OF_TEN, 0, 1);
            drawDot(
                    RIGHT_CHART_X + CHART_WIDTH * probe.startSecond() / period.seconds(),
                    bottomY - CHART_HEIGHT * share,
                    probe.kind().colour,
                    probe.done());
        }
    }

    private void drawLegend() {
        int x = LEFT_CHART_X;
        for (ProbeKind kind : ProbeKind.values()) {
            drawDot(x, bottomY + 44, kind.colour, true);
            appendSvgElement("<text x='%d' y='%d'>%s</text>", x + 10, bottomY + 48, kind.title);
            x += 210;
        }
        drawDot(x, bottomY + 44, "black", false);
        appendSvgElement("<text x='%d' y='%d'>still waiting at the end</text>", x + 10, bottomY + 48);
    }

    private void drawChartLabels(int left, String title, MeasuredPeriod period) {
        appendSvgElement("<text x='%d' y='%d' font-weight='bold'>%s</text>", left, bottomY - CHART_HEIGHT - 14, title);
        appendSvgElement("<text x='%d' y='%d'>0 s</text>", left, bottomY + 16);
        appendSvgElement(
                "<text x='%d' y='%d' text-anchor='end'>%d s</text>",
                left + CHART_WIDTH, bottomY + 16, period.seconds());
    }

    private void drawGridLine(int left, double share, String label, String colour) {
        double y = bottomY - CHART_HEIGHT * share;
        appendSvgElement("<path d='M%d %.1f h%d' stroke='%s'/>", left, y, CHART_WIDTH, colour);
        appendSvgElement("<text x='%d' y='%.1f' text-anchor='end'>%s</text>", left - 6, y + 4, label);
    }

    private void drawDot(double x, double y, String colour, boolean filled) {
        appendSvgElement(
                "<circle cx='%.1f' cy='%.1f' r='3' stroke='%s' fill='%s'/>", x, y, colour, filled ? colour : "none");
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void appendSvgElement(String format, Object... values) {
        shapes.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
