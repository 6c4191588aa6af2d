package dev.refundfence.workflow.contract;

import dev.refundfence.core.RefundKey;
import dev.refundfence.refund.AcceptAnswer;
import dev.refundfence.refund.CallReport;
import dev.refundfence.refund.CancelAnswer;
import dev.refundfence.refund.ClaimAnswer;
import dev.refundfence.refund.Fence;
import dev.refundfence.refund.Permits;
import dev.refundfence.refund.WriteAnswer;
import io.temporal.activity.ActivityInterface;
import io.temporal.activity.ActivityMethod;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;

/**
 * The steps of a refund, run as local activities. Temporal may run any of them twice or late: each is idempotent or checks the
 * fence. The four writes are one transaction, {@code FencedWrites.write}, which decides from the stored evidence. Their names only
 * show the expected decision in Temporal's UI.
 */
@ActivityInterface
public interface RefundActivities {

    /** Stores the order and reserves its amount, or returns what is already stored. */
    @ActivityMethod(name = "accept")
    AcceptAnswer accept(RefundOrder order);

    /** Cancels a refund that was never sent. {@code stored} only names it, see {@link RefundOrder#stored}. */
    @ActivityMethod(name = "cancel")
    CancelAnswer cancel(RefundOrder stored);

    /** Terminates the calling run with {@link RefundStarts#CANCEL_REFUSED}, and starts the refund's next one. */
    @ActivityMethod(name = "replaceRun")
    void replaceRun();

    /** Increments the attempt if a call is due and admitted. {@code claimId}: random, and the same in every retry. */
    @ActivityMethod(name = "claim")
    ClaimAnswer claim(RefundKey key, UUID claimId);

    /** Sends the refund to the provider, if the fence still holds and this claim has not called yet. {@code permits}: from the claim. */
    @ActivityMethod(name = "send")
    CallReport send(Fence fence, Permits permits);

    /** Looks the refund up at the provider, under the same conditions as {@code send}. */
    @ActivityMethod(name = "reconcile")
    CallReport reconcile(Fence fence, Permits permits);

    /** The write, expected to book the refund. */
    @ActivityMethod(name = "complete")
    WriteAnswer complete(Fence fence);

    /** The write, expected to release the claim until the next call is due. */
    @ActivityMethod(name = "reschedule")
    WriteAnswer reschedule(Fence fence);

    /** The write, expected to book that no money moved, or that it came back. */
    @ActivityMethod(name = "fail")
    WriteAnswer fail(Fence fence);

    /** The write, expected to open a review. */
    @ActivityMethod(name = "manualReview")
    WriteAnswer manualReview(Fence fence);

    /** The time-outs of a call. */
    final class CallLimits {
        /** A call must begin this soon after its claim, so that a stalled worker cannot exceed the rate limit with a burst. */
        public static final Duration BEGIN_WITHIN = Duration.ofSeconds(5);

        /** When the workflow continues without the call's result. A call ends within its lease, and storing the reply may take 20 s more. */
        public static Duration startToClose(Duration lease) {
            return Collections.max(List.of(Duration.ofSeconds(60), lease.plusSeconds(25)));
        }

        private CallLimits() {}
    }

    /** The types of activity failures, which retry policies and operators see instead of class names. */
    final class FailureTypes {

        /** The database was unreachable or rolled the step back. A retry is safe. */
        public static final String DATABASE = "DatabaseUnavailable";

        /** The connection was lost during COMMIT. A retry with the same claim id or fence finds out whether it committed. */
        public static final String COMMIT_UNKNOWN = "CommitUnknown";

        private FailureTypes() {}
    }
}
