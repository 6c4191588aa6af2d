package dev.refundfence.model;

import dev.refundfence.refund.RefundState;

/** One executor of the workflow's steps. All that it knows is here and is gone when it crashes. */
final class Worker {

    /** The next thing that it does. */
    enum Phase {
        IDLE,
        /** Has a claim id and must ask with it again: its COMMIT was not answered, or its workflow task runs again. */
        UNCERTAIN,
        /** Holds a claim and has not asked to begin the call. */
        HOLDING,
        /** Got {@code Begun}; the request has not reached the provider. */
        CALLING,
        /** Heard the answer and has not stored it. */
        HEARD,
        TO_WRITE,
        /** Has read the evidence and waits for the lock: only without that guard. */
        TO_LOCK,
        /** Wrote the first half of a completion that is not one transaction: only without that guard. */
        TO_BOOK
    }

    private static final Phase[] PHASES = Phase.values();
    static final RefundState[] STATES = RefundState.values();

    private static final Worker BLANK = new Worker();

    Phase phase = Phase.IDLE;
    int attempt;
    int claimId;
    ClaimKind kind = ClaimKind.SEND;
    CallOutcome answer = CallOutcome.NONE;
    /** What it decided before it had the lock, and on which unread evidence. */
    WriteDecision resolve = WriteDecision.COMPLETE;

    int judged;
    /** More than the slack has passed since begin-call: it sends nothing any more. */
    boolean stalled;

    void code(Codec codec) {
        phase = codec.word(phase, PHASES);
        if (phase == Phase.IDLE) {
            forget();
            return;
        }
        attempt = codec.bits(attempt, 3);
        claimId = codec.bits(claimId, 3);
        kind = codec.word(kind, ClaimKind.ALL);
        answer = codec.word(answer, CallOutcome.ALL);
        resolve = codec.word(resolve, WriteDecision.ALL);
        judged = codec.bits(judged, World.ATTEMPTS + Event.ALL.length);
        stalled = codec.flag(stalled);
    }

    /** All fields as one number, by which two workers are put into order. */
    long rank(Codec codec) {
        codec.startWriting();
        code(codec);
        return codec.words()[0];
    }

    void copy(Worker other) {
        phase = other.phase;
        attempt = other.attempt;
        claimId = other.claimId;
        kind = other.kind;
        answer = other.answer;
        resolve = other.resolve;
        judged = other.judged;
        stalled = other.stalled;
    }

    void forget() {
        copy(BLANK);
    }

    void holds(int newAttempt, int newClaimId, ClaimKind newKind) {
        forget();
        phase = Phase.HOLDING;
        attempt = newAttempt;
        claimId = newClaimId;
        kind = newKind;
    }

    Operation.Holder holder() {
        return new Operation.Holder(attempt, claimId, kind);
    }

    /** Its workflow task runs from the beginning, and makes the same claim id. */
    void startsAgain() {
        holds(attempt, claimId, kind);
        phase = Phase.UNCERTAIN;
    }

    /** What the provider said must be stored before anything acts on it; a silence has nothing to store. */
    void hears(CallOutcome heard) {
        goesToWrite();
        if (heard != CallOutcome.UNKNOWN) {
            answer = heard;
            phase = Phase.HEARD;
        }
    }

    /** The write is told nothing but the fence. */
    void goesToWrite() {
        answer = CallOutcome.NONE;
        stalled = false;
        phase = Phase.TO_WRITE;
    }
}
