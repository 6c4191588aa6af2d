package dev.refundfence.rules;

import dev.refundfence.provider.PaymentQuery;
import dev.refundfence.provider.SendContext;
import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;

/**
 * The result of begin-call: the transaction that checks a claim's fence and records a provider call before it is made.
 * Only {@link Begun} allows the call, and only once per claim.
 */
public sealed interface BeginAnswer {

    /** The call may be made now, with the data that was read from the refund's locked row. */
    record Begun(SendRequest send, SendContext sending) implements BeginAnswer {}

    /** No rule stops the send so far. Read the payment at its provider, and repeat begin-call with the answer. */
    record ReadFirst(PaymentQuery query, long readVersion) implements BeginAnswer {}

    /** {@link SendRules} stops the call. {@code note} is for people, and no decision reads it. */
    record Refused(StopReason reason, String note) implements BeginAnswer {

        /** Uses the reason's code as the note. */
        public Refused(StopReason reason) {
            this(reason, reason.word());
        }
    }

    /** A newer claim has replaced this one, so this worker must not call the provider. */
    record Superseded() implements BeginAnswer {}

    /** This claim's call has begun before, for example because Temporal has run the activity twice. */
    record AlreadyBegun() implements BeginAnswer {}
}
