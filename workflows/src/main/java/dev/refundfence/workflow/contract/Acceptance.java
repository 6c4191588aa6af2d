package dev.refundfence.workflow.contract;

import dev.refundfence.refund.RefusalCode;

/** The result of requesting a refund. Once a request is stored, repeating it gives an equivalent result. */
public sealed interface Acceptance {

    /** The refund is stored, its amount is reserved, and it will be paid at most once. Only the request that stored it gets this result. */
    record Accepted() implements Acceptance {}

    /** The same refund was accepted before; treat this like {@link Accepted}. {@code state}: its state when it was read. */
    record AlreadyAccepted(String state) implements Acceptance {}

    /** The operation key was already used for a different refund, which is a bug in the caller. Nothing was stored. */
    record Conflict(String message) implements Acceptance {}

    /**
     * Refused. If the code {@linkplain RefusalCode#isStored() is stored}, no money will ever move for this key. Any other refusal
     * stored nothing, and the same order may be accepted later: retry with the same key, never a new one.
     *
     * @param message names the field and the fix
     */
    record Refused(RefusalCode code, String message) implements Acceptance {}
}
