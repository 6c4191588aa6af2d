package dev.refundfence.refund;

import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What the database answers before a call may begin. Only {@link Begun} lets one through, and only once per claim. */
public sealed interface BeginAnswer {

    /** Call now. {@code order} is from the locked row. */
    record Begun(CallOrder order) implements BeginAnswer {}

    /** No call. {@code detail}: the reason's word, or why sends are paused. */
    record Refused(Reason reason, String detail) implements BeginAnswer {
        /** For a reason that needs no detail. */
        public Refused(Reason reason) {
            this(reason, reason.word());
        }
    }

    /** Why a call may not begin, in the order of checking. */
    enum Reason {
        /** The fence is not the newest. */
        SUPERSEDED,
        /** This claim has had its call. */
        ALREADY_BEGUN,
        /** Evidence has come that the write must judge first. */
        UNREAD_EVIDENCE,
        /** Sends are paused, this process has another account, or the request cannot be sent as it is. */
        PAUSED,
        /** The payment is disputed. */
        DISPUTED,
        /** An earlier send is open and the provider may have forgotten its key. */
        KEY_TOO_OLD,
        /** What is left of the lease does not cover the call's time-outs. */
        LEASE_TOO_SHORT,
        /** The claim is so old that its call would not fit the budget that it was counted in. */
        CLAIM_TOO_OLD;

        /** The word that is counted and logged. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * What the call is about. The amounts are the row's, never the workflow's.
     *
     * @param key who asked, for logs and for the provider's metadata
     * @param provider whom to call
     * @param providerKey the idempotency key and reference at the provider
     * @param providerPaymentId the payment at the provider
     * @param amount what to refund
     * @param providerRefundId the provider's id; null while none is known
     * @param sentRequest the request as rendered the first time; a resend sends exactly this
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
