package dev.refundfence.engine.model;

import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.refund.RefundState;
import java.util.ArrayList;
import java.util.List;

/**
 * A refund's rows in the database, reduced to what the model covers.
 *
 * @param refund its own row
 * @param books the payment's balance and the refund's outflows
 * @param unread one bit for each unread observation
 * @param claims all claims ever granted, oldest first
 */
public record Snapshot(Refund refund, Books books, int unread, List<Claim> claims) {

    /** The refund's row. {@code claim}: the holding claim, 0 if none; {@code sent}: whether a send has ever begun. */
    public record Refund(
            RefundState state, ClaimKind next, int attempt, int claim, boolean sent, Due due, boolean notBefore) {}

    /**
     * Amounts are multiples of this refund. An outflow without a row is reversed.
     *
     * @param first the outflow of the provider's first refund
     * @param isCase whether the outflows of the closed refund differ from what its caller heard
     */
    public record Books(int reserved, int refunded, OutflowState first, OutflowState second, boolean isCase) {}

    /**
     * One attempt.
     *
     * @param heard the call result; {@link CallOutcome#NONE} also if it is unknown
     * @param ended as in {@code ended_as}; empty while it holds the refund
     */
    public record Claim(int claim, ClaimKind kind, boolean called, CallOutcome heard, String ended) {}

    static Snapshot of(World world) {
        Job job = world.job;
        List<Claim> claims = new ArrayList<>();
        for (int attempt = 1; attempt <= job.attempt; attempt++) {
            AttemptRow row = world.rows[attempt];
            claims.add(new Claim(row.claimId, row.kind, row.called, asStored(row.result), row.endedAs));
        }
        return new Snapshot(
                new Refund(job.state, job.next, job.attempt, job.claimId, world.everSent(), job.due, job.notBefore),
                new Books(
                        job.reserved,
                        job.refunded(),
                        job.first.state,
                        job.second ? OutflowState.CONFIRMED : OutflowState.REVERSED,
                        job.isCase()),
                world.unread,
                List.copyOf(claims));
    }

    /** The attempt's row does not distinguish a second success from the first. */
    private static CallOutcome asStored(CallOutcome outcome) {
        return outcome == CallOutcome.SUCCEEDED_ANEW ? CallOutcome.SUCCEEDED : outcome;
    }
}
