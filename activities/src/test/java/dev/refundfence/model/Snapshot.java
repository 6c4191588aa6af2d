package dev.refundfence.model;

import dev.refundfence.refund.RefundState;
import java.util.ArrayList;
import java.util.List;

/**
 * How a refund stands in the database, as far as the model knows it.
 *
 * @param refund its own row
 * @param books what the payment and the business rows say
 * @param unread a bit for each piece of evidence that nobody has judged
 * @param claims all claims that were ever given, oldest first
 */
public record Snapshot(Refund refund, Books books, int unread, List<Claim> claims) {

    /** {@code claim}: which claim holds it, 0 if none; {@code sent}: whether a send was ever begun. */
    public record Refund(
            RefundState state, ClaimKind next, int attempt, int claim, boolean sent, Due due, boolean notBefore) {}

    /** In amounts of this refund. {@code rows}: business rows. */
    public record Books(int reserved, int refunded, int rows) {}

    /**
     * One attempt.
     *
     * @param heard {@link CallOutcome#NONE} for a silence too: it says nothing
     * @param ended as in {@code ended_as}; empty while it holds the refund
     */
    public record Claim(int claim, ClaimKind kind, boolean called, CallOutcome heard, String ended) {}

    static Snapshot of(World world) {
        Job job = world.job;
        List<Claim> claims = new ArrayList<>();
        for (int attempt = 1; attempt <= job.attempt; attempt++) {
            Row row = world.rows[attempt];
            claims.add(new Claim(row.claimId, row.kind, row.called, heard(row.heard), row.endedAs));
        }
        return new Snapshot(
                new Refund(job.state, job.next, job.attempt, job.claimId, world.everSent(), job.due, job.notBefore),
                new Books(job.reserved, job.refunded(), job.businessRows),
                world.unread,
                List.copyOf(claims));
    }

    /** A second success reads like the first: only the provider knows. */
    private static CallOutcome heard(CallOutcome answer) {
        return answer == CallOutcome.SUCCEEDED_ANEW ? CallOutcome.SUCCEEDED : answer;
    }
}
