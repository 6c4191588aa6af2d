package dev.refundfence.engine.fence;
import dev.refundfence.engine.db.Tx;

import static dev.refundfence.engine.schema.Tables.REFUND_JOBS;

import dev.refundfence.engine.schema.tables.records.RefundJobsRecord;
import dev.refundfence.engine.types.BeginCallResult;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.refund.Fence;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A refund that a worker has locked under its {@link Fence}. Only this class can start a provider call or write a worker's decision, and
 * the only way to get an instance is to present a current fence. A provider's response is evidence and needs no fence; see
 * {@link CallResults}.
 *
 * <p>Each write returns false if one of its {@link FenceStatements} matched no row. The transaction must then be rolled back. Not
 * thread-safe.
 */
final class ClaimedRefund {
    final LockedRefund refund;
    private final FenceStatements fenced;

    private ClaimedRefund(LockedRefund refund, FenceStatements fenced) {
        this.refund = refund;
        this.fenced = fenced;
    }

    /**
     * Locks the refund. Returns null unless the fence belongs to the refund's current claim. A claim whose lease has expired stays current
     * until another worker takes over.
     */
    static @Nullable ClaimedRefund lock(Tx tx, Fence fence) {
        var fenced = new FenceStatements(tx, fence);
        LockedRefund refund = LockedRefund.lock(tx, REFUND_JOBS.ID.eq(fence.jobId()), id -> fenced.lock());
        if (refund == null) {
            return null;
        }
        refund.markLockedByItsWorkflow();
        return new ClaimedRefund(refund, fenced);
    }

    boolean beginLookup() {
        return refund.save(fenced::updateDuringClaim) && fenced.beginCall(refund.now());
    }

    /** Records that a send starts. The first send also stores its time and its request, which later sends repeat byte for byte. */
    boolean beginSend(String request) {
        RefundJobsRecord row = refund.row;
        row.setSentRequest(Objects.requireNonNullElse(row.getSentRequest(), request));
        row.setFirstSentAt(Objects.requireNonNullElse(row.getFirstSentAt(), refund.now()));
        return refund.save(fenced::updateDuringClaim) && fenced.beginCall(refund.now());
    }

    boolean stopCall(BeginCallResult.Rejected rejection, Duration retryAfter) {
        return refund.save(fenced::updateDuringClaim)
                && fenced.stopCall(rejection.reason(), rejection.note(), retryAfter);
    }

    /** Moves the refund out of {@code running}, and saves the other changes to its row in the same statement. */
    boolean endClaim(TransitionCause cause, String worker, String reason) {
        refund.row.setClaimId(null);
        refund.row.setLeaseUntil(null);
        return Transitions.apply(
                refund,
                cause,
                worker,
                reason,
                changes -> fenced.endClaim(changes.getState(), changes) && fenced.closeAttempt(cause, refund.now()));
    }
}
