package dev.refundfence.engine.model;

import java.util.EnumSet;
import java.util.Set;

/**
 * The model's decision table. Where a decision depends on elapsed time (time limits, visibility delays), all of its results are possible at
 * any time.
 */
final class DecisionTable {
    private final Setting setting;

    DecisionTable(Setting setting) {
        this.setting = setting;
    }

    /** The decisions that the holder may take now. It uses an unstored call result only if a guard is removed. */
    Set<WriteDecision> possibleDecisions(World world, Worker worker) {
        CallOutcome last =
                worker.outcome == CallOutcome.NONE ? world.rows[world.job.attempt].outcome() : worker.outcome;
        Evidence all = Evidence.stored(world);
        boolean failed = all.failed() || last == CallOutcome.FAILED;
        boolean anew = all.succeededAnew() || last == CallOutcome.SUCCEEDED_ANEW;
        boolean first = all.succeededFirst() || last == CallOutcome.SUCCEEDED || trustsHint(all);
        // Where a failed refund stays failed, its success was the earlier of the two.
        boolean cameBack = failed && !anew && !setting.contract().executesFailedAgain;
        if ((first || anew) && !cameBack) {
            // A failure refers to the provider's first refund only. Contradictory proofs go to review.
            return EnumSet.of(first && (failed || anew) ? WriteDecision.REVIEW : WriteDecision.COMPLETE);
        }
        if (failed) {
            return failed(world);
        }
        if (all.says(CallOutcome.PENDING) || last == CallOutcome.PENDING) {
            return lookUpOrReview();
        }
        Set<WriteDecision> possible = all.says(CallOutcome.DECLINED) || last == CallOutcome.DECLINED
                ? declined(world, last)
                : undecided(world, last);
        if (all.has(Event.SUCCESS_HINT)) {
            possible.addAll(lookUpOrReview());
        }
        return possible;
    }

    /** Another lookup, or review if the time limit has passed. */
    private static Set<WriteDecision> lookUpOrReview() {
        return EnumSet.of(WriteDecision.LOOK_UP_NEXT, WriteDecision.REVIEW);
    }

    /** False in the full protocol, where a hint only triggers a lookup. */
    private boolean trustsHint(Evidence all) {
        return !setting.keeps(Guard.HINT_IS_LOOKED_UP) && all.has(Event.SUCCESS_HINT);
    }

    /** Another open send may still reach a provider that executes failed refunds again. */
    private Set<WriteDecision> failed(World world) {
        boolean mayComeAgain = world.openSends() > 1
                && setting.contract().executesFailedAgain
                && !isFailureConfirmed(world)
                && setting.keeps(Guard.FAILED_WAITS);
        return mayComeAgain ? lookUpOrReview() : EnumSet.of(WriteDecision.FAIL);
    }

    /** Whether a lookup that began after max_in_flight had passed still reported the failure. */
    private boolean isFailureConfirmed(World world) {
        if (!setting.keeps(Guard.FAILED_LOOKS_AGAIN)) {
            return world.job.maxInFlightOver;
        }
        boolean afterMaxInFlight = false;
        // A send that began after such a lookup invalidates it.
        for (AttemptRow row : world.rows) {
            afterMaxInFlight = !row.isOpenSend()
                    && (afterMaxInFlight || (row.afterMaxInFlight && row.result == CallOutcome.FAILED));
        }
        return afterMaxInFlight;
    }

    /** A rejection applies only to its own request, unless the provider stores rejections. */
    private Set<WriteDecision> declined(World world, CallOutcome outcome) {
        boolean othersOpen = false;
        for (AttemptRow row : world.rows) {
            othersOpen |= row.isOpenSend() && row.result != CallOutcome.DECLINED;
        }
        boolean isFinal =
                !othersOpen || setting.contract().storesRejections || !setting.keeps(Guard.DECLINED_LOOKS_FOR_OTHERS);
        Set<WriteDecision> possible = isFinal ? EnumSet.of(WriteDecision.FAIL) : lookUpOrReview();
        // Any rejection may be temporary: go to review, or repeat the send that an operator asked for.
        if (world.isRejectedForNow(setting)) {
            possible.add(WriteDecision.REVIEW);
            if (world.job.next == ClaimKind.SEND) {
                possible.add(WriteDecision.SEND_NEXT);
            }
        }
        // After a temporary rejection, a not-found may lead to a resend that settles the other send.
        if (outcome == CallOutcome.NOT_SENT || (outcome == CallOutcome.NOT_FOUND && !isFinal)) {
            possible.addAll(undecided(world, outcome));
        }
        return possible;
    }

    /** No evidence shows the outcome, so the last call's result determines the next step. */
    private Set<WriteDecision> undecided(World world, CallOutcome last) {
        boolean send = world.job.next == ClaimKind.SEND;
        if (last == CallOutcome.NOT_FOUND) {
            return notFound(world);
        }
        if (last.isUnsent()) {
            return send ? EnumSet.of(WriteDecision.SEND_NEXT, WriteDecision.REVIEW) : lookUpOrReview();
        }
        if (send) {
            return EnumSet.of(WriteDecision.LOOK_UP_NEXT);
        }
        boolean maySendWithoutLookup = !setting.contract().hasLookup()
                && (world.openSends() == 0 || !setting.keeps(Guard.SILENCE_IS_NO_ANSWER));
        if (maySendWithoutLookup) {
            return EnumSet.of(WriteDecision.SEND_NEXT, WriteDecision.REVIEW);
        }
        Set<WriteDecision> possible = lookUpOrReview();
        // The resend is the only question that such a provider answers.
        if (!setting.contract().hasLookup() && setting.contract().mayResend && world.job.keyAge == 0) {
            possible.add(WriteDecision.SEND_NEXT);
        }
        return possible;
    }

    /** Not-found is no proof. With an open send, it allows a resend only if the contract does. */
    private Set<WriteDecision> notFound(World world) {
        // No send is open and the fence stops older holders from beginning one, so no request can be in flight.
        if (world.openSends() == 0) {
            return EnumSet.of(WriteDecision.SEND_NEXT);
        }
        boolean tooEarly = world.provider.hidden && setting.keeps(Guard.VISIBILITY_WINDOW);
        if (tooEarly) {
            return EnumSet.of(WriteDecision.LOOK_UP_NEXT);
        }
        boolean promised = setting.contract().mayResend || !setting.keeps(Guard.RESEND_BY_CONTRACT);
        boolean resend = promised && world.job.keyAge == 0;
        return EnumSet.of(WriteDecision.LOOK_UP_NEXT, resend ? WriteDecision.SEND_NEXT : WriteDecision.REVIEW);
    }
}
