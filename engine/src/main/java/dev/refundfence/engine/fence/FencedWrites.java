package dev.refundfence.engine.fence;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.types.ProviderDirectory;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;
import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.NextAction;
import dev.refundfence.core.Truncate;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.db.DatabaseClock;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.fence.evidence.OutcomeColumns;
import dev.refundfence.engine.fence.rules.Decision;
import dev.refundfence.engine.fence.rules.RefundPolicy;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.CallReport.Verdict;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.WriteResult;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The write that ends a claim. It locks the refund if the claim's {@link Fence} is still current, gets its outcome from
 * {@link OutcomeReader}, and writes what {@link RefundPolicy} decides. {@link RefundPayouts} records the money in the same transaction.
 *
 * <p>The write reads everything it needs from the database, so any worker can run it. It is idempotent, so it can be repeated after a
 * {@link CommitUnknownException}. Thread-safe.
 */
public final class FencedWrites {
    private static final int MAX_PENDING_REASON_LENGTH = 255;
    private static final int MAX_FAILURE_CODE_LENGTH = 128;

    private final Transactions transactions;
    private final String worker;
    private final ProviderDirectory providers;

    /**
     * {@code worker} is recorded as the actor of transitions. 
     */
    public FencedWrites(
            Transactions transactions, String worker, ProviderDirectory providers) {
        this.transactions = transactions;
        this.worker = worker;
        this.providers = providers;
    }

    /**
     * Decides what happens next to the refund. If the decision is of the {@code expected} kind, writes it and ends the claim. Otherwise
     * writes nothing, and returns the kind of decision that now applies, so that the workflow can run that step instead.
     */
    public WriteResult write(Fence fence, Verdict expected) {
        return write(fence, expected, FencedWrites::decide);
    }

    /** Lets tests force a decision. */
    WriteResult write(Fence fence, Verdict expected, Decider decider) {
        WriteResult writeResult;
        try {
            writeResult = transactions.run(tx -> write(tx, fence, expected, decider));
        } catch (DuplicateKeyException | RefundPayouts.OutflowOfAnotherRefundException taken) {
            if (taken instanceof DuplicateKeyException key && !key.violatesKey("uk_refund_jobs_provider_refund_id")) {
                throw taken;
            }
            Decision review = new Decision.ManualReview(
                    ReviewReason.OUTCOME_UNKNOWN,
                    Decision.Explanation.because("the provider refund ID already belongs to another refund"));
            writeResult = transactions.run(tx -> write(tx, fence, expected, (refund, contract) -> review));
        }
        transactions.report(new MetricEvent.ResultWriteRequested(writeResult));
        return writeResult;
    }

    private TransactionResult<WriteResult> write(Tx tx, Fence fence, Verdict expected, Decider decider) {
        ClaimedRefund claimed = ClaimedRefund.lock(tx, fence);
        if (claimed == null) {
            return TransactionResult.rollBack(resultForEndedClaim(tx, fence, expected));
        }
        LockedRefund refund = claimed.refund;
        ProviderContract contract = contract(refund);
        refund.row.setNotBefore(earliestLookupAt(refund, contract));
        Decision decision = decider.decide(refund, contract);

        Instant leaseUntil = refund.row.getLeaseUntil();
        if (!apply(claimed, decision, contract)) {
            return TransactionResult.rollBack(resultForEndedClaim(tx, fence, expected));
        }
        // Compare only after writing, because only the write can discover that the provider refund ID belongs to
        // another refund, which turns the decision into a review. If we compared first, the step "manualReview" would
        // never discover that, and would send the workflow back to "complete" forever.
        if (decision.verdict() != expected) {
            return TransactionResult.rollBack(WriteResult.verdictChanged(decision.verdict()));
        }
        PaymentReads.afterClaimEnded(refund.payment, leaseUntil, refund.state() == RefundState.SUCCEEDED);

        return TransactionResult.commit(
                new WriteResult(WriteResult.Status.APPLIED, refund.status(), decision.text(), null));
    }

    /** Returns the kind of decision that {@link #write} would make now. Changes nothing. */
    public Verdict preview(Fence fence) {
        return transactions.read(tx -> {
            ClaimedRefund claimed = ClaimedRefund.lock(tx, fence);
            return claimed == null
                    ? Verdict.RESCHEDULE
                    : decide(claimed.refund, contract(claimed.refund)).verdict();
        });
    }

