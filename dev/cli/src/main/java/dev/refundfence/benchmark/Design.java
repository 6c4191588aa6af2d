package dev.refundfence.benchmark;

import java.util.Locale;

/** The designs of a refund processor that the benchmark compares. */
enum Design {
    PRODUCT("Refund Fence"),
    NAIVE("naive workflow"),
    LOCAL("naive, local activities"),
    BARE("bare loop");

    final String title;

    Design(String title) {
        this.title = title;
    }

    /** Its name on the command line, and that of its schema and its log. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
