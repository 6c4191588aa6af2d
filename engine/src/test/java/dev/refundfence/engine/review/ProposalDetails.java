package dev.refundfence.engine.review;

import dev.refundfence.engine.review.rules.Proposal.Details;

/** The details of the proposals that name one thing. */
public final class ProposalDetails {
    private ProposalDetails() {}

    /** {@code lostMinor}: what the dispute took, in the payment's currency; null if it was won. */
    public static Details ofDispute(String id, Long lostMinor) {
        return new Details(null, lostMinor, null, null, null, id);
    }

    public static Details ofOutflow(long id) {
        return new Details(null, null, null, id, null, null);
    }

    public static Details ofCase(long id) {
        return new Details(null, null, null, null, id, null);
    }
}
