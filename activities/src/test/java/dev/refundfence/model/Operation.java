package dev.refundfence.model;

import dev.refundfence.refund.RefundState;
import dev.refundfence.store.review.Resolution;

/**
 * What somebody asks of the database: one transaction, with all that it was told beforehand. Claims are numbers that stand for random
 * ids.
 */
public sealed interface Operation {

    /** Asks for the refund. */
    record Claim(int claim) implements Operation {}

    /** Asks to begin the call of this claim. */
    record Begin(Holder holder) implements Operation {}

    /** Stores what the call's own execution heard; of a silence only the word is kept. */
    record StoreResult(Holder holder, CallOutcome outcome) implements Operation {}

    /** A holder's write, and which of the possible decisions it takes. */
    record Write(Holder holder, WriteDecision decision) implements Operation {}

    /** A person's decision on what was seen. {@code anew}: it names the provider's second refund. */
    record Resolve(Version version, Resolution resolution, boolean anew) implements Operation {}

    /** A customer's cancel. */
    record Cancel() implements Operation {}

    /** An authentic message of the provider is stored. */
    record StoreEvent(Event event) implements Operation {}

    /** Time goes by: nobody's transaction. */
    record Pass(Time time) implements Operation {}

    /** A fence, and what its claim is for. */
    record Holder(int attempt, int claim, ClaimKind kind) {}

    /** What was seen of a refund. */
    record Version(RefundState state, int attempt) {}

    /** What may have passed. */
    enum Time {
        LEASE,
        FLIGHT,
        KEY,
        /** The time in which a claim may begin its call. */
        CLAIM,
        RETRY_AFTER
    }
}
