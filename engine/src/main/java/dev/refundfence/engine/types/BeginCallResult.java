package dev.refundfence.engine.types;

import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;

/**
 * The result of begin-call: the transaction that checks a worker's fencing token and records a provider call before it is made. Only
 * {@link Begun} allows the call, and only once per token.
 */
public sealed interface BeginCallResult {

    /** The call may be made now, with the data that was read from the refund's locked row. */
    record Begun(SendRequest send) implements BeginCallResult {}

    /** {@code SendRules} stops the call. {@code note} is for people, and no decision reads it. */
    record Rejected(StopReason reason, String note) implements BeginCallResult {

        public Rejected(StopReason reason) {
            this(reason, reason.word());
        }
    }

    /** The refund has a newer fencing token, so this worker must not call the provider. */
    record Superseded() implements BeginCallResult {}

    /** The call under this fencing token has begun before, for example because Temporal has run the activity twice. */
    record AlreadySent() implements BeginCallResult {}
}
