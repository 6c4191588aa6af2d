package dev.refundfence.store.review;

import dev.refundfence.core.Money;
import dev.refundfence.rules.TransitionCause;
import dev.refundfence.schema.tables.records.RefundJobsRecord;
import dev.refundfence.store.intake.DailyLimits;
import dev.refundfence.store.job.CancelRule;
import dev.refundfence.store.job.Holds;
import dev.refundfence.store.job.Jobs;
import dev.refundfence.store.job.LockedRefund;
import dev.refundfence.store.job.Transitions;
import dev.refundfence.store.review.ResolutionAnswer.Obstacle;
import dev.refundfence.store.review.ResolutionAnswer.Refused;
import org.jspecify.annotations.Nullable;

/** Approves and rejects the send of a refund that is held for approval ({@link Resolution#SEND}). */
final class SendProposal {

    private SendProposal() {}

    /**
     * The text that an approval repeats. For example, a refund of 15.00 EUR waits as {@code send 15.00 EUR}. Once support gives 5.00 back in
     * the dashboard, which may be for the same debt, it waits as {@code send 15.00 EUR beside 5.00 EUR given back elsewhere}.
     */
    static String effect(RefundJobsRecord refund, OtherMoney other) {
        String effect = "send " + Jobs.amount(refund);
        if (other.outsideMinor() > 0) {
            effect += " beside " + new Money(other.outsideMinor(), refund.getCurrency()) + " given back elsewhere";
        }
        if (other.refundsMinor() > 0) {
            effect += (other.outsideMinor() > 0 ? " and " : " beside ")
                    + new Money(other.refundsMinor(), refund.getCurrency())
                    + " in other refunds up to id " + other.newestRefundId()
                    + (other.hasSameAmount() ? " including the same amount" : "");
        }
        return effect;
    }

    /** Marks the proposal as applied and lifts the refund's hold. The transaction must roll back unless this returns null. */
    static @Nullable Refused approve(
            LockedRefund refund, ProposedResolution proposed, OtherMoney shown, String approver, DailyLimits limits) {
        RefundJobsRecord row = refund.row;
        proposed.row().setNewestIdShownToApprover(shown.newestRefundId());
        proposed.markApplied(approver, refund.now());
        Holds.update(refund);
        // A caller's request was counted against the daily limit when it was accepted; an operator's is counted now.
        if (row.getRequestedBy() == null) {
            return null;
        }
        // Whether an operator's refund opens a case depends on which other refunds the approver was shown.
        refund.payment.markForRecount();
        return limits.tryCount(refund.sql, Jobs.request(row), refund.now()) == null
                ? null
                : new Refused(
                        Obstacle.DAILY_LIMIT_EXCEEDED,
                        "this would take " + row.getCaller() + " over its daily limit (refunds.callers."
                                + row.getCaller()
                                + ".limits); approve it after 00:00 UTC, or when the limit is raised");
    }

    /** Cancels the refund, which frees its amount. Returns why it could not, or null. */
    static @Nullable Refused reject(LockedRefund refund, String reason, String operator) {
        if (!CancelRule.canCancel(refund)) {
            return new Refused(
                    Obstacle.TOO_EARLY,
                    "the refund must be looked up before it can be rejected; try again when it is held");
        }
        refund.row.setFailureCode(Resolutions.REJECTED);
        Transitions.apply(refund, TransitionCause.CANCELLED, operator, reason);
        return null;
    }
}
