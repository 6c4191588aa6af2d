package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** How far an operator's proposal, or a refund's request for approval, has come: {@code review_resolutions.status}. */
public enum ProposalStatus implements LowerCaseEnum {
    /** An operator's proposal waits for its approval. */
    WAITING,
    /** A refund request waits for its approval. Unlike a proposal, it stays valid if the payment changes. */
    REQUESTED,
    APPLIED,
    /** An operator has rejected it. The word is also the {@code failure_code} of a rejected refund. */
    REJECTED,
    /** The facts changed before the approval, or a newer proposal has replaced it. */
    OUTDATED
}
