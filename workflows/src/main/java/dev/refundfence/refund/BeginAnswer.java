package dev.refundfence.refund;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The result of begin-call. Only {@link Begun} allows a call, and only once per claim. */
public sealed interface BeginAnswer {

    /** The call may be made now. {@code order} was read from the locked row. */
    record Begun(CallOrder order) implements BeginAnswer {}

    /** No call may be made. {@code note} is for people, and no decision reads it. */
    record Refused(StopReason reason, String note) implements BeginAnswer {

        /** For a reason that needs no note. */
        public Refused(StopReason reason) {
            this(reason, reason.word());
        }
    }

    /**
     * The refund that a call is for. Its values come from the database row, never from the workflow.
     *
     * @param key the refund, for logs and for the provider's metadata
     * @param provider the provider's name
     * @param providerKey the idempotency key and reference at the provider
     * @param providerPaymentId the payment at the provider
     * @param amount what to refund
     * @param providerRefundId the provider's id; null while none is known
     * @param sentRequest the request as first rendered, which a resend repeats exactly; null until it is rendered
     * @param acceptedAt when it was accepted, by the database's clock; null if that is not known
     */
    record CallOrder(
            RefundKey key,
            String provider,
            ProviderKey providerKey,
            String providerPaymentId,
            Money amount,
            @Nullable String providerRefundId,
            @Nullable String sentRequest,
            @Nullable Instant acceptedAt) {}
}
