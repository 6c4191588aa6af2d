package dev.refundfence.engine.review.rules;

import dev.refundfence.engine.types.ProposalStatus;

/**
 * A stored decision or refund request, as far as the rules need it to say whether it can be approved.
 *
 * @param version the {@link DecisionFacts#version} that a decision is valid for
 * @param requestHash for a refund request, the digest of the values to approve
 * @param effect what it does to the money, such as {@code book 15.00 EUR}
 */
public record StoredProposal(long id, ProposalStatus status, String version, String requestHash, String effect) {}
