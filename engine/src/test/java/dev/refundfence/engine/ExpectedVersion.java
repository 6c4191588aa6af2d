package dev.refundfence.engine;

import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.RefundState;

/** A refund's row id, and its state and attempt at some moment. */
public record ExpectedVersion(long jobId, RefundState state, Attempt attempt) {}
