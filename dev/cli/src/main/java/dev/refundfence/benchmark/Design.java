package dev.refundfence.benchmark;

import java.util.Locale;

/** The designs of a refund processor that the benchmark compares. */
enum Design {
    PRODUCT("Refund Fence"),
    /** A Temporal workflow of three activities with default retries; see {@link NaiveWorkflow}. */
    NAIVE("naive workflow"),
    /** The same workflow as {@link #NAIVE}, with local activities. */
    LOCAL("naive, local activities");

    final String title;

    Design(String title) {
        this.title = title;
    }

    /** The design's name on the command line, which also names its database schema and its log folder. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
