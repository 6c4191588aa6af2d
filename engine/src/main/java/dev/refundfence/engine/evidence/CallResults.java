package dev.refundfence.engine.evidence;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;

import dev.refundfence.core.Money;
import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.Outflows;
import dev.refundfence.engine.books.PaymentReads;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.db.MetricEvent;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.ClaimedRefund;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.ObservationLog;
import dev.refundfence.engine.refund.OutcomeColumns;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.StaleFenceException;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.PaymentHint;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReportedRefund;
import dev.refundfence.provider.Response;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.sql.TransactionResult;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the result of a provider call. A result is evidence, so it is stored even if the worker's fence is out of date. Storing a result
 * never ends a claim.
 */
public record CallResults(ProviderDirectory providers) {

    private static final Logger LOG = LoggerFactory.getLogger(CallResults.class);

    /** Whether the result is a successful send whose response reports nothing else about the payment. */
    public static boolean isPlainSuccess(CallResult result) {
        Response response = result.response();
        return result.kind() == NextAction.SEND
                && result.outcome() instanceof ProviderOutcome.Succeeded
                && response != null
                && response.hint() == null;
    }

    /**
     * The fast path: stores a {@linkplain #isPlainSuccess plain success} if the sending worker still holds the claim. That worker's final
     * write will record the refund as paid, so this method neither locks the payment nor loads its records.
     *
     * <p>If the claim has ended, this returns false and rolls back. The rollback releases the refund's lock, which the worker must not hold
     * while it then waits for the payment's lock.
     */
    public static TransactionResult<Boolean> storeSuccessIfStillClaimed(Tx tx, CallResult result) {
        Refund row;
        try {
            row = ClaimedRefund.lockRowOnly(tx, result.fence());
        } catch (StaleFenceException ended) {
            return TransactionResult.rollBack(false);
        }
        PausePoint.ROW_LOCKED.reach();
        recordOutcome(tx, result);
        var origin =
                new Origin(row.provider(), row.providerAccount(), ReportSource.SEND, Origin.Grade.LATEST_PROOF, true);
        ObservationLog.append(
                tx,
                origin,
                dedupKey(result),
                reference(row, result),
                result.outcome(),
                Objects.requireNonNull(result.response()));
        tx.reportAfterCommit(new MetricEvent.EvidenceStored("send", true));

        return TransactionResult.commit(true);
    }

    /**
     * Records the outcome of a call that has started. Returns false if the call already has an outcome. The call is found by its claim ID,
     * because a restored database can issue the same attempt number twice.
     */
    private static boolean recordOutcome(Tx tx, CallResult result) {
        ProviderOutcome outcome = result.outcome();
        int rows = tx.update(REFUND_ATTEMPTS)
                .set(REFUND_ATTEMPTS.OUTCOME, OutcomeKind.of(outcome))
                .set(
                        REFUND_ATTEMPTS.STOP_REASON,
                        outcome instanceof ProviderOutcome.NotSent stopped ? stopped.reason() : null)
                .set(REFUND_ATTEMPTS.DETAIL, OutcomeColumns.detail(outcome))
                .set(REFUND_ATTEMPTS.RETRY_AFTER_MS, Backoff.retryAfter(outcome).toMillis())
                .where(REFUND_ATTEMPTS.CLAIM_ID.eq(result.fence().claimId().toString()))
                .and(REFUND_ATTEMPTS.CALLED_AT.isNotNull())
                .and(REFUND_ATTEMPTS.OUTCOME.isNull())
                .execute();
        return rows == 1;
    }

    /** Stores any result, and applies it to our records of the payment. */
    public StoreOutcome store(Tx tx, CallResult result) {
        LockedRefund refund = LockedRefund.lock(tx, result.key());
        if (refund == null) {
            LOG.error(
                    "refund {} is missing from the database; its provider call returned {}",
                    result.key(),
                    result.outcome());
            return StoreOutcome.REFUND_LOST;
        }
        ProviderOutcome outcome = result.outcome();
        if (recordOutcome(refund.tx, result)
                && result.kind() == NextAction.SEND
                && outcome instanceof ProviderOutcome.Declined declined
                && declined.replayed()) {
            markEarlierSendsDeclined(refund, result.fence().attempt().number());
        }
        boolean late = !result.fence().equals(refund.currentFence());
        if (result.response() != null) {
            refund.reloadClaims();
            storeAndApplyResponse(refund, result, result.response(), late);
        }
        // This call paid nothing. If we had attributed one of the provider's refunds to it, that refund may be somebody
        // else's, so recompute the payment's balance.
        if ((outcome instanceof ProviderOutcome.NotSent || outcome instanceof ProviderOutcome.Declined)
                && (late || refund.hasOutflows())) {
            refund.payment.markForRecount();
        }
        return late ? StoreOutcome.LATE : StoreOutcome.IN_TIME;
    }

