package dev.refundfence.app.desk.provider;

import dev.refundfence.engine.report.BacklogCounts.HourlyCalls;
import java.util.List;
import java.util.stream.Stream;

/**
 * A chart of the refund requests sent to one provider in the last 24 hours, as stacked SVG bars. Templates call the public methods.
 *
 * @param hours the counts of the hours in which something was sent
 */
record SendsChart(List<HourlyCalls> hours) {

    private static final int HOURS = 24;
    private static final int WIDTH_PER_HOUR = 10;
    private static final double HEIGHT = 40;

    /**
     * A rectangle that stands on the x axis. An hour's bars overlap, the tallest at the back, and so look stacked.
     * {@code kind} is its CSS class.
     */
    record Bar(String kind, int x, double y, double height, HourlyCalls hour) {}

    public List<Bar> bars() {
        return hours.stream()
                .flatMap(hour -> Stream.of(
                        bar("sent", hour, hour.sent()),
                        bar("unknown", hour, hour.unknown() + hour.failed()),
                        bar("failed", hour, hour.failed())))
                .filter(bar -> bar.height() > 0)
                .toList();
    }

    // A bar is at least one unit high, so that one failure among thousands of sends still shows.
    private Bar bar(String kind, HourlyCalls hour, int count) {
        double height = count == 0 ? 0 : Math.max(1, HEIGHT * count / most());
        return new Bar(kind, (HOURS - 1 - hour.hoursAgo()) * WIDTH_PER_HOUR, HEIGHT - height, height, hour);
    }

    public int most() {
        return hours.stream().mapToInt(HourlyCalls::sent).max().orElse(0);
    }

    public int sent() {
        return hours.stream().mapToInt(HourlyCalls::sent).sum();
    }

    public int unknown() {
        return hours.stream().mapToInt(HourlyCalls::unknown).sum();
    }

    public int failed() {
        return hours.stream().mapToInt(HourlyCalls::failed).sum();
    }
}
