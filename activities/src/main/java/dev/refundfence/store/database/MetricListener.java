package dev.refundfence.store.database;

/** Receives events for the metrics. Called outside transactions, by many threads at once. */
@FunctionalInterface
public interface MetricListener {

    /** Exceptions are logged and ignored, so that metrics cannot break a refund. */
    void onEvent(MetricEvent event);
}
