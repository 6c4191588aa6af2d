package dev.refundfence.workflow.contract;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.ClaimResult;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.IntakeResult;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.WriteResult;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import java.util.UUID;

/**
 * The steps of a refund. Temporal may run any activity twice or late. Each activity is therefore either idempotent, or does nothing unless
 * its {@link Fence} (a fencing token) belongs to the refund's newest claim.
 *
 * <p>Five activities write the result of a provider call and release the claim: {@link #complete}, {@link #reschedule}, {@link #fail},
 * {@link #closeAsPaidAnotherWay} and {@link #manualReview}. Each locks the refund and checks the provider's stored responses and webhooks
 * again. If a different activity now applies, it writes nothing and returns that step as {@link WriteResult#newVerdict}.
 */
@ActivityInterface
public interface RefundActivities {

    /**
     * Validates the request, stores the refund and reserves its amount. For a repeated request, returns the existing refund. If an earlier
     * run was cancelled, and then terminated before it stored its request, cancels the key first.
     */
    @ActivityMethod(name = "accept")
    IntakeResult accept(RefundRequest request);

    /** Lists a request that the workflow has rejected in the inbox, if its caller is authenticated and its key is known. */
    @ActivityMethod(name = "recordRejection")
    void recordRejection(RefundRequest request, IntakeResult.Rejected rejection);

    /** Like {@link #recordRejection}, for input that is not a request. {@code json} may be any text. */
    @ActivityMethod(name = "recordUndecodable")
    void recordUndecodable(String json, IntakeResult.Rejected rejection);

    /** Lists a request in the inbox whose key belongs to a request that waits for its provider, if its caller is authenticated. */
    @ActivityMethod(name = "recordConflict")
    void recordConflict(RefundRequest request, IntakeResult.Conflict conflict);

    /** Whether a refund has this key. */
    @ActivityMethod(name = "isStored")
    boolean isStored(RefundKey key);

    /** Like {@link #cancel}, for a request that waits for its provider. If no refund has the key, leaves a tombstone. */
    @ActivityMethod(name = "cancelRequest")
    CancelResult cancelRequest(RefundKey key);

    /** Cancels the refund if an earlier run was cancelled, and then terminated before it could cancel the refund. */
    @ActivityMethod(name = "applyDiscardedCancel")
    void applyDiscardedCancel(RefundKey key);

    /** Cancels the refund if it is certain that nothing was paid, and records the cancellation in the audit log. */
    @ActivityMethod(name = "cancel")
    CancelResult cancel(RefundKey key);

    /**
     * Terminates the calling run and starts a new one, after a cancellation that came too late. Both runs show the reason in Temporal's UI.
     */
    @ActivityMethod(name = "replaceRun")
    void replaceRun(RefundKey key);

    /**
     * Acquires the exclusive right to make one provider call for the refund, if a call is due and the provider's rate limit allows it.
     * {@code claimId} is a random ID that stays the same when the activity is retried.
     */
    @ActivityMethod(name = "claim")
    ClaimResult claim(RefundKey key, UUID claimId);

    /**
     * Sends the refund to the provider, if the claim is still the newest and has not made a call yet. This activity is not retried. If an
     * operator runs it again with Reset or Unpause, it sends nothing.
     */
    @ActivityMethod(name = "send")
    CallReport send(Fence fence, Permits permits);

    /** Looks the refund up at the provider, under the same conditions as {@code send}. */
    @ActivityMethod(name = "reconcile")
    CallReport reconcile(Fence fence, Permits permits);

    /** Records the refund as paid. */
    @ActivityMethod(name = "complete")
    WriteResult complete(Fence fence);

    /** Schedules another send or lookup. */
    @ActivityMethod(name = "reschedule")
    WriteResult reschedule(Fence fence);

    /** Records that no money moved and none will. */
    @ActivityMethod(name = "fail")
    WriteResult fail(Fence fence);

    /** Records that the customer already has the money from a dispute that the merchant lost. */
    @ActivityMethod(name = "closeAsPaidAnotherWay")
    WriteResult closeAsPaidAnotherWay(Fence fence);

    /** Moves the refund to manual review, where an operator decides. */
    @ActivityMethod(name = "manualReview")
    WriteResult manualReview(Fence fence);

    /** The result of {@link #cancel}. */
    enum CancelResult {
        /** Nothing was or will be paid. */
        CANCELLED,
        /** The refund cannot be cancelled right now, for example in recovery mode or while another run holds the claim. */
        TRY_LATER,
        /**
         * The provider may have paid the refund, the refund reached a different final state, or the refund is missing from the database.
         */
        TOO_LATE
    }
}
