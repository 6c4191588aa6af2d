package dev.refundfence.engine.model;

import dev.refundfence.engine.types.Resolution;
import dev.refundfence.refund.RefundState;
import org.jspecify.annotations.Nullable;

/** One database transaction with its arguments. Small numbers stand for the random claim ids. */
public sealed interface Operation {

    /** Claims the refund. */
    record Claim(int claim) implements Operation {}

    /** Begin-call for this claim. */
    record Begin(Holder holder) implements Operation {}

    /** Stores a call result. An unknown result is recorded on the attempt but is no observation. */
    record StoreResult(Holder holder, CallOutcome outcome) implements Operation {}

    /** A holder's write with the decision that it takes. */
    record Write(Holder holder, WriteDecision decision) implements Operation {}

    /** An operator reads the refund, which has this version. */
    record Look(Version version) implements Operation {}

    /**
     * An operator's resolution.
     *
     * @param version of an earlier {@link Look}; null if the operator looks just before deciding
     * @param anew whether it names the provider's second refund
     */
    record Resolve(@Nullable Version version, Resolution resolution, boolean anew) implements Operation {}

    /** A customer's cancellation. */
    record Cancel() implements Operation {}

    /** Stores an authenticated webhook. */
    record StoreEvent(Event event) implements Operation {}

    /** Lets time pass. This is not a transaction. */
    record Pass(Time time) implements Operation {}

    /** A fence and the kind of its claim. */
    record Holder(int attempt, int claim, ClaimKind kind) {}

    /** Stands for the digest of what an operator saw. */
    record Version(RefundState state, int attempt, int observations, boolean paidAnotherWay) {}

    /** The periods that can end. */
    enum Time {
        LEASE,
        FLIGHT,
        KEY,
        /** The time in which a claim may begin its call. */
        CLAIM,
        RETRY_AFTER
    }
}
