package dev.refundfence.refund;

/**
 * The optimistic lock for a write without a claim. If state and attempt still match, the refund has not changed: leaving a state
 * and returning to it needs a claim, and every claim increments the attempt.
 */
public record ExpectedVersion(long jobId, RefundState state, Attempt attempt) {}
