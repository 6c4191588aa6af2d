package dev.refundfence.rules;

import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import dev.refundfence.provider.ReportedRefund.Status;
import dev.refundfence.rules.Outflow.State;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known about one outflow, and how hints, proofs and people change that. All methods are pure, and {@code now} is database
 * time.
 *
 * <p>For example, a webhook says that a confirmed refund has failed. That is a hint, so the refund still counts, and is in doubt. A
 * look-up then proves the failure, which reverses the outflow. If no look-up answers for a day, the doubt is overdue: a case.
 *
 * @param proven what the provider has last proven; null if nothing
 * @param overruled whether operators have set the state, or have closed a refund with it
 * @param doubt the hint that no proof has answered; null if there is none
 */
public record OutflowStatus(
        State state,
        @Nullable Status proven,
        boolean overruled,
        @Nullable Doubt doubt) {

    /** Nothing is known yet. */
    public static final OutflowStatus NONE = new OutflowStatus(State.REVERSED, null, false, null);

    /**
     * A hint that waits for its proof.
     *
     * @param refutable whether a person wrote it
     * @param denials how many look-ups have contradicted it
     * @param overdue whether a person must decide
     */
    public record Doubt(Status says, boolean refutable, Instant since, int denials, boolean overdue) {

        // Hints come in any order. A look-up may lag behind one of a failure, so no other hint replaces that.
        private Doubt mergedWith(Status also, boolean alsoRefutable) {
            if (says == Status.FAILED && also != Status.FAILED) {
                return this;
            }
            // Any proof of a success would end a doubt that says "succeeded", even a proof that is older than this
            // hint.
            if (also == Status.SUCCEEDED) {
                return new Doubt(says, alsoRefutable && refutable, since, 0, overdue);
            }
            return new Doubt(also, alsoRefutable && (refutable || says != also), since, 0, overdue);
        }

        private Doubt afterDenial(LookupPromise promise, Instant now) {
            return now.isBefore(since.plus(promise.visibilityDelay()))
                    ? this
                    : new Doubt(says, refutable, since, denials + 1, overdue);
        }

        // The look-ups of a denied hint are spread over the contract's span: see pause.
        private boolean isRefuted(LookupPromise promise, Instant now) {
            return denials >= promise.notFoundTimes()
                    && !now.isBefore(since.plus(promise.visibilityDelay()).plus(promise.notFoundSpan()));
        }

        private Doubt asOverdueHint() {
            return new Doubt(says, refutable, since, denials, true);
        }
    }

    /** Whether a hint says something else than our records. A hint of a failure is kept for a success that may arrive after it. */
    public boolean isInDoubt() {
        return doubt != null && !(state == State.REVERSED && doubt.says() == Status.FAILED);
    }

    /** Whether the doubt is a case for a person. */
    public boolean isOverdue() {
        return doubt != null && doubt.overdue() && isInDoubt();
    }

    /** Whether the provider has more to tell. */
    public boolean needsLookUp() {
        return isInDoubt() || proven == Status.PENDING;
    }

    /**
     * After a hint. It can make an outflow count, but never stop counting. The provider's own word counts even against operators who
     * dismissed the outflow, if it had proven nothing or reports a success: the money may have come back, and left again.
     *
     * @param failureIsFinal false if the provider may execute a failed refund again
     */
    public OutflowStatus hinted(Status says, boolean refutable, boolean failureIsFinal, Instant now) {
        // A bank transfer that comes back makes a succeeded refund pending again, and we may not know of the success
        // yet.
        boolean agrees = says == Status.FAILED
                ? state == State.REVERSED && (overruled || proven == Status.FAILED)
                : state == State.CONFIRMED && says != Status.UNKNOWN && !(says == Status.PENDING && proven != null);
        if (agrees) {
            return this;
        }
        boolean isNews = proven == null || (proven != Status.FAILED && says == Status.SUCCEEDED);
        boolean revives = state == State.REVERSED
                && says != Status.FAILED
                && (!overruled || (isNews && !refutable))
                && (proven != Status.FAILED || (!failureIsFinal && says != Status.UNKNOWN));
        return new OutflowStatus(
                revives ? State.REPORTED : state,
                proven,
                overruled && !revives,
                doubt == null ? new Doubt(says, refutable, now, 0, false) : doubt.mergedWith(says, refutable));
    }

    /** After a file's line about a dispute. Where the provider has proven the loss, the line may be a further amount, so a look-up is due. */
    public OutflowStatus chargedBackAgain(Instant now) {
        return state == State.CONFIRMED && proven != null && doubt == null
                ? hinted(Status.UNKNOWN, true, false, now)
                : this;
    }

    /**
     * After a proof. A failure beats a success in any order, unless the provider executes failed refunds again.
     *
     * @param current whether it is known to be newer than all other proofs
     */
    public OutflowStatus afterProof(Status shown, boolean current, boolean failureIsFinal, Instant now) {
        boolean failed = shown == Status.FAILED;
        boolean contradicts = failed ? state != State.REVERSED : proven == Status.FAILED;
        if (shown == Status.UNKNOWN || (contradicts && !current && !failureIsFinal)) {
            return hinted(shown, false, failureIsFinal, now);
        }
        if ((!failed && proven == Status.FAILED && failureIsFinal)
                || (shown == Status.PENDING && proven == Status.SUCCEEDED && !current)) {
            return this;
        }
        boolean overrulingStands = overruled && shown == proven;
        boolean hintMayBeNewer = !failed
                && doubt != null
                && (doubt.says() == Status.FAILED
                        || doubt.says() == Status.UNKNOWN
                        || (doubt.says() == Status.PENDING && shown == Status.SUCCEEDED));
        // Operators may have seen a return that is newer than this first proof.
        if (overruled && state == State.REVERSED && proven == null && !failed) {
            return new OutflowStatus(State.CONFIRMED, shown, false, new Doubt(Status.FAILED, true, now, 0, false));
        }
        return new OutflowStatus(
                overrulingStands ? state : failed ? State.REVERSED : State.CONFIRMED, shown, overrulingStands, hintMayBeNewer ? doubt : null);
    }

    /** After a look-up that began after the newest hint, and showed the outflow. */
    public OutflowStatus shown(Status shown, boolean failureIsFinal, ProviderContract contract, Instant now) {
        if (shown == Status.UNKNOWN) {
            return unanswered(contract, now);
        }
        // Example: the provider answers "failed", and a look-up then shows "succeeded". Once that look-up cannot be
        // a stale one, the money counts, although the provider has promised that its failures are final.
        if (failureIsFinal && proven == Status.FAILED && shown != Status.FAILED) {
            boolean mayBeStale = doubt == null
                    || now.isBefore(doubt.since().plus(contract.lookup().visibilityDelay()));
            return mayBeStale
                    ? hinted(shown, false, true, now)
                    : afterProof(shown, true, false, now).with(null);
        }
        OutflowStatus after = afterProof(shown, true, failureIsFinal, now);
        Doubt open = after.doubt;
        if (doubt == null || open == null || open.says() != Status.FAILED || after.state == State.REVERSED) {
            return after.with(null);
        }
        Doubt denied = open.afterDenial(contract.lookup(), now);
        return denied.refutable() && denied.isRefuted(contract.lookup(), now)
                ? after.with(null)
                : after.with(denied).unanswered(contract, now);
    }

    /**
     * After a look-up that did not find the outflow. That says nothing against the provider's own word, because a key of the wrong
     * account gets the same reply.
     *
     * @param refutable whether only people have told of it
     */
    public OutflowStatus notFound(boolean refutable, ProviderContract contract, Instant now) {
        if (doubt == null || !refutable || proven != null) {
            return unanswered(contract, now);
        }
        Doubt denied = doubt.afterDenial(contract.lookup(), now);
        if (!denied.isRefuted(contract.lookup(), now)) {
            return with(denied);
        }
        // Two operators may have mistyped the id of a real refund, so reversing it is for people too.
        return state == State.CONFIRMED
                ? with(denied.asOverdueHint())
                : new OutflowStatus(State.REVERSED, null, overruled, null);
    }

    /**
     * After a look-up has shown an entry that is probably no refund. That is no proof, so a later hint counts again, and an earlier proof
     * stands. So does a confirmation by operators, but it is a case if it is still in doubt or the entry is of another payment.
     */
    public OutflowStatus noRefund(boolean ofAnotherPayment, Instant now) {
        if (proven == Status.PENDING || proven == Status.SUCCEEDED) {
            return afterProof(Status.SUCCEEDED, true, true, now).with(null);
        }
        if (!overruled || state != State.CONFIRMED) {
            return NONE;
        }
        if (doubt != null) {
            return with(doubt.asOverdueHint());
        }
        return ofAnotherPayment ? with(new Doubt(Status.SUCCEEDED, true, now, 0, true)) : this;
    }

    /** After a look-up without an answer, or where none is possible. */
    public OutflowStatus unanswered(ProviderContract contract, Instant now) {
        if (doubt == null || doubt.overdue()) {
            return this;
        }
        // Where nothing can be asked, a hint against a final failure or "pending" after a success is nearly always
        // late.
        boolean canAsk = !contract.lookup().ways().isEmpty();
        boolean hasFailed = state == State.REVERSED && proven == Status.FAILED && contract.isFailureFinal();
        if ((hasFailed && (doubt.refutable() || !canAsk))
                || (state == State.CONFIRMED && isPendingAgain() && !canAsk)) {
            return with(null);
        }
        if (now.isBefore(doubt.since().plus(contract.timeLimits().unknownFor()))) {
            return this;
        }
        // Operators may have mistyped the id, and the provider can still say so when it answers again.
        if (state == State.CONFIRMED
                && proven == null
                && doubt.refutable()
                && doubt.says() == Status.SUCCEEDED
                && contract.lookup().findsAnyRefund()) {
            return this;
        }
        boolean changesNoSum = state == State.CONFIRMED
                && (doubt.says() == Status.SUCCEEDED || doubt.says() == Status.PENDING)
                && !isPendingAgain();
        return with(changesNoSum ? null : doubt.asOverdueHint());
    }

    /** A copy whose doubt is shown to operators as a case at once. A look-up can still end that doubt. */
    public OutflowStatus overdue() {
        return with(doubt == null ? null : doubt.asOverdueHint());
    }

    /** After two operators have confirmed or dismissed it. That stands until the provider proves something new. */
    public OutflowStatus overruledAs(State decided) {
        return new OutflowStatus(decided, currentProof(), true, null);
    }

    /** A proven failure is outdated by a hint that has made the outflow count again, or that has become a case. */
    private @Nullable Status currentProof() {
        return proven == Status.FAILED && (state == State.REPORTED || isOverdue()) ? null : proven;
    }

    /** After operators have closed a refund with it. An id that the provider has not confirmed is in doubt. */
    public OutflowStatus booked(Instant now) {
        if (state == State.CONFIRMED) {
            return new OutflowStatus(state, proven, true, doubt);
        }
        boolean mayHaveFailed = doubt != null && doubt.says() == Status.FAILED;
        return new OutflowStatus(
                State.CONFIRMED,
                currentProof(),
                true,
                mayHaveFailed ? doubt : new Doubt(Status.SUCCEEDED, true, now, 0, false));
    }

    /** After operators have seen at the provider that a pending refund has succeeded, where no look-up could ever confirm that. */
    public OutflowStatus noLongerPending() {
        return proven == Status.PENDING ? new OutflowStatus(state, null, overruled, doubt) : this;
    }

    /** When to look it up next, after a look-up: as long as it has been in doubt, within the contract's polling intervals. */
    public Duration pause(Instant countedAt, ProviderContract contract, Instant now) {
        TimeLimits limits = contract.timeLimits();
        Duration age = Duration.between(doubt == null ? countedAt : doubt.since(), now);
        // A booking is read again when its request can no longer arrive, and then ever more rarely.
        if (contract.goesByDifference() && !needsLookUp()) {
            return Backoff.longer(contract.sendShowsWithin(), age);
        }
        LookupPromise promise = contract.lookup();
        Duration betweenDenials = doubt == null || doubt.denials() == 0 || doubt.denials() >= promise.notFoundTimes()
                ? Duration.ZERO
                : promise.notFoundSpan().dividedBy(promise.notFoundTimes() - 1L);
        return Backoff.longer(
                Backoff.longer(limits.polling().getFirst(), betweenDenials),
                Collections.min(List.of(age, limits.polling().getLast())));
    }

    private boolean isPendingAgain() {
        return doubt != null && doubt.says() == Status.PENDING && proven == Status.SUCCEEDED;
    }

    private OutflowStatus with(@Nullable Doubt other) {
        return new OutflowStatus(state, proven, overruled, other);
    }
}
