package dev.refundfence.refund;

import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The result of begin-call. Only {@link Begun} allows a call, and only once per claim. */
public sealed interface BeginAnswer {

    /** The call may be made now. {@code order} was read from the locked row. */
    record Begun(CallOrder order) implements BeginAnswer {}

    /** No call may be made. {@code detail} is the reason's code, or why sends are paused. */
    record Refused(Reason reason, String detail) implements BeginAnswer {
        /** For a reason that needs no detail. */
        public Refused(Reason reason) {
            this(reason, reason.word());
        }
    }

    /** Why a call may not begin, in the order of checking. */
    enum Reason {
        /** The claim is no longer the newest. */
        SUPERSEDED,
        /** This claim has already begun its call. */
        ALREADY_BEGUN,
        /** There is unread evidence, which the write must evaluate first. */
        UNREAD_EVIDENCE,
        /** Sends are paused, this process has another account, or the request cannot be sent as it is. */
        PAUSED,
        /** A dispute of the payment was lost after the refund was accepted. */
        DISPUTE_LOST,
        /** The refund needs an approval, and has none for what would be sent. */
        NOT_APPROVED,
        /** The payment is disputed. */
        DISPUTED,
        /** An operator has recorded that the refund was paid another way, and that is neither approved nor dismissed. */
        TRANSFER_UNAPPROVED,
        /** Money was given back in another way, and the payment no longer covers its open refunds. */
        EXCEEDS_REFUNDABLE,
        /** A refund made elsewhere may have paid the same debt. The detail begins with this code and names that refund. */
        REFUNDED_OUTSIDE,
        /** An earlier send is open, and the provider may have expired its key. */
        KEY_TOO_OLD,
        /** The remaining lease is shorter than the call's time-outs. */
        LEASE_TOO_SHORT,
        /** The claim is so old that its call would fall outside the rate-limit window that counted it. */
        CLAIM_TOO_OLD;

        /** The value in logs and metrics. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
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
