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
 * The steps of a refund. Temporal may run any of them twice or late, so each is idempotent, or does nothing unless its {@link Fence} (a
 * fencing token) belongs to the refund's newest claim.
 *
 * <p>The last five end a claim. Each checks the stored evidence under the refund's lock, and writes only what its name says. If the evidence
 * now calls for another of them, it writes nothing and returns that as {@link WriteResult#newVerdict}.
 */
@ActivityInterface
public interface RefundActivities {

    /** Validates and stores the request and reserves its amount, or returns what is already stored. */
    @ActivityMethod(name = "accept")
    IntakeResult accept(RefundRequest request);

    /** Cancels the refund if it cannot have been paid, and records that in the audit log. */
    @ActivityMethod(name = "cancel")
    CancelResult cancel(RefundKey key);

    /** After a cancellation that came too late: terminates the calling run, and starts a new one. Both say why. */
    @ActivityMethod(name = "replaceRun")
    void replaceRun(RefundKey key);

    /**
     * Takes the exclusive right to make one provider call for the refund, if a call is due and the provider's rate limit has room.
     * {@code claimId} is random, and the same in retries.
     */
    @ActivityMethod(name = "claim")
    ClaimResult claim(RefundKey key, UUID claimId);

    /**
     * Sends the refund to the provider, if the claim is still the newest and has made no call yet. It has no retries, but an operator's
     * Reset or Unpause can still run it again, and then it sends nothing.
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

    /** Records that a lost dispute has already paid the customer. */
    @ActivityMethod(name = "closeAsPaidAnotherWay")
    WriteResult closeAsPaidAnotherWay(Fence fence);

    /** Hands the refund to an operator. */
    @ActivityMethod(name = "manualReview")
    WriteResult manualReview(Fence fence);

    /** The result of {@link #cancel}. */
    enum CancelResult {
        /** Nothing was or will be paid. */
        CANCELLED,
        /** It cannot be decided now, for example in recovery mode or while another run has the claim. */
        TRY_LATER,
        /** The provider may have paid the refund, or it has ended in another way, or the database does not have it. */
        TOO_LATE
    }
}
