package dev.refundfence.activity;

import dev.refundfence.core.RefundKey;
import dev.refundfence.engine.Refunds;
import dev.refundfence.engine.db.RecoveryModeException;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.intake.Canceller;
import dev.refundfence.refund.CancellationResult;
import dev.refundfence.workflow.contract.RefundActivities.CancelResult;
import java.util.function.Supplier;

/** Carries out a cancellation that was requested in Temporal. Each method is idempotent. Thread-safe. */
public record WorkflowCancels(Refunds refunds) {

    /** Cancels a stored refund. */
    public CancelResult cancelRefund(RefundKey key) {
        return resultOf(() -> refunds.cancel(key, Canceller.WORKFLOW));
    }

    /** Leaves a tombstone for an authenticated request that is not stored. If it has been stored meanwhile, cancels its refund. */
    public CancelResult cancelRequest(RefundKey key) {
        return resultOf(() -> {
            CancellationResult stored = refunds.cancel(key, Canceller.WORKFLOW);
            if (!(stored instanceof CancellationResult.NotFound)) {
                return stored;
            }
            // The dismissal is for the audit log. It does nothing if the inbox had no room for the request.
            refunds.dismissRejected(Scope.ALL, key, Canceller.TEMPORAL_USER, "The workflow was cancelled");
            return refunds.cancel(key, Canceller.SHOP);
        });
    }

    private static CancelResult resultOf(Supplier<CancellationResult> cancel) {
        try {
            return switch (cancel.get()) {
                case CancellationResult.AlreadySent _, CancellationResult.Closed _ -> CancelResult.TOO_LATE;
                case CancellationResult.InProgress _ -> CancelResult.TRY_LATER;
                case CancellationResult.Cancelled _, CancellationResult.CancelledBeforeRequest _ ->
                    CancelResult.CANCELLED;
                // A database restore may have lost a refund that was paid, so do not report it as cancelled.
                case CancellationResult.NotFound _ -> CancelResult.TOO_LATE;
            };
        } catch (RecoveryModeException inRecoveryMode) {
            // Return instead of letting Temporal retry, so that the workflow can continue its lookups during
            // recovery mode.
            return CancelResult.TRY_LATER;
        }
    }
}
