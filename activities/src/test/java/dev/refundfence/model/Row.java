package dev.refundfence.model;

/** One row of {@code refund_attempts}. */
final class Row {
    int claimId;
    ClaimKind kind = ClaimKind.SEND;
    boolean called;
    /** This look-up was begun after max_in_flight had passed since the last begun send. */
    boolean landed;

    CallOutcome heard = CallOutcome.NONE;
    /** Begin-call refused for a reason that only a look-up or the evidence can settle. */
    boolean needsLookUp;
    /** By a write; a claim that was taken over never ends so. */
    boolean ended;
    /** Only scripts ask, so a packed state does not keep it. */
    String endedAs = "";

    void code(Codec codec) {
        claimId = codec.bits(claimId, 3);
        kind = codec.word(kind, ClaimKind.ALL);
        called = codec.flag(called);
        landed = codec.flag(landed);
        heard = codec.word(heard, CallOutcome.ALL);
        needsLookUp = codec.flag(needsLookUp);
        ended = codec.flag(ended);
    }

    void clear() {
        claimId = 0;
        kind = ClaimKind.SEND;
        called = false;
        landed = false;
        heard = CallOutcome.NONE;
        needsLookUp = false;
        ended = false;
    }

    /** A begun send that is not known never to have reached the provider. */
    boolean isOpenSend() {
        return kind == ClaimKind.SEND && called && !heard.isUnsent();
    }

    /** What its call came to, as {@code RefundHistory.lastOutcome} reads it. */
    CallOutcome outcome() {
        if (!called) {
            return needsLookUp ? CallOutcome.UNKNOWN : CallOutcome.NOT_SENT;
        }
        if (heard.isUnsent()) {
            return CallOutcome.NOT_SENT;
        }
        return heard == CallOutcome.NONE ? CallOutcome.UNKNOWN : heard;
    }
}
