package dev.refundfence.engine.types;

import dev.refundfence.core.LowerCaseEnum;

/** The status of an operator's proposal, or of a refund's request for approval. Stored in {@code review_resolutions.status}. */
public enum ProposalStatus implements LowerCaseEnum {
    /** An operator's proposal awaits its second approval. */
    WAITING,
    /** A refund request awaits approval. Unlike a proposal, the request stays valid if the payment changes. */
    REQUESTED,
    APPLIED,
    /** An operator rejected the proposal or request. The word is also the {@code failure_code} of a rejected refund. */
    REJECTED,
    /** The facts changed before the proposal was approved, or a newer proposal replaced it. */
    OUTDATED
}
