package dev.refundfence.model;

import dev.refundfence.refund.RefundState;
import java.util.EnumSet;
import java.util.Set;

/**
 * The table of decisions. Where a decision depends on how long something has gone on (budgets, visibility delays), all of its
 * results are possible at any time.
 */
final class Decide {
    private final Setting setting;

    Decide(Setting setting) {
        this.setting = setting;
    }

    /** What a holder may decide now. It brings an answer of its own only where a guard is taken away. */
    Set<WriteDecision> held(World world, Worker worker) {
        CallOutcome last = worker.answer == CallOutcome.NONE ? world.rows[world.job.attempt].outcome() : worker.answer;
        return world.job.state.isClosed() && setting.keeps(Guard.CLOSED_HAS_OWN_DECISIONS)
                ? closed(world, last)
                : open(world, last);
    }

    private Set<WriteDecision> open(World world, CallOutcome last) {
        Evidence all = Evidence.stored(world);
        boolean failed = all.failed() || last == CallOutcome.FAILED;
        boolean anew = all.succeededAnew() || last == CallOutcome.SUCCEEDED_ANEW;
        boolean first = all.succeededFirst() || last == CallOutcome.SUCCEEDED || believesHint(all);
        if (first || anew) {
            // A failure speaks of the first refund only. Proofs that contradict each other go to a person.
            return EnumSet.of(first && (failed || anew) ? WriteDecision.REVIEW : WriteDecision.COMPLETE);
        }
        if (failed) {
            return failed(world);
        }
        if (all.says(CallOutcome.PENDING) || last == CallOutcome.PENDING) {
            return askAgain();
        }
        Set<WriteDecision> possible = all.says(CallOutcome.DECLINED) || last == CallOutcome.DECLINED
                ? declined(world, last)
                : undecided(world, last);
        if (all.has(Event.SUCCESS_HINT)) {
            possible.addAll(askAgain());
        }
        return possible;
    }

    /** Another look-up, or a person when the time for that is used up. */
    private static Set<WriteDecision> askAgain() {
        return EnumSet.of(WriteDecision.LOOK_UP_NEXT, WriteDecision.REVIEW);
    }

    /** The protocol never does: a hint leads to a look-up, whose answer is the proof. */
    private boolean believesHint(Evidence all) {
        return !setting.keeps(Guard.HINT_IS_LOOKED_UP) && all.has(Event.SUCCESS_HINT);
    }

    /** Another begun send may still reach a provider that executes again what had failed. */
    private Set<WriteDecision> failed(World world) {
        boolean mayComeAgain = world.openSends() > 1
                && setting.contract().executesFailedAgain
                && !hasLanded(world)
                && setting.keeps(Guard.FAILED_WAITS);
        return mayComeAgain ? askAgain() : EnumSet.of(WriteDecision.FAIL);
    }

    /** Whether a look-up that was begun when nothing could be on its way any more still said that it failed. */
    private boolean hasLanded(World world) {
        if (!setting.keeps(Guard.FAILED_LOOKS_AGAIN)) {
            return world.job.flightOver;
        }
        boolean landed = false;
        // A send that was begun later than such a look-up opens the question anew.
        for (Row row : world.rows) {
            landed = !row.isOpenSend() && (landed || (row.landed && row.heard == CallOutcome.FAILED));
        }
        return landed;
    }

    /** A refusal speaks for its own request only. */
    private Set<WriteDecision> declined(World world, CallOutcome answer) {
        boolean othersOpen = false;
        for (Row row : world.rows) {
            othersOpen |= row.isOpenSend() && row.heard != CallOutcome.DECLINED;
        }
        boolean isFinal =
                !othersOpen || setting.contract().storesRefusals || !setting.keeps(Guard.DECLINED_LOOKS_FOR_OTHERS);
        Set<WriteDecision> possible = isFinal ? EnumSet.of(WriteDecision.FAIL) : askAgain();
        // Any refusal may be a temporary one: a person is asked, or the send that a person ordered is repeated.
        if (world.isRefusedForNow(setting)) {
            possible.add(WriteDecision.REVIEW);
            if (world.job.next == ClaimKind.SEND) {
                possible.add(WriteDecision.SEND_NEXT);
            }
        }
        if (answer == CallOutcome.NOT_SENT) {
            possible.addAll(undecided(world, answer));
        }
        return possible;
    }

    /** Nothing stored says how it ended: the last exchange says what to do next. */
    private Set<WriteDecision> undecided(World world, CallOutcome last) {
        boolean send = world.job.next == ClaimKind.SEND;
        if (last == CallOutcome.NOT_FOUND) {
            return notFound(world);
        }
        if (last.isUnsent()) {
            return send ? EnumSet.of(WriteDecision.SEND_NEXT, WriteDecision.REVIEW) : askAgain();
        }
        if (send) {
            return EnumSet.of(WriteDecision.LOOK_UP_NEXT);
        }
        boolean nothingToAsk = setting.contract() == Contract.NO_LOOK_UP
                && (world.openSends() == 0 || !setting.keeps(Guard.SILENCE_IS_NO_ANSWER));
        return nothingToAsk ? EnumSet.of(WriteDecision.SEND_NEXT, WriteDecision.REVIEW) : askAgain();
    }

    /** A not-found is no proof: with a send open it allows a resend under the provider's promise, and nothing else. */
    private Set<WriteDecision> notFound(World world) {
        // Under this fence no older copy can begin any more, and no begun send is open: nothing of ours can be on its
        // way.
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

    /** Evidence against a closed refund was looked up: {@code VerifyPolicy}. */
    private Set<WriteDecision> closed(World world, CallOutcome last) {
        Evidence unread = Evidence.of(world, world.unread);
        if (world.job.state == RefundState.SUCCEEDED) {
            if (isSecondSuccessTold(world)) {
                return EnumSet.of(WriteDecision.PAID_TWICE);
            }
            // A refusal is unread here only where a guard is taken away.
            if ((unread.failed() || unread.says(CallOutcome.DECLINED)) && last != CallOutcome.SUCCEEDED) {
                return EnumSet.of(WriteDecision.RETURN);
            }
        } else if (last == CallOutcome.FAILED && !setting.contract().executesFailedAgain && !unread.succeededAnew()) {
            return EnumSet.of(WriteDecision.AGREE);
        } else if (unread.succeeded()) {
            return EnumSet.of(WriteDecision.ALERT);
        }
        return EnumSet.of(WriteDecision.ASK_LATER, WriteDecision.GIVE_UP);
    }

    private boolean isSecondSuccessTold(World world) {
        Evidence all = Evidence.stored(world);
        if (!world.job.bookedAnew) {
            return all.succeededAnew();
        }
        return (all.succeededFirst() || all.has(Event.SUCCESS_HINT))
                && (setting.contract().executesFailedAgain || !all.failed());
    }
}
