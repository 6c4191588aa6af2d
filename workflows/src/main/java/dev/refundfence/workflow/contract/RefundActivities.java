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
 * The steps of a refund, run as local activities. Temporal may run any of them twice or late, so each is idempotent, or does nothing unless
 * its {@link Fence} (a fencing token) belongs to the refund's newest claim.
 *
 * <p>The steps complete, reschedule, fail and manualReview all run the same transaction, {@code FencedWrites.write}, which decides the
 * refund's next state from the provider's stored replies and webhooks. Their names only show the expected decision in Temporal's UI.
 */
@ActivityInterface
public interface RefundActivities {

    /**
     * Stores the refund request and reserves its amount, or returns what is already stored.
     *
     * @param isPlainStart whether the request came only as a run's input, without the update {@code accept}. It is then refused if
     *     Temporal may ignore the case of workflow ids: see {@link WorkflowIds#forRefund}
     */
    @ActivityMethod(name = "accept")
    AcceptAnswer accept(RefundRequest request, boolean isPlainStart);

    /** Cancels a refund that its provider has not taken. The request has only its key and a signature. */
    @ActivityMethod(name = "cancel")
    CancelAnswer cancel(RefundRequest keyOnlyRequest);

    /** After somebody has cancelled the workflow, which must not stop the refund: terminates the calling run and starts a new one. */
    @ActivityMethod(name = "replaceCancelledRun")
    void replaceCancelledRun();

    /**
     * Takes the exclusive right to make one provider call for the refund, if a call is due and the provider's rate limit has room.
     * {@code claimId} is random, and the same in retries.
     */
    @ActivityMethod(name = "claim")
    ClaimAnswer claim(RefundKey key, UUID claimId);

    /** Sends the refund to the provider, if the claim is still the newest and has made no call yet. */
    @ActivityMethod(name = "send")
    CallReport send(Fence fence, Permits permits);

    /** Looks the refund up at the provider, under the same conditions as {@code send}. */
    @ActivityMethod(name = "reconcile")
    CallReport reconcile(Fence fence, Permits permits);

    /** Decides and stores the refund's next state. Called when the refund seems to be paid. */
    @ActivityMethod(name = "complete")
    WriteAnswer complete(Fence fence);

    /** Decides and stores the refund's next state. Called when it seems to need another send or look-up later. */
    @ActivityMethod(name = "reschedule")
    WriteAnswer reschedule(Fence fence);

    /** Decides and stores the refund's next state. Called when it seems to have failed, with no money moved. */
    @ActivityMethod(name = "fail")
    WriteAnswer fail(Fence fence);

    /** Decides and stores the refund's next state. Called when it seems to need an operator's decision. */
    @ActivityMethod(name = "manualReview")
    WriteAnswer manualReview(Fence fence);

    /** The time-outs of a provider call. */
    final class CallLimits {

        /**
         * The time-out of a provider call's activity: the {@code lease} (the claim's duration, within which the call ends) plus time to
         * store the reply, and at least a minute.
         */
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
