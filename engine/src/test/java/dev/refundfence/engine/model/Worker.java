package dev.refundfence.engine.model;

import dev.refundfence.refund.RefundState;

/** One execution of the workflow's steps. Its memory is lost in a crash. */
final class Worker {

    /** Determines the worker's next step. */
    enum Phase {
        IDLE,
        /** Must repeat its claim with the same id: the COMMIT was not acknowledged, or its workflow task runs again. */
        UNCERTAIN,
        /** Holds a claim and has not run begin-call. */
        HOLDING,
        /** Got {@code Begun}; the request has not reached the provider. */
        CALLING,
        /** Has a call result that is not stored yet. */
        HAS_RESULT,
        TO_WRITE,
        /** Has read the evidence and waits for the lock. Occurs only without {@link Guard#LOCK_THEN_READ}. */
        TO_LOCK,
        /** Has completed the refund but not booked it. Occurs only without {@link Guard#BOOKS_IN_ONE_TRANSACTION}. */
        TO_BOOK
    }

    private static final Phase[] PHASES = Phase.values();
    static final RefundState[] STATES = RefundState.values();

    private static final Worker BLANK = new Worker();

    Phase phase = Phase.IDLE;
    int attempt;
    int claimId;
    ClaimKind kind = ClaimKind.SEND;
    CallOutcome outcome = CallOutcome.NONE;
    /** The decision taken before the lock, and the unread evidence that it was based on. */
    WriteDecision decision = WriteDecision.COMPLETE;

    int evaluated;
    /** More than the slack has passed since begin-call, so it will not send. */
    boolean stalled;

    void code(Codec codec) {
        phase = codec.constant(phase, PHASES);
        if (phase == Phase.IDLE) {
            forget();
            return;
        }
        attempt = codec.bits(attempt, 3);
        claimId = codec.bits(claimId, 3);
        kind = codec.constant(kind, ClaimKind.ALL);
        outcome = codec.constant(outcome, CallOutcome.ALL);
        decision = codec.constant(decision, WriteDecision.ALL);
        evaluated = codec.bits(evaluated, World.ATTEMPTS + Event.ALL.length);
        stalled = codec.flag(stalled);
    }

    /** All fields packed into one number, used to order the two workers. */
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
        outcome = other.outcome;
        decision = other.decision;
        evaluated = other.evaluated;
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

    /** Restarts its workflow task, which generates the same claim id. */
    void startsAgain() {
        holds(attempt, claimId, kind);
        phase = Phase.UNCERTAIN;
    }

    /** Takes a call result, which must be stored before the write. An unknown result needs no storing. */
    void receives(CallOutcome received) {
        goesToWrite();
        if (received != CallOutcome.UNKNOWN) {
            outcome = received;
            phase = Phase.HAS_RESULT;
        }
    }

    /** The write receives only the fence, so the call result is dropped. */
    void goesToWrite() {
        outcome = CallOutcome.NONE;
        stalled = false;
        phase = Phase.TO_WRITE;
    }
}
