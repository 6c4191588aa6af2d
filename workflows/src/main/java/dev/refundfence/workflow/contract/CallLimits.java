package dev.refundfence.workflow.contract;

import java.time.Duration;

/** The time limits of a call. */
public final class CallLimits {
    /** A call begins this soon after its claim or not at all, so that a stalled worker cannot save up a burst. */
    public static final Duration BEGIN_WITHIN = Duration.ofSeconds(5);

    /** After this the workflow goes on without the call's answer. */
    public static final Duration START_TO_CLOSE = Duration.ofSeconds(60);

    /** The longest lease that may be configured: a call ends within its lease, and storing the reply may take 20 s more. */
    public static final Duration LONGEST_LEASE = START_TO_CLOSE.minusSeconds(25);

    private CallLimits() {}
}
