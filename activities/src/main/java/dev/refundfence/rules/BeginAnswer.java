package dev.refundfence.rules;

import dev.refundfence.provider.CallOrder;
import dev.refundfence.provider.Sending;
import dev.refundfence.provider.StopReason;

/** The result of begin-call. Only {@link Begun} allows a call, and only once per claim. */
public sealed interface BeginAnswer {

    /** The call may be made now. {@code order} was read from the locked row. */
    record Begun(CallOrder order, Sending sending) implements BeginAnswer {}

    /** No call may be made. {@code note} is for people, and no decision reads it. */
    record Refused(StopReason reason, String note) implements BeginAnswer {

        /** For a reason that needs no note. */
        public Refused(StopReason reason) {
            this(reason, reason.word());
        }
    }
}
