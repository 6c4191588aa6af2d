package dev.refundfence.workflow.contract;

import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.RefundKey;
import dev.refundfence.refund.WriteAnswer;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import java.util.UUID;

/**
 * The steps of a refund, run as local activities. Each checks the fence itself, so that Temporal may run it twice or late. The four writes
 * are one transaction under four names: it judges the stored evidence again, and its answer says what it did.
 */
@ActivityInterface
public interface RefundActivities {

    /** Stores the order and reserves its amount, or answers what was stored before; of an order that only names a refund, just that. */
    @ActivityMethod(name = "accept")
    AcceptAnswer accept(RefundOrder order);

    /** Takes a refund back of which nothing was ever sent. {@code stored} only names it, see {@link RefundOrder#stored}. */
    @ActivityMethod(name = "cancel")
    CancelAnswer cancel(RefundOrder stored);

    /** Terminates the calling run with {@link RefundStarts#CANCEL_REFUSED}, and starts the refund's next one. */
    @ActivityMethod(name = "replaceRun")
    void replaceRun();

    /** Raises the attempt if a call is due and the provider's budget has room. {@code claimId}: random; the same for every retry. */
    @ActivityMethod(name = "claim")
    ClaimAnswer claim(RefundKey key, UUID claimId);

    /** Orders the refund at the provider, if the fence still holds and this claim has not called yet. */
    @ActivityMethod(name = "send")
    CallReport send(Fence fence);

    /** Asks the provider what became of the refund, under the same conditions as {@code send}. */
    @ActivityMethod(name = "reconcile")
    CallReport reconcile(Fence fence);

    /** Books the refund. */
    @ActivityMethod(name = "complete")
    WriteAnswer complete(Fence fence);

    /** Gives the claim back until the next call is due. */
    @ActivityMethod(name = "reschedule")
    WriteAnswer reschedule(Fence fence);

    /** Books that no money moved, or that it came back. */
    @ActivityMethod(name = "fail")
    WriteAnswer fail(Fence fence);

    /** Hands the refund to a person. */
    @ActivityMethod(name = "manualReview")
    WriteAnswer manualReview(Fence fence);
}
