package dev.refundfence.engine.race;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.ExpectedVersion;
import dev.refundfence.engine.StoreFixture;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.refund.rules.Decision.Explanation;
import dev.refundfence.engine.review.Resolutions;
import dev.refundfence.engine.review.rules.Proposal;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.provider.ProviderOutcome.NotFound;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.util.Locale;

/** The refund's state at the start of a race. The first step is always possible in it. */
enum RaceStart {
    /** Accepted, due for its first send, never claimed. */
    READY,
    /** Claim 1 gave it back, surely without a call; due for a send. */
    GIVEN_BACK,
    /** Claim 1 holds it for a send that was not begun. */
    HELD,
    /** As held, and the lease is over. */
    HELD_TOO_LONG,
    /** Claim 1 holds it and has begun its send; no result is stored. */
    SENDING,
    /** The send of claim 1 has no result, and a lookup is due. */
    UNANSWERED,
    /** As sending, and then claim 2 took it over for a lookup that was not begun. */
    TAKEN_OVER,
    /** As taken over, and the lookup was begun, so that two calls are without an answer. */
    LOOKING_UP,
    /** As looking up, and the lookup's response is stored but not evaluated. */
    LOOKED_UP,
    /** As looked up, and the lease of claim 2 is over. */
    LOOKED_UP_TOO_LONG,
    /** Claim 1 was lost before its send; claim 2 looked up without a result, and a send is due. */
    NEVER_SENT,
    /** Claim 1 sent it two hours ago and claim 2 moved it to review; a resolution was proposed. */
    REVIEW,
    /** As review, and evidence took it out of there while the proposal waits; due for a lookup. */
    REOPENED,
    /** As reopened, and claim 3 holds it for a lookup that was not begun. */
    RECLAIMED,
    /** As reclaimed, and the lease of claim 3 is over. */
    RECLAIMED_TOO_LONG,
    /** As review, of a refund that was never sent. */
    REVIEW_UNSENT;

    static RaceStart of(String words) {
        return valueOf(words.toUpperCase(Locale.ROOT).replace(' ', '_'));
    }

    /** Makes such a refund, of a payment of its own. */
    RaceScene in(StoreFixture store) {
        return RaceScene.of(store, made(store));
    }

    private long made(StoreFixture store) {
        return switch (this) {
            case READY -> store.accepted();
            case GIVEN_BACK -> givenBack(store, store.newClaim(), NextAction.SEND);
            case HELD -> store.newClaim().jobId();
            case HELD_TOO_LONG -> leaseIsOver(store, store.newClaim().jobId());
            case SENDING -> store.newStartedSend().jobId();
            case UNANSWERED -> givenBack(store, store.newStartedSend(), NextAction.RECONCILE);
            case TAKEN_OVER -> store.takeOver(store.newStartedSend()).jobId();
            case LOOKING_UP -> lookingUp(store).jobId();
            case LOOKED_UP -> lookedUp(store);
            case LOOKED_UP_TOO_LONG -> leaseIsOver(store, lookedUp(store));
            case NEVER_SENT -> neverSent(store);
            case REVIEW -> proposed(store, store.inReview()).jobId();
            case REOPENED -> reopened(store, store.inReview());
            case RECLAIMED -> store.claimed(reopened(store, store.inReview())).jobId();
            case RECLAIMED_TOO_LONG ->
                leaseIsOver(
                        store, store.claimed(reopened(store, store.inReview())).jobId());
            case REVIEW_UNSENT ->
                proposed(store, store.moveToReview(store.newClaim())).jobId();
        };
    }

    private static long leaseIsOver(StoreFixture store, long job) {
        store.rows.expireLease(job);
        return job;
    }

    private static long givenBack(StoreFixture store, Fence fence, NextAction next) {
        Explanation why = Explanation.because("for this test");
        store.write(fence, new Decision.Reschedule(next, Duration.ZERO, why));
        return fence.jobId();
    }

    private static Fence lookingUp(StoreFixture store) {
        Fence fence = store.takeOver(store.newStartedSend());
        store.begin(fence, NextAction.RECONCILE);
        return fence;
    }

    private static long lookedUp(StoreFixture store) {
        Fence fence = lookingUp(store);
        store.storeResponse(fence, NextAction.RECONCILE, new NotFound("by key"));
        return fence.jobId();
    }

    private static long neverSent(StoreFixture store) {
        Fence fence = store.takeOver(store.newClaim());
        store.begin(fence, NextAction.RECONCILE);
        return givenBack(store, fence, NextAction.SEND);
    }

    private static ExpectedVersion proposed(StoreFixture store, ExpectedVersion review) {
        // In bulk, even a small amount needs a second operator.
        store.resolutions.propose(
                Scope.ALL,
                store.proposal(review.jobId(), Resolution.CONFIRM_NOTHING_MOVED, Proposal.Details.NONE),
                Resolutions.DecisionMode.BULK);
        return review;
    }

    private static long reopened(StoreFixture store, ExpectedVersion review) {
        return store.reopened(proposed(store, review).jobId());
    }
}
