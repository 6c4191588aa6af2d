package dev.refundfence.engine.refund;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.core.Truncate;
import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.refund.rules.Decision;
import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A refund that a worker has locked under its {@link Fence}. Only this class can start a provider call or write a worker's decision, and
 * the only way to get an instance is to present a current fence. A provider's response is evidence, and needs no fence.
 *
 * <p>Every method throws {@link StaleFenceException} if the claim has ended. Not thread-safe.
 */
public final class ClaimedRefund {

    private static final int MAX_PENDING_REASON_LENGTH = 255;

    public final LockedRefund refund;
    private final FenceStatements fenced;

    private ClaimedRefund(LockedRefund refund, FenceStatements fenced) {
        this.refund = refund;
        this.fenced = fenced;
    }

    /** Locks the refund. A claim whose lease has expired stays current until another worker takes over. */
    public static ClaimedRefund lock(Tx tx, Fence fence) {
        var fenced = new FenceStatements(tx, fence);
        LockedRefund refund = LockedRefund.lock(tx, REFUND_JOBS.ID.eq(fence.jobId()), _ -> fenced.lock());
        if (refund == null) {
            throw new StaleFenceException(fence);
        }
        refund.markLockedByItsWorkflow();
        return new ClaimedRefund(refund, fenced);
    }

    /** Keeps the claim from ending during this transaction, without locking the payment. The refund cannot be changed that way. */
    public static Refund lockRowOnly(Tx tx, Fence fence) {
        return new Refund(new FenceStatements(tx, fence).lock());
    }

    public void beginLookup() {
        refund.save(fenced::updateDuringClaim);
        fenced.beginCall(refund.now());
    }

    /** Records that a send starts. The first send also stores its time and its request, which later sends repeat byte for byte. */
    public void beginSend(String request) {
        RefundJobsRecord row = refund.row;
        row.setSentRequest(Objects.requireNonNullElse(row.getSentRequest(), request));
        row.setFirstSentAt(Objects.requireNonNullElse(row.getFirstSentAt(), refund.now()));
        refund.save(fenced::updateDuringClaim);
        fenced.beginCall(refund.now());
    }

    public void stopCall(BeginCallResult.Rejected rejection, Duration retryAfter) {
        refund.save(fenced::updateDuringClaim);
        fenced.stopCall(rejection.reason(), rejection.note(), retryAfter);
    }

    /** Ends the claim with a success. Record the provider's refund as an outflow first. */
    public void complete(String worker, String providerRefundId) {
        refund.row.setProviderRefundId(providerRefundId);
        refund.row.setMovedMinor(refund.row.getAmountMinor());
        close(TransitionCause.COMPLETED, worker, providerRefundId);
    }

    public void fail(String worker, String code) {
        refund.setFailureCode(code);
        close(TransitionCause.FAILED, worker, code);
    }

    /** Ends the claim, because a chargeback has paid the customer. */
    public void closeAsChargedBack(String worker, String reason) {
        refund.markAsPaidAnotherWay(TransitionCause.DISPUTE_LOST);
        close(TransitionCause.DISPUTE_LOST, worker, reason);
    }

    /** Ends the claim, and makes another call due. New evidence can bring that call forward, but not before {@code notBefore}. */
    public void reschedule(
            String worker, Decision.Reschedule decision, Instant at, Schedule.Waiting waiting, Instant notBefore) {
        Decision.Explanation why = decision.why();
        var due = new Schedule.Due(decision.next(), at, waiting, Truncate.text(why.text(), MAX_PENDING_REASON_LENGTH));
        keepOpen(
                TransitionCause.RESCHEDULED,
                due,
                why,
                notBefore,
                worker,
                due.action().word() + ": " + why.text());
    }

    /** Ends the claim with a manual review. See {@link #reschedule} for {@code notBefore}. */
    public void review(String worker, ReviewReason reason, Decision.Explanation why, Instant since, Instant notBefore) {
        var review = new Schedule.InReview(reason, since, Truncate.text(why.text(), MAX_PENDING_REASON_LENGTH));
        keepOpen(TransitionCause.REVIEW, review, why, notBefore, worker, why.text());
    }

    private void keepOpen(
            TransitionCause cause,
            Schedule next,
            Decision.Explanation why,
            Instant notBefore,
            String worker,
            String reason) {
        refund.row.setNotBefore(notBefore);
        if (why.providerRefundId() != null) {
            refund.row.setProviderRefundId(why.providerRefundId());
        }
        Transitions.apply(refund, cause, next, worker, reason, endClaim(cause));
    }

    private void close(TransitionCause cause, String worker, String reason) {
        Transitions.close(refund, cause, worker, reason, endClaim(cause));
    }

    private Consumer<RefundJobsRecord> endClaim(TransitionCause cause) {
        return changes -> {
            fenced.endClaim(changes.getState(), changes);
            fenced.closeAttempt(cause, refund.now());
        };
    }
}
