package dev.refundfence.engine.model;

import java.util.Locale;

/** How a call to the provider ended, as seen by the worker that made it. */
public enum CallOutcome {
    /** No result yet. */
    NONE,
    /** The request certainly did not reach the provider. */
    NOT_SENT,
    /** Rejected unprocessed, with a Retry-After. */
    THROTTLED,
    UNKNOWN,
    SUCCEEDED,
    /** Succeeded under a second refund id: the provider executed a failed refund again. */
    SUCCEEDED_ANEW,
    PENDING,
    FAILED,
    DECLINED,
    NOT_FOUND;

    static final CallOutcome[] ALL = values();

    /** Whether this is a response about the refund, which is stored as an observation. */
    public boolean isEvidence() {
        return compareTo(UNKNOWN) > 0;
    }

    boolean isUnsent() {
        return this == NOT_SENT || this == THROTTLED;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
