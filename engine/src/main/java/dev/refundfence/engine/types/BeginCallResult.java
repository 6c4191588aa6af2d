package dev.refundfence.engine.types;

import dev.refundfence.provider.SendRequest;
import dev.refundfence.provider.StopReason;

/**
 * The result of begin-call: the transaction that checks a worker's fencing token and records a provider call before it is made. Only
 * {@link Begun} allows the call, and only once per token.
 */
public sealed interface BeginCallResult {

    /** The worker may call the provider now. {@code send} was read from the refund's row while that row was locked. */
    record Begun(SendRequest send) implements BeginCallResult {}

    /** The worker must not call the provider, because a rule stopped the call. {@code note} is only for display. */
    record Rejected(StopReason reason, String note) implements BeginCallResult {

        public Rejected(StopReason reason) {
            this(reason, reason.word());
        }
    }

    /** The refund has a newer fencing token, so this worker must not call the provider. */
    record Superseded() implements BeginCallResult {}

    /** A call was already started under this fencing token, for example because Temporal ran the activity twice. */
    record AlreadySent() implements BeginCallResult {}
}
