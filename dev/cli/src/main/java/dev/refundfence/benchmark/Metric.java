package dev.refundfence.benchmark;

import java.util.Locale;

/** What the benchmark measures for each design: the rows of its table, in order. */
enum Metric {
    THROUGHPUT("refunds per second", 1),
    REFUNDS_PER_ROUND("refunds per round", 0),
    LATENCY_P50("p50 latency at 5 per second, ms", 0),
    LATENCY_P99("p99 latency at 5 per second, ms", 0),
    TOTAL_CPU("CPU ms per refund", 1),
    WORKER_CPU("- application", 1),
    COMPILER_CPU("- (of that, its JIT compiler)", 1),
    DATABASE_CPU("- database", 1),
    TEMPORAL_CPU("- Temporal", 1),
    LOAD_GENERATOR_CPU("load and provider, CPU ms per refund", 1),
    IDLE_CONTENDERS_CPU("idle designs, % of one core", 0),
    COMMITS("commits per refund", 1),
    SQL_STATEMENTS("statements per refund", 1),
    HISTORY_EVENTS("history events per refund", 1),
    BILLABLE_ACTIONS("billable actions per refund", 1),
    CALLS_IN_FLIGHT("calls in flight at kill -9", 0),
    SUCCEEDED_AFTER_KILL("- refunds succeeded afterwards", 0),
    PAID_AGAIN("- paid again", 0),
    DUPLICATES_PER_THOUSAND_CALLS("duplicates per 1,000 calls in flight", 0);

    final String title;
    private final int decimals;

    Metric(String title, int decimals) {
        this.title = title;
        this.decimals = decimals;
    }

    String format(double value) {
        return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }
}
