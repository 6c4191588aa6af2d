package dev.refundfence.model;

import java.util.Locale;

/** How an exchange with the provider ended, for the worker that made it. */
public enum CallOutcome {
    /** Nothing was heard yet. */
    NONE,
    /** Surely never reached the provider, as far as this execution knows. */
    NOT_SENT,
    /** Turned away unprocessed, with a Retry-After. */
    THROTTLED,
    UNKNOWN,
    SUCCEEDED,
    /** Succeeded under a second id: the provider executed again what had failed under the first. */
    SUCCEEDED_ANEW,
    PENDING,
    FAILED,
    DECLINED,
    NOT_FOUND;

    static final CallOutcome[] ALL = values();

    /** Whether the provider said it, so that it is an observation. */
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
