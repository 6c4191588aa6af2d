package dev.refundfence.engine.evidence;

import static dev.refundfence.engine.schema.Tables.REFUND_ATTEMPTS;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.Origin;
import dev.refundfence.engine.books.rules.Backoff;
import dev.refundfence.engine.db.PausePoint;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.ClaimedRefund;
import dev.refundfence.engine.refund.LockedRefund;
import dev.refundfence.engine.refund.OutcomeColumns;
import dev.refundfence.engine.refund.Refund;
import dev.refundfence.engine.refund.StaleFenceException;
import dev.refundfence.engine.refund.rules.CallResult;
import dev.refundfence.engine.types.OutcomeKind;
import dev.refundfence.engine.types.ProviderDirectory;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.sql.CommitUnknownException;
import dev.refundfence.sql.DuplicateKeyException;
import dev.refundfence.sql.TransactionResult;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the result of a provider call. A result is evidence, so it is stored even if the worker's fence is out of date. Storing a result
 * never ends a claim.
 */
public record CallResults(Transactions transactions, ProviderDirectory providers) {

    private static final Logger LOG = LoggerFactory.getLogger(CallResults.class);

    /**
     * Stores a call's result, even if the claim has ended, because the result may show that money was paid. Call this only for a call that
     * has begun. It is idempotent, so it can be repeated after a {@link CommitUnknownException}.
     */
    public StoreOutcome store(CallResult result) {
        try {
            boolean isPlainSuccess = result.kind() == NextAction.SEND && OutflowRecorder.leavesToItsWorker(result);
            if (isPlainSuccess && transactions.run(tx -> storeSuccessIfStillClaimed(tx, result))) {
                return StoreOutcome.IN_TIME;
            }
            return transactions.write(tx -> store(tx, result));
        } catch (DuplicateKeyException duplicate) {
            return StoreOutcome.DUPLICATE;
        }
    }

    /** Stores the response after {@link StoreOutcome#REFUND_LOST}, as an unconfirmed report about the refund's payment. Idempotent. */
    public void storeResponseOfLostRefund(SendRequest send, CallResult result) {
        if (result.response() == null) {
            return;
        }
        String account = Objects.requireNonNull(providers.account(send.provider()));
        var origin = new Origin(send.provider(), account, source(result), Origin.Grade.HINT, true);
        try {
            transactions.write(tx -> Evidence.record(tx, new Report.ResponseOfLostRefund(origin, send, result)));
        } catch (DuplicateKeyException duplicate) {
            LOG.debug("the call result of {} was already stored", result.key());
        }
    }

    /**
     * The fast path: stores a plain success if the sending worker still holds the claim. That worker's final
     * write will record the refund as paid, so this method neither locks the payment nor loads its records.
     *
     * <p>If the claim has ended, this returns false and rolls back. The rollback releases the refund's lock, which the worker must not hold
     * while it then waits for the payment's lock.
     */
    private static TransactionResult<Boolean> storeSuccessIfStillClaimed(Tx tx, CallResult result) {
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
        Evidence.appendResponse(tx, row, origin, result);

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
    private StoreOutcome store(Tx tx, CallResult result) {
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
            Evidence.record(tx, toReport(refund, result, late));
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

    private Report toReport(LockedRefund refund, CallResult result, boolean late) {
        ProviderContract contract = providers.contract(refund.row().provider());
        Origin origin = refund.payment.origin(
                source(result),
                late ? Origin.Grade.PROOF : Origin.Grade.LATEST_PROOF,
                contract == null || contract.isFailureFinal());
        return new Report.CallResponse(origin, refund, result, late, contract);
    }
}
