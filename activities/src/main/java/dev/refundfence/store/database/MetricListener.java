package dev.refundfence.store.database;

/** Hears what becomes of refunds, to count it. Called after the transaction, by many threads at once. */
@FunctionalInterface
public interface MetricListener {

    /** Whatever this throws is logged and stops nothing: who counts must not be able to break a refund. */
    void hear(MetricEvent news);
}
