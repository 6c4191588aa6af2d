package dev.refundfence.benchmark;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The measured values of one metric. While there are none, every statistic is NaN. */
final class Samples {
    private final List<Double> sorted = new ArrayList<>();

    /** NaN stands for what could not be measured, and is left out. */
    void add(double value) {
        if (!Double.isNaN(value)) {
            sorted.add(value);
            Collections.sort(sorted);
        }
    }

    double median() {
        return sorted.isEmpty()
                ? Double.NaN
                : (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
    }

    /** The nearest-rank percentile, which is always one of the measured values. */
    double percentile(int percent) {
        return sorted.isEmpty() ? Double.NaN : sorted.get(Math.max(0, Math.ceilDiv(percent * sorted.size(), 100) - 1));
    }

    /** Formats the median, followed by the lowest and highest value if they differ, as in {@code 12.5 (11.0-14.2)}. */
    String format(Metric metric) {
        String least = metric.format(percentile(0));
        String most = metric.format(percentile(100));
        return metric.format(median()) + (least.equals(most) ? "" : " (" + least + "-" + most + ")");
    }
}
