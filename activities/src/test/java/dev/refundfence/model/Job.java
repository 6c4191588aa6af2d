package dev.refundfence.model;

import dev.refundfence.refund.RefundState;

/** The refund's row, its payment's row and its business rows. */
final class Job {
    RefundState state = RefundState.READY;
    ClaimKind next = ClaimKind.SEND;
    int attempt;
    /** 0 is null. */
    int claimId;

    boolean leaseOver;
    /** The last begun send's {@code called_at} + max_in_flight has passed. */
    boolean flightOver;
    /** Since {@code first_sent_at}: 0 young, 1 within the margin of the key's life, 2 the provider may have forgotten the key. */
    int keyAge;
    /** What is reserved and what is booked as refunded, in amounts of this refund; booked starts at 1 so that it can go wrong. */
    int reserved = 1;

    int booked = 1;
    int businessRows;
    boolean alerted;
    /** The provider's second refund id is the one that is booked. */
    boolean bookedAnew;
    /** The claim is older than a call may begin. */
    boolean claimOld;

    Due due = Due.NOW;
    /** {@code not_before} lies in the future. */
    boolean notBefore;
    /** No column: a Retry-After that a write has seen is still running. Closing, and a person's order, overrule it. */
    boolean retryAfter;

    void code(Codec codec) {
        state = codec.word(state, Worker.STATES);
        next = codec.word(next, ClaimKind.ALL);
        attempt = codec.bits(attempt, 3);
        claimId = codec.bits(claimId, 3);
        leaseOver = codec.flag(leaseOver);
        flightOver = codec.flag(flightOver);
        keyAge = codec.bits(keyAge, 2);
        reserved = codec.bits(reserved, 1);
        booked = codec.bits(booked, 2);
        businessRows = codec.bits(businessRows, 2);
        alerted = codec.flag(alerted);
        bookedAnew = codec.flag(bookedAnew);
        claimOld = codec.flag(claimOld);
        due = codec.word(due, Due.ALL);
        notBefore = codec.flag(notBefore);
        retryAfter = codec.flag(retryAfter);
    }

    /** What the payment's row says is refunded: 0 or 1, unless a booking was made or undone twice. */
    int refunded() {
        return booked - 1;
    }

    /** Whether a claim would be given now. */
    boolean isClaimable() {
        return claimId == 0 ? due == Due.NOW : leaseOver;
    }

    void enter(RefundState newState) {
        state = newState;
        due = newState == RefundState.READY ? Due.NOW : Due.NEVER;
        if (newState.isClosed()) {
            notBefore = false;
            retryAfter = false;
        }
    }
}
