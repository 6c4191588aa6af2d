package dev.refundfence.engine;

import dev.refundfence.refund.Attempt;
import dev.refundfence.refund.RefundState;

/** A refund's row ID, with its state and attempt number at one moment. */
public record ExpectedVersion(long jobId, RefundState state, Attempt attempt) {}
