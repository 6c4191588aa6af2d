package dev.refundfence.model;

/** What {@code next_run_at} says. A backoff may end at any time, so it counts as now. */
public enum Due {
    NOW,
    AFTER_RETRY_AFTER,
    NEVER;

    static final Due[] ALL = values();
}
