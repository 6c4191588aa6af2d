package dev.refundfence.engine.books.rules;

import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderContract.LookupPromise;
import dev.refundfence.provider.ProviderContract.TimeLimits;
import dev.refundfence.provider.ReportedRefund.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known about one outflow (a refund, chargeback or transfer), and how reports and operators change that. A <em>proof</em> is a
 * report that we trust, such as the response to our own call. A <em>hint</em>, such as most webhooks or a file's line, must be checked by a
 * lookup at the provider. All methods are pure, and {@code now} is database time.
 *
 * <p>For example, a webhook says that a confirmed refund has failed. That is a hint, so the refund still lowers the balance. A lookup then
 * proves the failure, which reverses the outflow. If no lookup answers for a day, the hint is overdue, and operators must decide.
 *
 * @param proven the status in the provider's latest proof; null if there is none
 * @param overruled whether operators have set the state, or have named this outflow as the money that paid a refund
 * @param openHint the hint that no proof has answered; null if there is none
 */
public record OutflowStatus(
        OutflowState state,
        @Nullable Status proven,
        boolean overruled,
        @Nullable OpenHint openHint) {

    /** The status before any report. It is {@code REVERSED}, so that it does not lower the balance. */
    public static final OutflowStatus NONE = new OutflowStatus(OutflowState.REVERSED, null, false, null);

    /**
     * A hint that no lookup has confirmed or refuted yet.
     *
     * @param refutable whether it came from an operator or a file, so that it is dropped once enough lookups contradict it
     * @param denials how many lookups have contradicted it
     * @param overdue whether lookups have not settled it, so that operators must decide
     */
    public record OpenHint(Status reportedStatus, boolean refutable, Instant since, int denials, boolean overdue) {

        // Hints arrive in any order, and a lookup may not show a failure yet. So a hint of a failure is never replaced
        // by a later hint.
        private OpenHint mergedWith(Status newStatus, boolean newIsRefutable) {
            if (reportedStatus == Status.FAILED && newStatus != Status.FAILED) {
                return this;
            }
            // A hint of a success does not replace the earlier hint's status, such as "pending". If it did, a delayed,
            // older proof of success would close the merged hint, and no lookup would ever check the earlier one.
            if (newStatus == Status.SUCCEEDED) {
                return new OpenHint(reportedStatus, newIsRefutable && refutable, since, 0, overdue);
            }
            return new OpenHint(
                    newStatus, newIsRefutable && (refutable || reportedStatus != newStatus), since, 0, overdue);
        }

        private OpenHint afterContradictingLookup(LookupPromise lookupGuarantees, Instant now) {
            return now.isBefore(since.plus(lookupGuarantees.visibilityDelay()))
                    ? this
                    : new OpenHint(reportedStatus, refutable, since, denials + 1, overdue);
        }

        // A hint is refuted by as many contradicting lookups, over as long a time, as this provider needs before its
        // "not found" is trusted.
        private boolean isRefuted(LookupPromise lookupGuarantees, Instant now) {
            return denials >= lookupGuarantees.notFoundTimes()
                    && !now.isBefore(
                            since.plus(lookupGuarantees.visibilityDelay()).plus(lookupGuarantees.notFoundSpan()));
        }

        private OpenHint asOverdueHint() {
            return new OpenHint(reportedStatus, refutable, since, denials, true);
        }
    }

    /**
     * Whether an unchecked report (hint) contradicts our records. A hint of a failure does not if the outflow is already reversed. Such a
     * hint stays open all the same, because an older report of the success may still arrive.
     */
    public boolean hasContradictingHint() {
        return openHint != null && !(state == OutflowState.REVERSED && openHint.reportedStatus() == Status.FAILED);
    }

    /** Whether an unchecked report that contradicts our records has waited so long for a lookup's answer that operators must decide. */
    public boolean isOverdue() {
        return openHint != null && openHint.overdue() && hasContradictingHint();
    }

    /** Whether operators have confirmed the outflow, the provider has proven nothing, and no report has put it in doubt since. */
    public boolean isConfirmedOnlyByOperators() {
        return state == OutflowState.CONFIRMED && overruled && proven == null && openHint == null;
    }

    public boolean needsLookup() {
        return hasContradictingHint() || proven == Status.PENDING;
    }

    /**
     * The status after an unverified report (hint), which can make an outflow lower the refundable balance, but can never reverse it.
     *
     * <p>If operators have dismissed the outflow, the provider's own webhook makes it lower the balance again, provided that there was no
     * proof before, or the webhook reports a success: the money may have come back, and left again.
     *
     * @param failureIsFinal false if the provider may execute a failed refund again
     */
    public OutflowStatus afterHint(Status reported, boolean refutable, boolean failureIsFinal, Instant now) {
        // A hint of "pending" after a proof is always checked. A refund whose bank transfer bounces goes from succeeded
        // to pending again, and we may have missed the success in between.
        boolean agrees = reported == Status.FAILED
                ? state == OutflowState.REVERSED && (overruled || proven == Status.FAILED)
                : state == OutflowState.CONFIRMED
                        && reported != Status.UNKNOWN
                        && !(reported == Status.PENDING && proven != null);
        if (agrees) {
            return this;
        }
        boolean mayOutdateDismissal = proven == null || (proven != Status.FAILED && reported == Status.SUCCEEDED);
        boolean lowersBalanceAgain = state == OutflowState.REVERSED
                && reported != Status.FAILED
                && (!overruled || (mayOutdateDismissal && !refutable))
                && (proven != Status.FAILED || (!failureIsFinal && reported != Status.UNKNOWN));
        return new OutflowStatus(
                lowersBalanceAgain ? OutflowState.REPORTED : state,
                proven,
                overruled && !lowersBalanceAgain,
                openHint == null
                        ? new OpenHint(reported, refutable, now, 0, false)
                        : openHint.mergedWith(reported, refutable));
    }

    /**
     * The status after a settlement file's line about this dispute. If the provider has already proven the loss, the
     * line may be a further chargeback, so a lookup is due.
     */
    public OutflowStatus afterChargebackLine(Instant now) {
        return state == OutflowState.CONFIRMED && proven != null && openHint == null
                ? afterHint(Status.UNKNOWN, true, false, now)
                : this;
    }

    /**
     * The status after a trusted report (proof). A failure overrides a success, whichever arrives first, unless the provider retries failed
     * refunds.
     *
     * @param isNewest whether this proof is known to be newer than all others
     */
    public OutflowStatus afterProof(Status shown, boolean isNewest, boolean failureIsFinal, Instant now) {
        boolean failed = shown == Status.FAILED;
        boolean contradicts = failed ? state != OutflowState.REVERSED : proven == Status.FAILED;
        if (shown == Status.UNKNOWN || (contradicts && !isNewest && !failureIsFinal)) {
            return afterHint(shown, false, failureIsFinal, now);
        }
        if ((!failed && proven == Status.FAILED && failureIsFinal)
                || (shown == Status.PENDING && proven == Status.SUCCEEDED && !isNewest)) {
            return this;
        }
        boolean operatorsDecisionStands = overruled && shown == proven;
        // Example: a refund of 30.00 fails, and operators confirm that it was paid after all. A webhook, or the lookup
        // that checks their decision, then shows a failure. That may be a second return or still the first, so the
        // 30.00 still count, and operators must decide again.
        if (operatorsDecisionStands && isConfirmedAgainstFailure() && openHint != null && !openHint.refutable()) {
            return withOpenHint(new OpenHint(Status.FAILED, false, openHint.since(), 0, true));
        }
        boolean hintMayBeNewer = !failed
                && openHint != null
                && (openHint.reportedStatus() == Status.FAILED
                        || openHint.reportedStatus() == Status.UNKNOWN
                        || (openHint.reportedStatus() == Status.PENDING && shown == Status.SUCCEEDED));
        // Operators dismissed the outflow before its first proof came. They may have seen the money come back since, so
        // the outflow lowers the balance, and their dismissal becomes a hint of a failure that lookups check.
        if (overruled && state == OutflowState.REVERSED && proven == null && !failed) {
            return new OutflowStatus(
                    OutflowState.CONFIRMED, shown, false, new OpenHint(Status.FAILED, true, now, 0, false));
        }
        return new OutflowStatus(
                operatorsDecisionStands ? state : failed ? OutflowState.REVERSED : OutflowState.CONFIRMED,
                shown,
                operatorsDecisionStands,
                hintMayBeNewer ? openHint : null);
    }

    /** The status after a lookup that began after the newest hint, and found the outflow. */
    public OutflowStatus afterFound(Status shown, boolean failureIsFinal, ProviderContract contract, Instant now) {
        if (shown == Status.UNKNOWN) {
            return afterUnansweredLookup(contract, now);
        }
        // The provider's API can lag behind the dashboard in which operators have seen the payout.
        if (shown == Status.FAILED && awaitsCheckOfConfirmation() && mayLookupShowOldData(contract, now)) {
            return this;
        }
        // Example: the provider answers "failed", and a lookup then shows "succeeded". When the provider's visibility
        // delay has passed, so that the lookup cannot be showing old data, we treat the money as paid, although the
        // provider has promised that its failures are final. If operators have confirmed the money already, the
        // lookup only agrees with them. Its proof must replace the failure, or a second return would not be news.
        if (failureIsFinal && proven == Status.FAILED && shown != Status.FAILED) {
            boolean mayBeStale = openHint == null
                    ? !isConfirmedAgainstFailure()
                    : !awaitsCheckOfConfirmation() && mayLookupShowOldData(contract, now);
            return mayBeStale
                    ? afterHint(shown, false, true, now)
                    : afterProof(shown, true, false, now).withOpenHint(null);
        }
        OutflowStatus after = afterProof(shown, true, failureIsFinal, now);
        OpenHint remainingHint = after.openHint;
        if (openHint == null
                || remainingHint == null
                || remainingHint.reportedStatus() != Status.FAILED
                || after.state == OutflowState.REVERSED) {
            return after.withOpenHint(null);
        }
        OpenHint contradictedHint = remainingHint.afterContradictingLookup(contract.lookup(), now);
        return contradictedHint.refutable() && contradictedHint.isRefuted(contract.lookup(), now)
                ? after.withOpenHint(null)
                : after.withOpenHint(contradictedHint).afterUnansweredLookup(contract, now);
    }

    /**
     * The status after a lookup that did not find the outflow. That never refutes the provider's own webhook, because a lookup with the
     * API key of a wrong account finds nothing either.
     *
     * @param refutable whether only operators or files have reported the outflow
     */
    public OutflowStatus afterNotFound(boolean refutable, ProviderContract contract, Instant now) {
        if (openHint == null || !refutable || proven != null) {
            return afterUnansweredLookup(contract, now);
        }
        OpenHint contradictedHint = openHint.afterContradictingLookup(contract.lookup(), now);
        if (!contradictedHint.isRefuted(contract.lookup(), now)) {
            return withOpenHint(contradictedHint);
        }
        // Operators may have confirmed a real refund under a mistyped id, so only operators may reverse it.
        return state == OutflowState.CONFIRMED
                ? withOpenHint(contradictedHint.asOverdueHint())
                : new OutflowStatus(OutflowState.REVERSED, null, overruled, null);
    }

    /**
     * The status after a lookup has found an entry that is probably no refund, such as the released rest of a partial capture at Stripe.
     * The outflow is forgotten, unless a proof or two operators have confirmed it. Operators must review their confirmation if the outflow
     * has an open hint, or the entry is of another payment.
     */
    public OutflowStatus afterNotARefund(boolean ofAnotherPayment, Instant now) {
        if (proven == Status.PENDING || proven == Status.SUCCEEDED) {
            return afterProof(Status.SUCCEEDED, true, true, now).withOpenHint(null);
        }
        if (!overruled || state != OutflowState.CONFIRMED) {
            return NONE;
        }
        if (openHint != null) {
            return withOpenHint(openHint.asOverdueHint());
        }
        return ofAnotherPayment ? withOpenHint(new OpenHint(Status.SUCCEEDED, true, now, 0, true)) : this;
    }

    /** The status after a lookup that got no answer, or where the provider has no lookup. */
    public OutflowStatus afterUnansweredLookup(ProviderContract contract, Instant now) {
        if (openHint == null || openHint.overdue()) {
            return this;
        }
        // Drop two kinds of hint that are nearly always just outdated. The first contradicts a final failure, and is
        // from a person or a file, or the provider has no lookup. The second says "pending" after a success, and the
        // provider has no lookup.
        boolean canLookUp = !contract.lookup().ways().isEmpty();
        boolean hasFailedForGood =
                state == OutflowState.REVERSED && proven == Status.FAILED && contract.isFailureFinal();
        if ((hasFailedForGood && (openHint.refutable() || !canLookUp))
                || (state == OutflowState.CONFIRMED && isReportedPendingAfterSuccess() && !canLookUp)) {
            return withOpenHint(null);
        }
        if (now.isBefore(openHint.since().plus(contract.timeLimits().unknownFor()))) {
            return this;
        }
        // Keep looking up a refund id that only operators or a file gave: a later answer may show that it is mistyped.
        if (state == OutflowState.CONFIRMED
                && proven == null
                && openHint.refutable()
                && openHint.reportedStatus() == Status.SUCCEEDED
                && contract.lookup().findsRefundsMadeElsewhere()) {
            return this;
        }
        boolean cannotChangeBalance = state == OutflowState.CONFIRMED
                && (openHint.reportedStatus() == Status.SUCCEEDED || openHint.reportedStatus() == Status.PENDING)
                && !isReportedPendingAfterSuccess();
        return withOpenHint(cannotChangeBalance ? null : openHint.asOverdueHint());
    }

    /** A copy whose open hint is overdue at once, so that operators are asked to decide. A lookup can still settle the hint. */
    public OutflowStatus withOverdueHint() {
        return withOpenHint(openHint == null ? null : openHint.asOverdueHint());
    }

    /** The status after two operators have confirmed or dismissed the outflow. Only a new proof changes it. */
    public OutflowStatus afterOperatorDecision(OutflowState decided) {
        return new OutflowStatus(decided, currentProof(), true, null);
    }

    /**
     * The status after two operators have confirmed a refund. If they overrule a proven failure, a lookup must check their decision.
     *
     * <p>For example, a refund of 30.00 fails, and operators then see it paid in the dashboard. If the lookup still shows the failure,
     * the money may have come back a second time, so they are asked once more. Their answer to that question stands.
     */
    public OutflowStatus afterOperatorsConfirmRefund(ProviderContract contract, Instant now) {
        OutflowStatus confirmed = afterOperatorDecision(OutflowState.CONFIRMED);
        return confirmed.isConfirmedAgainstFailure()
                        && !isOverdue()
                        && !contract.lookup().ways().isEmpty()
                ? confirmed.withOpenHint(new OpenHint(Status.UNKNOWN, false, now, 0, false))
                : confirmed;
    }

    /**
     * The status in the latest proof; null if there is no proof. Also null if the proof was of a failure, and a later hint has made the
     * outflow lower the balance again, or contradicts that failure and is overdue, or if no lookup has answered the check of a
     * confirmation in time. The next failure that the provider shows is then news.
     */
    private @Nullable Status currentProof() {
        boolean isContradicted = state == OutflowState.REPORTED
                || (isOverdue() && (state == OutflowState.REVERSED || awaitsCheckOfConfirmation()));
        return proven == Status.FAILED && isContradicted ? null : proven;
    }

    /** Whether operators have confirmed the outflow although the provider's latest proof is of its failure. */
    private boolean isConfirmedAgainstFailure() {
        return state == OutflowState.CONFIRMED && proven == Status.FAILED;
    }

    /** Whether the hint that {@link #afterOperatorsConfirmRefund} has opened is still unanswered. */
    private boolean awaitsCheckOfConfirmation() {
        return isConfirmedAgainstFailure() && openHint != null && openHint.reportedStatus() == Status.UNKNOWN;
    }

    private boolean mayLookupShowOldData(ProviderContract contract, Instant now) {
        return openHint != null
                && now.isBefore(openHint.since().plus(contract.lookup().visibilityDelay()));
    }

    /**
     * The status after operators have said that this outflow paid a refund. If it was unconfirmed, a hint is opened to get it looked up.
     */
    public OutflowStatus afterOperatorsAssignToRefund(Instant now) {
        if (state == OutflowState.CONFIRMED) {
            return new OutflowStatus(state, proven, true, openHint);
        }
        boolean mayHaveFailed = openHint != null && openHint.reportedStatus() == Status.FAILED;
        return new OutflowStatus(
                OutflowState.CONFIRMED,
                currentProof(),
                true,
                mayHaveFailed ? openHint : new OpenHint(Status.SUCCEEDED, true, now, 0, false));
    }

    /** Forgets that the provider showed "pending", for when operators have seen an outcome that no lookup could confirm. */
    public OutflowStatus withoutPendingProof() {
        return proven == Status.PENDING ? new OutflowStatus(state, null, overruled, openHint) : this;
    }

    /** The delay until the next lookup: the age of the hint or outflow, within the contract's polling intervals. */
    public Duration nextLookupDelay(Instant countedAt, ProviderContract contract, Instant now) {
        TimeLimits limits = contract.timeLimits();
        Duration age = Duration.between(openHint == null ? countedAt : openHint.since(), now);
        LookupPromise lookupGuarantees = contract.lookup();
        Duration betweenContradictingLookups =
                openHint == null || openHint.denials() == 0 || openHint.denials() >= lookupGuarantees.notFoundTimes()
                        ? Duration.ZERO
                        : lookupGuarantees.notFoundSpan().dividedBy(lookupGuarantees.notFoundTimes() - 1L);
        return Backoff.longer(
                Backoff.longer(limits.polling().getFirst(), betweenContradictingLookups),
                Collections.min(List.of(age, limits.polling().getLast())));
    }

    private boolean isReportedPendingAfterSuccess() {
        return openHint != null && openHint.reportedStatus() == Status.PENDING && proven == Status.SUCCEEDED;
    }

    private OutflowStatus withOpenHint(@Nullable OpenHint other) {
        return new OutflowStatus(state, proven, overruled, other);
    }
}
