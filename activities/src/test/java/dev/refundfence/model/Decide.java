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
    Set<Resolve> held(World world, Worker worker) {
        Answer last = worker.answer == Answer.NONE ? world.rows[world.job.attempt].outcome() : worker.answer;
        return world.job.state.isClosed() && setting.keeps(Guard.CLOSED_HAS_OWN_DECISIONS)
                ? closed(world, last)
                : open(world, last);
    }

    private Set<Resolve> open(World world, Answer last) {
        Evidence all = Evidence.stored(world);
        boolean failed = all.failed() || last == Answer.FAILED;
        boolean anew = all.succeededAnew() || last == Answer.SUCCEEDED_ANEW;
        boolean first = all.succeededFirst() || last == Answer.SUCCEEDED || believesHint(all);
        if (first || anew) {
            // A failure speaks of the first refund only. Proofs that contradict each other go to a person.
            return EnumSet.of(first && (failed || anew) ? Resolve.REVIEW : Resolve.COMPLETE);
        }
        if (failed) {
            return failed(world);
        }
        if (all.says(Answer.PENDING) || last == Answer.PENDING) {
            return askAgain();
        }
        Set<Resolve> possible =
                all.says(Answer.DECLINED) || last == Answer.DECLINED ? declined(world, last) : undecided(world, last);
        if (all.has(Event.SUCCESS_HINT)) {
            possible.addAll(askAgain());
        }
        return possible;
    }

    /** Another look-up, or a person when the time for that is used up. */
    private static Set<Resolve> askAgain() {
        return EnumSet.of(Resolve.LOOK_UP_NEXT, Resolve.REVIEW);
    }

    /** The protocol never does: a hint leads to a look-up, whose answer is the proof. */
    private boolean believesHint(Evidence all) {
        return !setting.keeps(Guard.HINT_IS_LOOKED_UP) && all.has(Event.SUCCESS_HINT);
    }

    /** Another begun send may still reach a provider that executes again what had failed. */
    private Set<Resolve> failed(World world) {
        boolean mayComeAgain = world.openSends() > 1
                && setting.contract().executesFailedAgain
                && !hasLanded(world)
                && setting.keeps(Guard.FAILED_WAITS);
        return mayComeAgain ? askAgain() : EnumSet.of(Resolve.FAIL);
    }

    /** Whether a look-up that was begun when nothing could be on its way any more still said that it failed. */
    private boolean hasLanded(World world) {
        if (!setting.keeps(Guard.FAILED_LOOKS_AGAIN)) {
            return world.job.flightOver;
        }
        boolean landed = false;
        // A send that was begun later than such a look-up opens the question anew.
        for (Row row : world.rows) {
            landed = !row.isOpenSend() && (landed || (row.landed && row.heard == Answer.FAILED));
        }
        return landed;
    }

    /** A refusal speaks for its own request only. */
    private Set<Resolve> declined(World world, Answer answer) {
        boolean othersOpen = false;
        for (Row row : world.rows) {
            othersOpen |= row.isOpenSend() && row.heard != Answer.DECLINED;
        }
        boolean isFinal =
                !othersOpen || setting.contract().storesRefusals || !setting.keeps(Guard.DECLINED_LOOKS_FOR_OTHERS);
        Set<Resolve> possible = isFinal ? EnumSet.of(Resolve.FAIL) : askAgain();
        // Any refusal may be a temporary one: a person is asked, or the send that a person ordered is repeated.
        if (world.isRefusedForNow(setting)) {
            possible.add(Resolve.REVIEW);
            if (world.job.next == Kind.SEND) {
                possible.add(Resolve.SEND_NEXT);
            }
        }
        if (answer == Answer.NOT_SENT) {
            possible.addAll(undecided(world, answer));
        }
        return possible;
    }

    /** Nothing stored says how it ended: the last exchange says what to do next. */
    private Set<Resolve> undecided(World world, Answer last) {
        boolean send = world.job.next == Kind.SEND;
        if (last == Answer.NOT_FOUND) {
            return notFound(world);
        }
        if (last.isUnsent()) {
            return send ? EnumSet.of(Resolve.SEND_NEXT, Resolve.REVIEW) : askAgain();
        }
        if (send) {
            return EnumSet.of(Resolve.LOOK_UP_NEXT);
        }
        boolean nothingToAsk = setting.contract() == Contract.NO_LOOK_UP
                && (world.openSends() == 0 || !setting.keeps(Guard.SILENCE_IS_NO_ANSWER));
        return nothingToAsk ? EnumSet.of(Resolve.SEND_NEXT, Resolve.REVIEW) : askAgain();
    }

    /** A not-found is no proof: with a send open it allows a resend under the provider's promise, and nothing else. */
    private Set<Resolve> notFound(World world) {
        // Under this fence no older copy can begin any more, and no begun send is open: nothing of ours can be on its
        // way.
        if (world.openSends() == 0) {
            return EnumSet.of(Resolve.SEND_NEXT);
        }
        boolean tooEarly = world.provider.hidden && setting.keeps(Guard.VISIBILITY_WINDOW);
        if (tooEarly) {
            return EnumSet.of(Resolve.LOOK_UP_NEXT);
        }
        boolean promised = setting.contract().mayResend || !setting.keeps(Guard.RESEND_BY_CONTRACT);
        boolean resend = promised && world.job.keyAge == 0;
        return EnumSet.of(Resolve.LOOK_UP_NEXT, resend ? Resolve.SEND_NEXT : Resolve.REVIEW);
    }

    /** Evidence against a closed refund was looked up: {@code VerifyPolicy}. */
    private Set<Resolve> closed(World world, Answer last) {
        Evidence unread = Evidence.of(world, world.unread);
        if (world.job.state == RefundState.SUCCEEDED) {
            if (isSecondSuccessTold(world)) {
                return EnumSet.of(Resolve.PAID_TWICE);
            }
            // A refusal is unread here only where a guard is taken away.
            if ((unread.failed() || unread.says(Answer.DECLINED)) && last != Answer.SUCCEEDED) {
                return EnumSet.of(Resolve.RETURN);
            }
        } else if (last == Answer.FAILED && !setting.contract().executesFailedAgain && !unread.succeededAnew()) {
            return EnumSet.of(Resolve.AGREE);
        } else if (unread.succeeded()) {
            return EnumSet.of(Resolve.ALERT);
        }
        return EnumSet.of(Resolve.ASK_LATER, Resolve.GIVE_UP);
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
