package dev.refundfence.engine.model;

import dev.refundfence.refund.RefundState;

/** The refund's row, its payment's row and its outflows. */
final class Job {
    RefundState state = RefundState.READY;
    ClaimKind next = ClaimKind.SEND;
    int attempt;
    /** 0 means NULL. */
    int claimId;

    boolean leaseOver;
    /** Whether max_in_flight has passed since the last send's {@code called_at}. */
    boolean maxInFlightOver;
    /** The key's age since {@code first_sent_at}: 0 young, 1 close to expiry, 2 possibly forgotten by the provider. */
    int keyAge;
    /** Reserved and booked amounts, in multiples of this refund. {@code booked} is offset by 1, so that a wrong reversal shows. */
    int reserved = 1;

    int booked = 1;
    FirstOutflow first = FirstOutflow.NONE;
    /** Whether the provider's second refund has an outflow, which is always confirmed. */
    boolean second;
    /** Whether operators recorded a transfer in place of this refund. */
    boolean paidAnotherWay;
    /** Whether the booked id is the provider's second refund id. */
    boolean bookedAnew;
    /** Whether the claim is too old to begin a call. */
    boolean claimOld;

    Due due = Due.NOW;
    /** {@code not_before} lies in the future. */
    boolean notBefore;
    /** Not a column: whether a Retry-After that a write has read is still running. Closing or an operator's resolution clears it. */
    boolean retryAfter;

    void code(Codec codec) {
        state = codec.constant(state, Worker.STATES);
        next = codec.constant(next, ClaimKind.ALL);
        attempt = codec.bits(attempt, 3);
        claimId = codec.bits(claimId, 3);
        leaseOver = codec.flag(leaseOver);
        maxInFlightOver = codec.flag(maxInFlightOver);
        keyAge = codec.bits(keyAge, 2);
        reserved = codec.bits(reserved, 1);
        booked = codec.bits(booked, 2);
        first = codec.constant(first, FirstOutflow.ALL);
        second = codec.flag(second);
        paidAnotherWay = codec.flag(paidAnotherWay);
        bookedAnew = codec.flag(bookedAnew);
        claimOld = codec.flag(claimOld);
        due = codec.constant(due, Due.ALL);
        notBefore = codec.flag(notBefore);
        retryAfter = codec.flag(retryAfter);
    }

    /** The refunded amount in the payment's row: 0 or 1, unless a booking was made or reversed twice. */
    int refunded() {
        return booked - 1;
    }

    boolean hasCountingOutflow() {
        return first.counts() || second;
    }

    /** Whether the booked refund has failed and the provider's second one has paid instead. */
    boolean isBookingReplaced() {
        return state == RefundState.SUCCEEDED && !bookedAnew && first == FirstOutflow.FAILED && second;
    }

    /** Whether it is closed and its confirmed outflows differ from what its caller heard. */
    boolean isCase() {
        boolean confirmed = first == FirstOutflow.CONFIRMED;
        return state == RefundState.SUCCEEDED
                ? (bookedAnew ? confirmed : second)
                : state.isClosed() && (confirmed || second);
    }

    /** Whether a claim would be granted now. */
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
