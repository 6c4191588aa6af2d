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
 * What we know about one {@link Outflow}, and how reports and operators change that. A <em>proof</em> is a report that we trust, such as
 * the response to our own call. A <em>hint</em> is a report that a lookup at the provider must verify, such as most webhooks or a line in a
 * settlement file. In every method, {@code now} is database time.
 *
 * <p>For example, a webhook says that a confirmed refund has failed. That is only a hint, so the refund still lowers the balance. A lookup
 * then proves the failure, which reverses the outflow. If no lookup succeeds for a day, the hint is overdue and operators must decide.
 *
 * @param proven the status in the provider's latest proof; null if there is none
 * @param overruled whether operators have set the state, or have recorded this outflow as paying a refund
 * @param openHint the hint that still needs to be verified; null if there is none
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
            // A hint of a success does not replace an earlier hint's status, such as "pending". Otherwise a delayed,
            // older proof of success would close the merged hint, and no lookup would ever verify the earlier hint.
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

        // Refuting a hint takes the same number of lookups, over the same period, as trusting this provider's "not
        // found".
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
     * Whether an open hint contradicts our records. A hint of a failure is no contradiction if the outflow is already reversed. That hint
     * stays open anyway, because an older report of the success may still arrive.
     */
    public boolean hasContradictingHint() {
        return openHint != null && !(state == OutflowState.REVERSED && openHint.reportedStatus() == Status.FAILED);
    }

    /** Whether a hint that contradicts our records has gone unverified for so long that operators must decide. */
    public boolean isOverdue() {
        return openHint != null && openHint.overdue() && hasContradictingHint();
    }

    /** Whether operators have confirmed the outflow, and there is neither a proof from the provider nor an open hint. */
    public boolean isConfirmedOnlyByOperators() {
        return state == OutflowState.CONFIRMED && overruled && proven == null && openHint == null;
    }

    public boolean needsLookup() {
        return hasContradictingHint() || proven == Status.PENDING;
    }

    /**
     * Returns the status after a hint. A hint can make an outflow lower the refundable balance, but can never reverse the outflow.
     *
     * <p>If operators dismissed the outflow, a webhook from the provider makes it lower the balance again in two cases: there was no
     * earlier proof, or the webhook reports a success. The money may have been returned and then paid again.
     *
     * @param failureIsFinal false if the provider may retry a failed refund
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
     * The status after a settlement file's line about this dispute. If the provider has already proven the loss, the line may be a further
     * chargeback, so a lookup is needed.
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
        // that verifies their decision, then shows a failure. We cannot know whether that is the old failure or a new
        // one, so the 30.00 stays deducted and operators must decide again.
        if (operatorsDecisionStands && isConfirmedAgainstFailure() && openHint != null && !openHint.refutable()) {
            return withOpenHint(new OpenHint(Status.FAILED, false, openHint.since(), 0, true));
        }
        boolean hintMayBeNewer = !failed
                && openHint != null
                && (openHint.reportedStatus() == Status.FAILED
                        || openHint.reportedStatus() == Status.UNKNOWN
                        || (openHint.reportedStatus() == Status.PENDING && shown == Status.SUCCEEDED));
        // Operators dismissed the outflow before its first proof arrived, perhaps because they saw the money being
        // returned. Deduct the outflow, and turn their dismissal into a hint of a failure for lookups to verify.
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

    /** The status after a lookup that started after the newest hint and found the outflow. */
    public OutflowStatus afterFound(Status shown, boolean failureIsFinal, ProviderContract contract, Instant now) {
        if (shown == Status.UNKNOWN) {
            return afterInconclusiveLookup(contract, now);
        }
        // The provider's API can lag behind the dashboard in which operators have seen the payout.
        if (shown == Status.FAILED && awaitsCheckOfConfirmation() && mayLookupShowOldData(contract, now)) {
            return this;
        }
        // Example: the provider responds "failed", and a later lookup shows "succeeded". Once the provider's visibility
        // delay has passed, the lookup cannot be stale. We then treat the money as paid, even though the provider
        // promises that failures are final. If operators have already confirmed the money, the lookup merely agrees
        // with them. Its proof must still replace the failure, or we would not notice if the money is returned again.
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
                : after.withOpenHint(contradictedHint).afterInconclusiveLookup(contract, now);
    }

    /**
     * The status after a lookup that did not find the outflow. That never refutes the provider's own webhook, because a lookup with the
     * API key of a wrong account finds nothing either.
     *
     * @param refutable whether only operators or files have reported the outflow
     */
    public OutflowStatus afterNotFound(boolean refutable, ProviderContract contract, Instant now) {
        if (openHint == null || !refutable || proven != null) {
            return afterInconclusiveLookup(contract, now);
        }
        OpenHint contradictedHint = openHint.afterContradictingLookup(contract.lookup(), now);
        if (!contradictedHint.isRefuted(contract.lookup(), now)) {
            return withOpenHint(contradictedHint);
        }
        // Operators may have confirmed a real refund under a mistyped ID, so only operators may reverse it.
        return state == OutflowState.CONFIRMED
                ? withOpenHint(contradictedHint.asOverdueHint())
                : new OutflowStatus(OutflowState.REVERSED, null, overruled, null);
    }

    /**
     * The status after a lookup found an entry that is probably not a refund, such as the released remainder of a partial capture at
     * Stripe. The outflow is discarded, unless a proof or two operators have confirmed it. Operators must review their confirmation if the
     * outflow has an open hint, or if the entry belongs to another payment.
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

    /** The status after a lookup got no response, or when the provider does not support lookups. */
    public OutflowStatus afterInconclusiveLookup(ProviderContract contract, Instant now) {
        if (openHint == null || openHint.overdue()) {
            return this;
        }
        // Drop two kinds of hint that are nearly always just stale:
        // 1. The hint contradicts a final failure, and either came from an operator or a file, or cannot be looked up.
        // 2. The hint says "pending" after a success, and cannot be looked up.
        boolean canLookUp = !contract.lookup().ways().isEmpty();
        boolean hasFailedPermanently =
                state == OutflowState.REVERSED && proven == Status.FAILED && contract.isFailureFinal();
        if ((hasFailedPermanently && (openHint.refutable() || !canLookUp))
                || (state == OutflowState.CONFIRMED && isReportedPendingAfterSuccess() && !canLookUp)) {
            return withOpenHint(null);
        }
        if (now.isBefore(openHint.since().plus(contract.timeLimits().unknownFor()))) {
            return this;
        }
        // Keep looking up a refund ID that only operators or a file gave: a later response may show that it is
        // mistyped.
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

    /** Returns a copy whose open hint is already overdue, so that operators must decide. A lookup can still resolve the hint. */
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
     * <p>For example, a refund of 30.00 fails, and operators then see it paid in the dashboard. If the lookup still shows the failure, the
     * money may have been returned a second time, so operators are asked to confirm once more. Their second decision stands.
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
     * Returns the status in the latest proof, or null if there is no proof.
     *
     * <p>Also returns null for a proven failure that is now in question, so that the next failure from the provider counts as a new one. A
     * failure is in question if a later hint made the outflow lower the balance again, if a hint that contradicts it is overdue, or if the
     * lookup that verifies the operators' confirmation is overdue.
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

    /** Whether the hint that {@link #afterOperatorsConfirmRefund} opened is still unverified. */
    private boolean awaitsCheckOfConfirmation() {
        return isConfirmedAgainstFailure() && openHint != null && openHint.reportedStatus() == Status.UNKNOWN;
    }

    private boolean mayLookupShowOldData(ProviderContract contract, Instant now) {
        return openHint != null
                && now.isBefore(openHint.since().plus(contract.lookup().visibilityDelay()));
    }

    /** The status after operators recorded this outflow as paying a refund. An unconfirmed outflow gets a hint, which triggers a lookup. */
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

    /** Discards a proven "pending" status. Used when operators have seen a result that no lookup could confirm. */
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