    interface Decider {
        Decision decide(LockedRefund refund, ProviderContract contract);
    }

    private ProviderContract contract(LockedRefund refund) {
        String provider = refund.row.getProvider();
        ProviderContract contract = providers.contract(provider);
        if (contract == null) {
            throw new IllegalStateException(
                    "provider " + provider + " is not configured here: set refunds.providers." + provider);
        }
        return contract;
    }

    static Decision decide(LockedRefund refund, ProviderContract contract) {
        RefundHistory history = refund.history();
        ProviderOutcome outcome = OutcomeReader.outcomeToDecideOn(refund, contract);
        Decision decision = RefundPolicy.decide(history.facts(), outcome, contract, history.now());
        return history.hasHintSinceCallBegan()
                ? RefundPolicy.withLookupForNewHint(
                        decision, Duration.between(history.now(), earliestLookupAt(refund, contract)))
                : decision;
    }

    /**
     * The earliest time at which a new provider report may trigger a lookup. The lookup waits for the provider's Retry-After. If a report
     * was already waiting when this claim started, the lookup also waits for the contract's first polling interval.
     */
    private static Instant earliestLookupAt(LockedRefund refund, ProviderContract contract) {
        RefundHistory history = refund.history();
        RefundHistory.Claim claim = history.claims().getLast();
        boolean causedByEvidence =
                history.unread().values().stream().anyMatch(claim.call().claimedAt()::isAfter);
        Duration interval = causedByEvidence ? contract.timeLimits().polling().getFirst() : Duration.ZERO;
        return earliestNextCall(refund, interval);
    }

    /**
     * The earliest time for the next call, which is after both {@code wait} and the provider's Retry-After. A refund can be claimed before
     * its {@code not_before} time when a report proves its outcome. The next call then still waits for that time.
     */
    private static Instant earliestNextCall(LockedRefund refund, Duration wait) {
        Duration skipped = EvidenceApplier.hasUnevaluatedFinalOutcome(refund.history())
                ? DatabaseClock.timeLeft(refund.now(), refund.row.original(REFUND_JOBS.NOT_BEFORE))
                : Duration.ZERO;
        Duration retryAfter = refund.history().claims().getLast().retryAfter();
        return refund.now().plus(Collections.max(List.of(wait, skipped, retryAfter)));
    }

    /** Writes the decision. Returns false if the fence rejected the write. */
    private boolean apply(ClaimedRefund claimed, Decision decision, ProviderContract contract) {
        LockedRefund refund = claimed.refund;
        RefundJobsRecord row = refund.row;
        RefundPayouts.recordExtraSuccessesAndFailure(refund, decision, contract);

        return switch (decision) {
            case Decision.Complete(String providerRefundId) -> complete(claimed, providerRefundId, contract);
            case Decision.Reschedule(NextAction next, Duration after, Decision.Explanation why) -> {
                row.setNextAction(next);
                row.setNextRunAt(earliestNextCall(refund, after).truncatedTo(ChronoUnit.MICROS));
                setPendingReasonAndRefundId(row, why);
                updateWait(refund, contract);
                yield claimed.endClaim(TransitionCause.RESCHEDULED, worker, next.word() + ": " + why.text());
            }
            case Decision.Fail(String code) -> {
                row.setFailureCode(toStoredFailureCode(code));
                yield claimed.endClaim(TransitionCause.FAILED, worker, code);
            }
            case Decision.PaidByChargeback paid -> {
                refund.markAsPaidAnotherWay(TransitionCause.DISPUTE_LOST);
                yield claimed.endClaim(TransitionCause.DISPUTE_LOST, worker, paid.text());
            }
            case Decision.ManualReview(ReviewReason decided, Decision.Explanation why) -> {
                boolean isBalanceLow =
                        decided == ReviewReason.INSUFFICIENT_BALANCE || decided == ReviewReason.SELLER_BALANCE_LOW;
                ReviewReason reason =
                        isBalanceLow && isPaidBySeller(refund) ? ReviewReason.SELLER_BALANCE_LOW : decided;
                row.setReviewReason(reason);
                Waits.set(
                        row,
                        new WaitsFor.Review(reason),
                        isBalanceLow ? refund.history().lastSendClaimedAt() : refund.now());
                setPendingReasonAndRefundId(row, why);

                yield claimed.endClaim(TransitionCause.REVIEW, worker, why.text());
            }
        };
    }