    /**
     * Marks earlier sends that got no response as declined, once the provider has replayed a stored decline for their idempotency key.
     *
     * <p>For example, Stripe declines 45.00 because the balance is too low. The response is lost, and the resend gets Stripe's stored
     * decline. Had the first send been paid, Stripe would have replayed a success instead. If the first send is still in flight, it will
     * get the same decline: we resend only within {@link ProviderContract#resendWindow}, so both requests arrive before the key expires.
     * Later sends are not marked.
     */
    private static void markEarlierSendsDeclined(LockedRefund refund, long replayedAttempt) {

        refund.tx
                .update(REFUND_ATTEMPTS)
                .set(REFUND_ATTEMPTS.OUTCOME, OutcomeKind.DECLINED)
                .set(
                        REFUND_ATTEMPTS.DETAIL,
                        "no response; attempt " + replayedAttempt
                                + " got the provider's stored decline for the same idempotency key")
                .where(REFUND_ATTEMPTS.JOB_ID.eq(refund.row().id()))
                .and(REFUND_ATTEMPTS.ATTEMPT.gt(refund.row().keyRenewedAfterAttempt()))
                .and(REFUND_ATTEMPTS.ATTEMPT.lt(replayedAttempt))
                .and(REFUND_ATTEMPTS.KIND.eq(NextAction.SEND))
                .and(REFUND_ATTEMPTS.CALLED_AT.isNotNull())
                .and(REFUND_ATTEMPTS.OUTCOME.isNull().or(REFUND_ATTEMPTS.OUTCOME.eq(OutcomeKind.UNKNOWN)))
                .execute();
    }

    private static ReportSource source(CallResult result) {
        return result.kind() == NextAction.SEND ? ReportSource.SEND : ReportSource.LOOKUP;
    }

    /** A claim makes only one call, so the claim ID identifies the response if it is stored twice. */
    private static String dedupKey(CallResult result) {
        return source(result).word() + "/" + result.fence().claimId();
    }

    private static ObservationLog.RefundReference reference(Refund row, CallResult result) {
        return new ObservationLog.RefundReference(
                row.id(), result.fence().attempt().number(), row.providerKey(), null);
    }

    /**
     * Stores the response for a refund that is missing from the database, as an unconfirmed report about its payment. Returns the
     * observation's ID.
     */
    public static long storeResponseOfLostRefund(Tx tx, String account, SendRequest send, CallResult result) {
        var origin = new Origin(send.provider(), account, source(result), Origin.Grade.HINT, true);
        ReportedRefund reported = ReportedRefund.of(result.outcome(), send.amount());
        if (reported != null) {
            var withPayment = new ReportedRefund(
                    reported.providerRefundId(),
                    List.of(send.providerPaymentId()),
                    reported.amount(),
                    reported.status());
            EvidenceApplier.applyReport(tx, null, withPayment, origin, result.outcome());
        }
        var about = new ObservationLog.RefundReference(
                null, null, send.providerKey().value(), null);
        return ObservationLog.append(
                tx, origin, dedupKey(result), about, result.outcome(), Objects.requireNonNull(result.response()));
    }

    private void storeAndApplyResponse(LockedRefund refund, CallResult result, Response response, boolean late) {
        Refund row = refund.row();

        ProviderContract contract = providers.contract(row.provider());
        Origin origin = refund.payment.origin(
                source(result),
                late ? Origin.Grade.PROOF : Origin.Grade.LATEST_PROOF,
                contract == null || contract.isFailureFinal());
        long id =
                refund.appendObservation(origin, dedupKey(result), reference(row, result), result.outcome(), response);
        refund.tx.reportAfterCommit(
                new MetricEvent.EvidenceStored(origin.source().word(), true));
        if (late) {
            refund.tx.reportAfterCommit(new MetricEvent.LateResponse());
            // The worker no longer holds the claim, so flag its response for the next worker to evaluate. A response
            // that arrives in time needs no flag: FencedWrites evaluates it before the claim ends, and so before any
            // other send.
            EvidenceApplier.onNewObservation(refund, refund.history().observation(id));
        }
        PaymentHint hint = response.hint();
        boolean succeeded = result.outcome() instanceof ProviderOutcome.Succeeded;
        // If a success arrives during its claim, FencedWrites records the money later, and the amount stays reserved
        // until then. But a response with a PaymentHint can make us read the payment from the provider before that
        // write, so its money is recorded now.
        if (late || !succeeded || hint != null) {
            EvidenceApplier.applyReport(refund, result.outcome(), response, origin);
        }
        Money total = hint == null ? null : hint.refunded();
        if (total != null && (succeeded || result.outcome() instanceof ProviderOutcome.Pending)) {
            Outflows.escalateUnexplainedTotal(refund.payment, origin, total);
        } else if (hint != null) {
            Outflows.applyPaymentHint(refund.payment, origin, hint);
        } else if (contract != null && mayMeanRefundedAlready(result.outcome(), contract)) {
            PaymentReads.scheduleInBackground(refund.payment);
        }
    }

    /**
     * Whether the payment should be read after this outcome, whatever the provider's error message says. For example, support refunds all
     * 100.00 just before our send, and the provider responds "That amount cannot be refunded". The read does not block any send, and opens
     * no case if it finds nothing.
     */
    private static boolean mayMeanRefundedAlready(ProviderOutcome outcome, ProviderContract contract) {
        ReviewReason reason = OutcomeColumns.reviewReason(outcome);
        boolean isUnclear = reason == ReviewReason.DECLINE_UNCLEAR;
        boolean isFinal = reason == null && outcome instanceof ProviderOutcome.Declined;
        return contract.capabilities().readsPayment() && (isUnclear || isFinal);
    }
}
