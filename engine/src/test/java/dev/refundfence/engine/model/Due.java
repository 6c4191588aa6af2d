package dev.refundfence.engine.model;

/** The modelled value of {@code next_run_at}. A backoff may end at any time, so it counts as {@link #NOW}. */
public enum Due {
    NOW,
    AFTER_RETRY_AFTER,
    NEVER;

    static final Due[] ALL = values();
}