    /**
     * Sets what a rescheduled refund waits for. A wait for a top-up is dated from the send, so that a top-up between the send and its
     * response also releases the refund.
     */
    private static void updateWait(LockedRefund refund, ProviderContract contract) {
        if (refund.row.getNextAction() == NextAction.SEND
                && !refund.history().mayCurrentKeyHavePaid()
                && OutcomeColumns.reviewReason(OutcomeReader.combinedOutcome(refund, contract))
                        == ReviewReason.NOT_CAPTURED) {
            Waits.set(refund.row, new WaitsFor.Stopped(StopReason.NOT_CAPTURED), refund.row.getFirstSentAt());
        } else if (!(refund.history().outcomeOfNewestClaim() instanceof ProviderOutcome.Pending pending)) {
            Waits.setFromLatestStop(refund);
        } else if (pending.awaitsFunds()) {
            Waits.set(
                    refund.row,
                    isPaidBySeller(refund) ? WaitsFor.Simple.SELLER_BALANCE_LOW : WaitsFor.Simple.TOP_UP,
                    refund.history().lastSendClaimedAt());
        } else {
            Waits.setWaitingForProvider(refund.row);
        }
    }

    /** Whether the refund is paid from a seller's balance. If that balance is low, the merchant and other sellers are not affected. */
    private static boolean isPaidBySeller(LockedRefund refund) {
        return refund.payment.row().getSeller() != null;
    }

    private boolean complete(ClaimedRefund claimed, String providerRefundId, ProviderContract contract) {
        LockedRefund refund = claimed.refund;
        RefundJobsRecord row = refund.row;
        row.setProviderRefundId(providerRefundId);
        row.setMovedMinor(row.getAmountMinor());
        boolean isConfirmed = RefundPayouts.recordPayout(refund, providerRefundId, contract);
        if (!claimed.endClaim(TransitionCause.COMPLETED, worker, providerRefundId)) {
            return false;
        }

        // The provider may have proven that this refund failed before its success reached us. In that case, the refund
        // moves straight on to RETURNED.
        if (!isConfirmed) {
            EvidenceApplier.markReturnedIfUnpaid(refund, "failed");
        }
        return true;
    }

    static String toStoredFailureCode(String code) {
        return Truncate.text(code, MAX_FAILURE_CODE_LENGTH);
    }

    private static void setPendingReasonAndRefundId(RefundJobsRecord row, Decision.Explanation why) {
        row.setPendingReason(Truncate.text(why.text(), MAX_PENDING_REASON_LENGTH));
        if (why.providerRefundId() != null) {
            row.setProviderRefundId(why.providerRefundId());
        }
    }

    /** The result for a claim that has already ended, either because its write was applied earlier or because another worker took over. */
    private static WriteResult resultForEndedClaim(Tx tx, Fence fence, Verdict expected) {
        TransitionCause endedAs = tx.select(REFUND_ATTEMPTS.ENDED_AS)
                .from(REFUND_ATTEMPTS)
                .where(REFUND_ATTEMPTS.JOB_ID.eq(fence.jobId()))
                .and(REFUND_ATTEMPTS.ATTEMPT.eq(fence.attempt().number()))
                .and(REFUND_ATTEMPTS.CLAIM_ID.eq(fence.claimId().toString()))
                .fetchOne(REFUND_ATTEMPTS.ENDED_AS);
        if (endedAs == null || endedAs == TransitionCause.TAKEN_OVER) {
            return WriteResult.SUPERSEDED;
        }
        Verdict written = switch (endedAs) {
            case COMPLETED -> Verdict.COMPLETE;
            case FAILED -> Verdict.FAIL;
            case DISPUTE_LOST -> Verdict.PAID_ANOTHER_WAY;
            case REVIEW -> Verdict.MANUAL_REVIEW;
            default -> Verdict.RESCHEDULE;
        };
        if (written != expected) {
            return WriteResult.verdictChanged(written);
        }
        return new WriteResult(
                WriteResult.Status.ALREADY_APPLIED,
                LockedRefund.lock(tx, fence.jobId()).status(),
                endedAs.word(),
                null);
    }
}
