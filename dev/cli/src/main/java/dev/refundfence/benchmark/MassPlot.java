package dev.refundfence.benchmark;

import dev.refundfence.benchmark.MassReport.MeasuredPeriod;
import dev.refundfence.benchmark.MassReport.Probe;
import dev.refundfence.benchmark.MassReport.ProbeKind;
import java.util.Locale;
import java.util.Map;

/**
 * Draws a mass refund as SVG. Each design gets two charts: the provider's requests a second on the left, and on the right
 * how long each probe (a single refund or a return, timed during the burst) had to wait.
 */
final class MassPlot {
    private static final int LEFT = 50;
    private static final int RIGHT = 490;
    private static final int WIDTH = 370;
    private static final int HEIGHT = 160;
    private static final int ROW_HEIGHT = 240;

    // The calls' axis ends at this multiple of the limit. The waits' axis is logarithmic, from 0.1 to 1,000 seconds.
    private static final int MAX_LIMIT_MULTIPLE = 3;
    private static final int DECADES = 4;

    private final StringBuilder shapes = new StringBuilder();
    private final int limit;
    private int bottom = HEIGHT + 50 - ROW_HEIGHT;

    private MassPlot(int limit) {
        this.limit = limit;
    }

    /** {@code limit} is in requests a second. */
    static String svg(Map<Design, MeasuredPeriod> windows, int limit) {
        MassPlot plot = new MassPlot(limit);
        windows.forEach((design, window) -> {
            plot.bottom += ROW_HEIGHT;
            plot.drawCalls(design, window);
            plot.drawWaits(window);
        });
        plot.drawLegend();
        return String.format(Locale.ROOT, """
                <svg xmlns='http://www.w3.org/2000/svg' width='880' height='%d' font-family='sans-serif' font-size='12'>
                <rect width='100%%' height='100%%' fill='white'/>
                %s</svg>
                """, plot.bottom + 66, plot.shapes);
    }

    private void drawCalls(Design design, MeasuredPeriod window) {
        drawFrame(LEFT, design.title + ": requests a second at the provider (limit " + limit + ")", window);
        int[] counts = new int[window.seconds()];
        window.calls().forEach(time -> counts[time.intValue()]++);
        double width = (double) WIDTH / counts.length;
        for (int second = 0; second < counts.length; second++) {
            double height = HEIGHT * Math.min(1, (double) counts[second] / (MAX_LIMIT_MULTIPLE * limit));
            draw(
                    "<rect x='%.1f' y='%.1f' width='%.1f' height='%.1f' fill='#afb8c1'/>",
                    LEFT + second * width, bottom - height, width, height);
        }
        for (int times = 0; times <= MAX_LIMIT_MULTIPLE; times++) {
            gridLine(LEFT, (double) times / MAX_LIMIT_MULTIPLE, "" + times * limit, times == 1 ? "#cf222e" : "#d0d7de");
        }
    }

    private void drawWaits(MeasuredPeriod window) {
        drawFrame(RIGHT, "seconds waited, by the time of the request", window);
        for (int decade = 0; decade <= DECADES; decade++) {
            String label = decade == 0 ? "0.1" : "1" + "0".repeat(decade - 1);
            gridLine(RIGHT, (double) decade / DECADES, label, "#d0d7de");
        }
        for (Probe probe : window.probes()) {
            double share = Math.clamp(Math.log10(10 * probe.waitedSeconds()) / DECADES, 0, 1);
            dot(
                    RIGHT + WIDTH * probe.startSecond() / window.seconds(),
                    bottom - HEIGHT * share,
                    probe.kind().colour,
                    probe.done());
        }
    }

    private void drawLegend() {
        int x = LEFT;
        for (ProbeKind kind : ProbeKind.values()) {
            dot(x, bottom + 44, kind.colour, true);
            draw("<text x='%d' y='%d'>%s</text>", x + 10, bottom + 48, kind.title);
            x += 210;
        }
        dot(x, bottom + 44, "black", false);
        draw("<text x='%d' y='%d'>still waiting at the end</text>", x + 10, bottom + 48);
    }

    private void drawFrame(int left, String title, MeasuredPeriod window) {
        draw("<text x='%d' y='%d' font-weight='bold'>%s</text>", left, bottom - HEIGHT - 14, title);
        draw("<text x='%d' y='%d'>0 s</text>", left, bottom + 16);
        draw("<text x='%d' y='%d' text-anchor='end'>%d s</text>", left + WIDTH, bottom + 16, window.seconds());
    }

    private void gridLine(int left, double share, String label, String colour) {
        double y = bottom - HEIGHT * share;
        draw("<path d='M%d %.1f h%d' stroke='%s'/>", left, y, WIDTH, colour);
        draw("<text x='%d' y='%.1f' text-anchor='end'>%s</text>", left - 6, y + 4, label);
    }

    private void dot(double x, double y, String colour, boolean filled) {
        draw("<circle cx='%.1f' cy='%.1f' r='3' stroke='%s' fill='%s'/>", x, y, colour, filled ? colour : "none");
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void draw(String format, Object... values) {
        shapes.append(String.format(Locale.ROOT, format, values)).append('\n');
    }
}
