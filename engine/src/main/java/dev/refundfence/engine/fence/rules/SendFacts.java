package dev.refundfence.engine.fence.rules;

import dev.refundfence.core.NextAction;
import dev.refundfence.engine.books.rules.PaymentBooks;
import dev.refundfence.provider.PaymentRead;
import dev.refundfence.provider.ProviderContract;
import dev.refundfence.provider.StopReason;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The input of {@link SendRules}, read under the payment's lock just before a provider call. Immutable. Times are the
 * database's.
 *
 * @param contract null if this process is not configured for the refund's provider and account
 * @param pause why sends to the provider, or those of the refund's batch, are paused; null if they are not
 */
public record SendFacts(
        Instant now,
        @Nullable ProviderContract contract,
        @Nullable String pause,

        Claim claim,
        Refund refund,
        Payment payment) {

    /**
     * A worker's exclusive, time-limited right to make one provider call for the refund: a send, or a look-up of its outcome.
     *
     * @param beginBy the latest time at which the call's first HTTP request may begin
     * @param hasUnreadEvidence whether the provider has reported something about the refund that we have not evaluated yet. If this claim
     *     is for a look-up, only reports that need no confirmation are considered
     */
    public record Claim(
            NextAction kind, Instant claimedAt, Instant beginBy, Instant leaseUntil, boolean hasUnreadEvidence) {}

    /**
     * The refund that is to be sent or looked up.
     *
     * @param lacksApproval whether it needs an approval and has none
     * @param neededOperator whether it needed an approval or has been in review
     * @param overruled the stop reasons that brought it to review, and despite which operators have ordered it to be sent
     */
    public record Refund(
            long id,
            RefundFacts history,
            boolean lacksApproval,
            boolean cancelRequested,
            boolean neededOperator,
            Set<StopReason> overruled) {

        public Refund {
            overruled = Set.copyOf(overruled);
        }
    }

    /**
     * The refund's payment.
     *
     * @param refundWithoutPayment whether the provider has reported refunds without naming their payment, which may be this one
     * @param read the payment as just fetched from the provider; {@link PaymentRead#NOT_READ} if it was not fetched, or has changed
     *     since
     */
    public record Payment(
            PaymentBooks books, boolean disputed, RefundWithoutPayment refundWithoutPayment, PaymentRead read) {}

    /** Whether the provider has reported a refund without naming its payment, so that it may be of this payment. */
    public enum RefundWithoutPayment {
        NONE,
        /** A refund was reported without its payment, but the send need not wait: fetching this payment lists it if it belongs here. */
        LISTED,
        /** A refund was reported without its payment, and the send must wait until a look-up of that refund names the payment. */
        AWAITED
    }
}
