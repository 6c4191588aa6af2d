package dev.refundfence.rules;

import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.Sending;
import dev.refundfence.provider.StopReason;

/** The result of begin-call. Only {@link Begun} allows a call, and only once per claim. */
public sealed interface BeginAnswer {

    /** The call may be made now. {@code order} was read from the locked row. */
    record Begun(CallOrder order, Sending sending) implements BeginAnswer {}

    /** Nothing has stopped the send so far, but its payment must be read at the provider. Begin again with the answer. */
    record ReadFirst(PaymentQuery query, long readVersion) implements BeginAnswer {}

    /** {@link SendRules} stops the call. {@code note} is for people, and no decision reads it. */
    record Refused(StopReason reason, String note) implements BeginAnswer {

        /** For a reason that needs no note. */
        public Refused(StopReason reason) {
            this(reason, reason.word());
        }
    }

    /** The claim is no longer the newest. Its successor goes on. */
    record Superseded() implements BeginAnswer {}

    /** Another copy of the activity has begun this claim's call. */
    record AlreadyBegun() implements BeginAnswer {}
}
