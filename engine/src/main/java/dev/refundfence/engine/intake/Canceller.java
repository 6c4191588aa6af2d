package dev.refundfence.engine.intake;

import org.jspecify.annotations.Nullable;

/** Who cancels an operation key. This decides what happens to an unknown key, and what the audit log shows. */
public sealed interface Canceller {

    Canceller SHOP = new Shop();
    Canceller WORKFLOW = new Workflow();

    /**
     * The name that the audit log shows when a workflow is cancelled in Temporal. Temporal does not pass the user's identity to the
     * workflow.
     */
    String TEMPORAL_USER = "Temporal user";

    /** The caller. An unknown key gets a tombstone ({@link OperationKeys}), so that a late request is never paid. */
    record Shop() implements Canceller {}

    /**
     * An operator, with an entry in the audit log. An unknown key is probably mistyped, and gets no tombstone. The refund does not enter the
     * inbox, because the operator has just dealt with it.
     *
     * @param reason for the audit log; null if none was given
     * @param keepsItem whether a refund that has taken the place of an inbox item enters the inbox after all, because that customer is
     *     still owed the money
     */
    record Operator(String name, @Nullable String reason, boolean keepsItem) implements Canceller {

        /** Nobody has said that the customer of an inbox item is owed nothing. */
        public Operator(String name) {
            this(name, null, true);
        }
    }

    /** A user of Temporal who has cancelled the refund's workflow. Treated like an operator named {@link #TEMPORAL_USER}. */
    record Workflow() implements Canceller {}

    /**
     * An operator who withdraws a line of a batch. The line shows that the key is not mistyped, so it gets a tombstone if it has no refund
     * yet.
     *
     * @param paymentId for the audit log; null if it is not known
     * @param reason for the audit log; at most 1,000 characters
     */
    record LineWithdrawer(
            String operator,
            @Nullable String paymentId,
            @Nullable String reason) implements Canceller {}
}
