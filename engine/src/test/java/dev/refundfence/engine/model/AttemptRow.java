package dev.refundfence.engine.model;

/** One row of {@code refund_attempts}. */
final class AttemptRow {
    int claimId;
    ClaimKind kind = ClaimKind.SEND;
    boolean called;
    /** Whether this lookup began after max_in_flight had passed since the last send. */
    boolean afterMaxInFlight;

    /** Whether max_in_flight has passed since this send began. Kept only where an operator acts. */
    boolean outOfFlight;
    /** Whether a lookup began after that. */
    boolean lookedUpSince;

    CallOutcome result = CallOutcome.NONE;
    /** Begin-call rejected for a reason that only a lookup or the evidence can settle. */
    boolean needsLookup;
    /** Whether a write ended the claim. Stays false after a takeover. */
    boolean ended;
    /** Used by scripts only, so it is not part of the packed state. */
    String endedAs = "";

    void code(Codec codec) {
        claimId = codec.bits(claimId, 3);
        kind = codec.constant(kind, ClaimKind.ALL);
        called = codec.flag(called);
        afterMaxInFlight = codec.flag(afterMaxInFlight);
        outOfFlight = codec.flag(outOfFlight);
        lookedUpSince = codec.flag(lookedUpSince);
        result = codec.constant(result, CallOutcome.ALL);
        needsLookup = codec.flag(needsLookup);
        ended = codec.flag(ended);
    }

    void clear() {
        claimId = 0;
        kind = ClaimKind.SEND;
        called = false;
        afterMaxInFlight = false;
        outOfFlight = false;
        lookedUpSince = false;
        result = CallOutcome.NONE;
        needsLookup = false;
        ended = false;
    }

    /** Whether this is a begun send that may have reached the provider. */
    boolean isOpenSend() {
        return kind == ClaimKind.SEND && called && !result.isUnsent();
    }

    /** Whether this send may have reached the provider and has no response. */
    boolean isUnanswered() {
        return isOpenSend() && result == CallOutcome.NONE;
    }

    /** The call's outcome, as {@code RefundHistory.outcomeOfNewestClaim} reads it. */
    CallOutcome outcome() {
        if (!called) {
            return needsLookup ? CallOutcome.UNKNOWN : CallOutcome.NOT_SENT;
        }
        if (result.isUnsent()) {
            return CallOutcome.NOT_SENT;
        }
        return result == CallOutcome.NONE ? CallOutcome.UNKNOWN : result;
    }
}
