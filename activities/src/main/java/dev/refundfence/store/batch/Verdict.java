package dev.refundfence.store.batch;

import dev.refundfence.core.Worded;
import dev.refundfence.schema.tables.records.BatchVerdictsRecord;

/** What the check made of a line. The acceptance can still turn a payable line into {@code KNOWN} or {@code REFUSED}. */
public enum Verdict implements Worded {
    /** It will be paid. */
    READY,
    /** It will be paid, but its payment already has a refund, an outside outflow or a line in another open batch of this amount, as after a repeated run. */
    LOOKS_REPEATED,
    /** A refund of this payment and amount already has its key. The batch leaves that refund as it is, even if it was cancelled. */
    KNOWN,
    /** An earlier line of the file has the same key and values, and stands for both. */
    DUPLICATE,
    /** It will not be paid; its message has the fix. */
    REFUSED;

    /** Whether the line becomes a refund of the batch. */
    public boolean pays() {
        return this == READY || this == LOOKS_REPEATED;
    }

    static Verdict of(BatchVerdictsRecord row) {
        return Worded.parse(Verdict.class, row.getVerdict());
    }
}
